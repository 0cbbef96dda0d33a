using System.Globalization;
using Gossip.Experiments.Running;
using Gossip.Tests;

namespace Gossip.Experiments.Tests;

/// <summary>Every kind of run finds the weights of several targets that NumPy finds (tests/data/targets).</summary>
public sealed class Several_targets : IDisposable
{
    private static readonly double[] s_expected =
        [.. File.ReadLines(Repository.Data("targets", "lstsq.csv")).Last().Split(',').Select(cell => double.Parse(cell, CultureInfo.InvariantCulture))];

    private readonly TempFolder _temp = new();

    public void Dispose() => _temp.Dispose();

    [Theory]
    [InlineData("graph: ring:4")]
    [InlineData("graph: ring:4\nmethod: extra")]
    [InlineData("method: fedavg\nclients: { count: 4 }")]
    public void Of_nodes(string how)
    {
        Summary summary = Run($"problem: {{ data: {Repository.Data("targets", "rows.csv")}, loss: multi-output-least-squares, target: [u, v, w], l2: 0.3 }}\n{how}\nstop: {{ error: 1e-16, time: 3000 }}\nrecord: {{ measures: [r2, loss] }}");
        summary.Loss!.Value.ShouldBe(s_expected[1], 1e-6);
        summary.R2!.Value.ShouldBe(s_expected[2], 1e-6);
    }

    [Fact]
    public void Held_out_cost_the_same_as_all_the_others()
    {
        string rows = Repository.Data("targets", "rows.csv");
        Summary summary = Run($"problem: {{ data: {rows}, test: {rows}, loss: multi-output-least-squares, target: [2, 4, 6] }}\ngraph: ring:4\nstop: {{ error: 1e-16, time: 3000 }}");
        summary.TestLoss!.Value.ShouldBe(summary.Loss!.Value, 1e-12);
    }

    [Fact]
    public void Of_a_learner_are_predicted_side_by_side()
    {
        Run($"problem: {{ stream: {{ file: {Repository.Data("targets", "rows.csv")}, loss: multi-output-least-squares }}, target: [u, w] }}\nmethod: adagrad\nrecord: {{ predictions: true }}");
        string[] lines = File.ReadAllLines(_temp["out/predictions.csv"]);
        lines[0].ShouldBe("round,prediction_1,prediction_2,target_1,target_2,loss");
        lines.Length.ShouldBe(61);
        foreach (double[] row in lines.Skip(1).Select(line => line.Split(',').Select(cell => double.Parse(cell, CultureInfo.InvariantCulture)).ToArray()))
            row[5].ShouldBe(Math.Pow(row[1] - row[3], 2) + Math.Pow(row[2] - row[4], 2), 1e-12 * (1 + row[5]));
    }

    private Summary Run(string text) =>
        Runner.Run(Experiment.Parse(Paper.Of(text), _temp["run.yaml"]), new() { Predicts = false, Folder = _temp["out"] }).Summary;
}
