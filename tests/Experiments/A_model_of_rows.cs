using Gossip.Experiments.Running;
using Gossip.Runs.Results;

namespace Gossip.Experiments.Tests;

/// <summary>How good a model is stands beside how near the optimum is: both may differ widely.</summary>
public sealed class A_model_of_rows : IDisposable
{
    private readonly TempFolder _temp = new();

    public A_model_of_rows()
    {
        // y = 3 + a with a = ±1: through the origin y = a is the best line, and 3 off everywhere
        File.WriteAllText(_temp["rows.csv"], "a,y\n" + string.Concat(Enumerable.Repeat("-1,2\n1,4\n", 8)));
        File.WriteAllText(_temp["classes.csv"], "a,y\n" + string.Concat(Enumerable.Repeat("1,0\n2,0\n5,1\n6,1\n", 4)));
    }

    [Theory]
    [InlineData("method: dadao\ngraph: ring:4")]
    [InlineData("method: dgd\ngraph: complete:4")]
    [InlineData("method: fedavg\nclients: { count: 4 }")]
    public void Without_the_intercept_that_its_data_ask_for_is_told_to_be_bad(string how)
    {
        (Summary summary, string notes) = Run("{ loss: least-squares, data: rows.csv }", how);
        summary.Loss!.Value.ShouldBe(9, 1e-3);
        summary.R2!.Value.ShouldBe(1 - 9.0, 1e-3);
        notes.ShouldContain("with problem.bias: true, a linear fit has a mean squared error of");

        (summary, notes) = Run("{ loss: least-squares, data: rows.csv, bias: true }", how);
        summary.R2!.Value.ShouldBe(1, 1e-3);
        notes.ShouldNotContain("problem.bias");
    }

    [Fact]
    public void Of_classes_has_an_accuracy_where_the_optimum_is_known_too()
    {
        (Summary summary, string notes) = Run("{ loss: logistic, data: classes.csv, l2: 0.001 }", "graph: ring:4");
        summary.Accuracy!.Value.ShouldBe(0.5);
        notes.ShouldContain("with problem.bias: true, a linear fit classifies 100 % of the rows correctly instead of 50 %");
        Run("{ loss: logistic, data: classes.csv, l2: 0.001, standardise: true }", "graph: ring:4").Summary.Accuracy!.Value.ShouldBe(1);
    }

    public void Dispose() => _temp.Dispose();

    private (Summary Summary, string Notes) Run(string problem, string how)
    {
        List<string> notes = [];
        Summary summary = Runner.Run(Experiment.Parse(Paper.Of($"problem: {problem}\n{how}\nstop: {{ error: 1e-8, time: 2000 }}"),
            _temp["run.yaml"]), new() { Predicts = false, Folder = _temp["out"], Notice = notes.Add }).Summary;
        string score = summary.R2 is null ? "accuracy" : "R²";
        File.ReadAllText(Path.Combine(_temp["out"], RunFolder.Report)).ShouldContain($"<dt>training {score}</dt>");
        return (summary, string.Join('\n', notes));
    }
}
