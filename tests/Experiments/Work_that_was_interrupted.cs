using Gossip.Experiments.Running;
using Gossip.Runs.Results;

namespace Gossip.Experiments.Tests;

/// <summary>A checkpoint survives a repeated command, and the loss of the measurements beside it.</summary>
public sealed class Work_that_was_interrupted : IDisposable
{
    private const string Problem = "problem: { loss: quadratic, data: q.csv }\ngraph: ring:3\n";
    private readonly Bench _bench = new(
        Problem + "method: { name: ad-psgd, step-size: 1e-6 }\nstop: { time: 2000 }\nrecord: { every: 10 }"
    );
    private readonly List<string> _notes = [];

    public Work_that_was_interrupted() => _bench.Write("q.csv", "1,0\n1,2\n2,1\n");

    public void Dispose() => _bench.Dispose();

    [Fact]
    public void Is_kept_when_the_command_is_repeated_and_resumes_as_the_note_says()
    {
        Interrupt();
        Interrupt();
        Summary whole = Runner.Run(_bench.Read(), new() { Folder = _bench["out"], Notice = _notes.Add }).Summary;

        string[] kept = [.. _notes.Where(note => note.Contains("--resume")).Select(note => note.Split("gossip run --resume ")[1])];
        kept.ShouldBe([_bench["out/unfinished"], _bench["out/unfinished-2"]]);
        foreach (string folder in kept)
        {
            Resume(folder).Digest.ShouldBe(whole.Digest);
            File.ReadAllText(Path.Combine(folder, RunFolder.Metrics)).ShouldBe(File.ReadAllText(_bench["out/metrics.csv"]));
        }
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(0.002, 0)]
    [InlineData(0.5, 0)]
    [InlineData(0.5, 4096)]
    public void Resumes_to_the_same_bits_after_a_power_cut_has_shortened_its_measurements(double share, int zeros)
    {
        Summary whole = _bench.Run();
        string[] rows = File.ReadAllLines(_bench["out/metrics.csv"]);
        Interrupt();
        byte[] bytes = File.ReadAllBytes(_bench["out/metrics.csv"]);
        File.WriteAllBytes(_bench["out/metrics.csv"], [.. bytes[..(int)(share * bytes.Length)], .. new byte[zeros]]);

        Resume(_bench["out"]).Digest.ShouldBe(whole.Digest);

        _notes.ShouldContain(note => note.Contains("the curves have a gap"));
        string[] left = File.ReadAllLines(_bench["out/metrics.csv"]);
        left.ShouldBeSubsetOf(rows);
        (left[1], left[^1]).ShouldBe((rows[1], rows[^1]));
    }

    /// <summary>Stops the run when it is about to write its report, which leaves a checkpoint.</summary>
    private void Interrupt()
    {
        using CancellationTokenSource stop = new();
        RunOptions options = new()
        {
            Folder = _bench["out"],
            Notice = _notes.Add,
            Stop = stop.Token,
            Late = stop.Token,
            Planning = phase =>
            {
                if (phase == "writing the report")
                    stop.Cancel();
            },
        };
        Should.Throw<OperationCanceledException>(() => Runner.Run(_bench.Read(), options));
        File.Exists(_bench["out/checkpoint.bin"]).ShouldBeTrue();
    }

    private Summary Resume(string folder)
    {
        Experiment stored = Experiment.Read(Path.Combine(folder, RunFolder.Experiment));
        return Runner
            .Run(
                stored,
                new()
                {
                    Folder = folder,
                    Resume = true,
                    Notice = _notes.Add,
                }
            )
            .Summary;
    }
}
