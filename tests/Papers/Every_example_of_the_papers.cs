using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;

namespace Gossip.Papers.Tests;

/// <summary>Cut short, and whole in long runs. <see cref="Known_figures"/> has those with programs, and the networks' tests have communication.yaml.</summary>
public sealed class Every_example_of_the_papers : IDisposable
{
    private readonly TempFolder _temp = new();

    public static TheoryData<string> Files =>
    [
        .. Directory.GetFiles(Repository.PathOf("examples/papers"), "*.yaml").Where(path => !File.Exists(Path.ChangeExtension(path, "py")))
            .Select(path => Path.GetFileName(path)).Where(name => name != "communication.yaml").Order(StringComparer.Ordinal).Some(),
    ];

    [Theory]
    [MemberData(nameof(Files))]
    public void Runs_and_does_not_diverge(string file)
    {
        string path = Repository.PathOf($"examples/papers/{file}"), text = File.ReadAllText(path);
        if (text.Contains("python3", StringComparison.Ordinal)) text = text.Replace("python3", Python.With("numpy"), StringComparison.Ordinal);
        if (!text.Contains("\nexperiment:", StringComparison.Ordinal))
        {
            Runner.Run(Experiment.Parse(Paper.Of(text), path, Effort.Of<string[]>(["stop.time=3"], [])), new() { Folder = _temp["out"] })
                .Summary.StopReason.ShouldNotBe(StopReason.Diverged);
            return;
        }
        SweepSummary summary = SweepRunner.Run(Sweep.Parse(Paper.Of(text), path,
            Effort.Of<string[]>(["experiment.stop.time=3", "seeds=1"], [])), new() { Folder = _temp["out"], Threads = 1 });
        summary.Failed.ShouldBeEmpty();
        summary.Done.ShouldBe(summary.Cells);
        File.ReadAllText(_temp["out/results.csv"]).ShouldNotContain("diverged");
    }

    public void Dispose() => _temp.Dispose();
}
