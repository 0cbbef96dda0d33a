using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;

namespace Gossip.Experiments.Tests;

/// <summary>Runs are asked to stop at their first word, at their second, and so on until one comes to its end.</summary>
public sealed class Every_phase_hears_a_stop : IDisposable
{
    private readonly TempFolder _temp = new();

    public Every_phase_hears_a_stop() => File.WriteAllText(_temp["rows.csv"], string.Concat(Enumerable.Range(1, 24).Select(k => $"{k % 5},{k * k % 7},{k % 3}\n")));

    public void Dispose() => _temp.Dispose();

    [Theory]
    [InlineData("problem: { loss: least-squares, data: rows.csv, l2: 1 }\ngraph: ring:3\nrecord: { events: true, state: true }\nstop: { time: 3 }", 5)]
    [InlineData("problem: { loss: least-squares, data: rows.csv, l2: 1 }\ngraph: ring:3\nmethod: dgd\nstop: { time: 3 }", 5)]
    [InlineData("problem: { loss: least-squares, data: rows.csv, l2: 1 }\nclients: { count: 4 }\nmethod: { name: fedbuff, buffer: 2 }\nstop: { time: 3 }", 4)]
    [InlineData("problem: { stream: { file: rows.csv, loss: least-squares } }\nmethod: ogd\nstop: { rounds: 8 }", 2)]
    [InlineData("problem: { stream: { file: rows.csv, loss: least-squares } }\nmethod: ogd\ngraph: ring:3\nstop: { rounds: 8 }", 2)]
    public void And_leaves_nothing_or_what_can_be_gone_on_from(string yaml, int phases)
    {
        Experiment experiment = Experiment.Parse(Paper.Of(yaml), _temp["run.yaml"]);
        string whole = Runner.Run(experiment, new() { Folder = _temp["whole"] }).Summary.Digest;
        int at = 1;
        for (; !Ends(experiment, at, whole); at++) at.ShouldBeLessThan(100);
        at.ShouldBeGreaterThan(phases);
    }

    [Fact]
    public void So_does_a_sweep()
    {
        Sweep sweep = Sweep.Parse(
            Paper.Of("experiment: { problem: { loss: least-squares, data: rows.csv, l2: 1 }, graph: ring:3, stop: { time: 3 } }\n"
            + "sweep: { problem.l2: [1, 2] }"), _temp["sweep.yaml"]);
        using CancellationTokenSource stop = new();
        Should.Throw<OperationCanceledException>(() => SweepRunner.Run(sweep, new() { Folder = _temp["out"], Threads = 1, Progress = _ => stop.Cancel(), Stop = stop.Token }));
        SweepRunner.Run(sweep, new() { Folder = _temp["out"], Resume = true }).Failed.ShouldBeEmpty();
    }

    /// <summary>Whether a run ends before its word of that number, to the digest of a whole one; else it is stopped there, and goes on to the same end.</summary>
    private bool Ends(Experiment experiment, int word, string whole)
    {
        using CancellationTokenSource stop = new();
        int said = 0;
        void Hear()
        {
            if (++said == word) stop.Cancel();
        }

        RunOptions options = new() { Folder = _temp["cut"], Planning = _ => Hear(), Progress = _ => Hear(), Stop = stop.Token };
        Summary? summary = null;
        try
        {
            summary = Runner.Run(experiment, options).Summary;
        }
        catch (OperationCanceledException)
        {
        }
        if (said < word)
        {
            summary!.Digest.ShouldBe(whole);
            return true;
        }
        // who is stopped while it writes its report ends, unless that takes long
        if (summary is not null && summary.StopReason != StopReason.Interrupted) summary.Digest.ShouldBe(whole);
        else if (File.Exists(_temp["cut/checkpoint.bin"])) Runner.Run(experiment, new() { Folder = _temp["cut"], Resume = true }).Summary.Digest.ShouldBe(whole);
        else Directory.Exists(_temp["cut"]).ShouldBeFalse();
        if (Directory.Exists(_temp["cut"])) Directory.Delete(_temp["cut"], recursive: true);
        return false;
    }
}
