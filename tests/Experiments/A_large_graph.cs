using Gossip.Experiments.Running;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

public sealed class A_large_graph : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    /// <summary>On 500 nodes, the prediction would take ten times as long as the start of a run on 1,000.</summary>
    [Theory]
    [InlineData(16, true), InlineData(500, false)]
    public void Has_no_prediction_beside_a_run_with_clocks(int nodes, bool isPredicted)
    {
        File.WriteAllLines(_folder["nodes.csv"], ["a,c", .. Enumerable.Range(0, nodes).Select(node => $"1,{node % 7}")]);
        string text = $"problem: {{ data: nodes.csv, loss: quadratic }}\ngraph: ring:{nodes}\nmethod: gossip\nstop: {{ time: 1 }}";

        Summary summary = Runner.Run(Experiment.Parse(Paper.Of(text), _folder["run.yaml"]), new() { Folder = _folder["out"] }).Summary;

        summary.ForecastRate.HasValue.ShouldBe(isPredicted);
    }

    /// <summary>A hypercube's exact χ₁ is 1/(2r) at the rate r of its edges.</summary>
    [FullFact]
    public void Is_resumed_with_the_bounds_that_it_began_with()
    {
        File.WriteAllLines(_folder["nodes.csv"], ["a,c", .. Enumerable.Range(0, 1 << 15).Select(node => $"1,{node % 7}")]);
        const string Text = "problem: { data: nodes.csv, loss: quadratic }\ngraph: hypercube:15\nstop: { time: 2 }";
        Experiment experiment = Experiment.Parse(Paper.Of(Text), _folder["run.yaml"]);
        RunFolder folder = new(Directory.CreateDirectory(_folder["out"]).FullName);
        using Setup setup = Setup.Of(experiment, new() { Predicts = false });
        using Session session = new(setup, end: 1);
        session.Run(CancellationToken.None);
        File.WriteAllLines(folder[RunFolder.Metrics], setup.Columns.Lines(session.Points));
        session.SaveTo(folder);

        RunOptions options = new()
        {
            Folder = folder.Path,
            Predicts = false,
            Resume = true,
        };
        Summary summary = Runner.Run(experiment, options).Summary;

        (summary.Chi1 * 2 * summary.TotalRate / summary.Edges).ShouldBeInRange(1 - 1e-9, 1.04);
        setup.Warnings.Any(note => note.Contains("upper bounds", StringComparison.Ordinal)).ShouldBeTrue();
        File.ReadAllText(Path.Combine(folder.Path, "report.html")).Contains("upper bounds", StringComparison.Ordinal).ShouldBeTrue();
    }
}
