using System.Diagnostics;
using System.Security.Cryptography;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;
using Gossip.Runs.Results;

namespace Gossip.Experiments.Tests.Drawn;

/// <summary>One drawn experiment, run in a folder of its own in every way that must come to the same bytes.</summary>
internal sealed class Trial(Draft draft)
{
    private static readonly string[] Files = [RunFolder.Metrics, RunFolder.Events, RunFolder.State, RunFolder.Predictions];
    private TimeSpan _took;

    /// <summary>Tries so many experiments, or a part of them: others for every change of the program, and the same ones for the same program.</summary>
    public static void Many(ulong most, Func<int, Draft> draw) => Effort.Seeds(most, seed =>
    {
        Trial trial = new(draw((int)seed));
        if (trial.Fault() is { } fault) throw new InvalidOperationException($"{trial}\n  {fault}");
    }, last: OfTheSources());

    /// <summary>What went wrong, in words; null where all is well.</summary>
    public string? Fault()
    {
        using TempFolder temp = new();
        string file = draft.WriteTo(temp.Path), whole = temp["whole"];
        try
        {
            long began = Stopwatch.GetTimestamp();
            Summary? summary = null;
            string? refusal = Refusal(() => summary = Run(file, whole, predicts: draft.Dice.Chance(0.05)));
            _took = Stopwatch.GetElapsedTime(began);
            if (refusal is not null)
                return Directory.Exists(whole) ? $"refused, and left a folder: {refusal}" : refusal.Contains('\n') ? $"refused in several lines: {refusal}" : null;
            // steps that somebody chose may be too long, which the run then says
            object? steps =
                draft.Text["method"]!["step-size"] ?? draft.Text["method"]!["local"]?["step-size"] ?? draft.Text["problem"]!["l"];
            bool mayDiverge = steps is not null && summary is { StopReason: StopReason.Diverged };
            if (!mayDiverge && Lost(File.ReadAllLines(Path.Combine(whole, RunFolder.Metrics))) is { } line) return $"lost a number: {line}";
            return OnActors(file, whole, temp) ?? OnProcesses(whole) ?? Replayed(whole, "the run") ?? Resolved(whole, temp) ?? Swept(whole, temp) ?? Live(file, whole, temp) ?? Interrupted(file, whole, temp);
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            return error.ToString();
        }
    }

    public override string ToString() => draft.Text.ToJsonString();

    private string? OnActors(string file, string whole, TempFolder temp)
    {
        if (!draft.RunsOnActors) return null;
        string[] changes =
            ["runtime=actors", $"runtime.threads={draft.Dice.Between(1, 2)}",
                $"actors.nodes-per-actor={draft.Dice.Pick("auto", "1", "3")}"];
        return Refusal(() => Run(file, temp["actors"], changes)) is { } refusal ? $"refused on actors: {refusal}" : Difference(whole, temp["actors"], "on actors");
    }

    /// <summary>Some of those that can; to find each other takes processes longer than a small run.</summary>
    private string? OnProcesses(string whole) =>
        draft.RunsOnProcesses && draft.Dice.Chance(0.05) && Drawn.OnProcesses.Difference(whole, 2).GetAwaiter().GetResult() is { } difference ? $"on processes: {difference}" : null;

    private static string? Resolved(string whole, TempFolder temp) =>
        Refusal(() => Run(Path.Combine(whole, RunFolder.Experiment), temp["resolved"])) is { } refusal
            ? $"its resolved file is refused: {refusal}" : Difference(whole, temp["resolved"], "from the resolved file");

    private string? Swept(string whole, TempFolder temp) => draft.Dice.Chance(0.2) ? InSweep(whole, temp) : null;

    /// <summary>
    /// How the run in the folder "whole" differs as the only cell of a sweep: when it fills the cache, and when it comes from there.
    /// </summary>
    public static string? InSweep(string whole, TempFolder temp) => InSweep(whole, temp, "sweep") ?? InSweep(whole, temp, "cached");

    private static string? InSweep(string whole, TempFolder temp, string name)
    {
        Sweep sweep = Sweep.Parse(Paper.Of($"experiment: whole/{RunFolder.Experiment}\nseeds: 1"), temp["sweep.yaml"]);
        using CancellationTokenSource deadline = new(TimeSpan.FromMinutes(5));
        SweepRunner.Run(sweep, new() { Folder = temp[name], Threads = 1, Cache = temp["cache"], Stop = deadline.Token });
        SweepFolder cells = new(temp[name]);
        return cells.Kept(sweep.AllCells().Single()) is not { Summary: var now } ? $"no cell of a sweep: {File.ReadAllText(cells[SweepFolder.Results])}"
            : Lasting(now) == Lasting(whole) ? null : $"in a sweep: another summary\n{Lasting(whole)}\n{Lasting(now)}";
    }

    /// <summary>What a live run leaves of its rounds; it knows less about them beforehand.</summary>
    private string? Live(string file, string whole, TempFolder temp)
    {
        if (!draft.MayBeLive) return null;
        Drawn.Live.Run(file, temp["rows.csv"], draft.Dice.Between(1, 5), temp["live"]);
        return new[] { RunFolder.State, RunFolder.Predictions }.FirstOrDefault(name => !Same(Path.Combine(whole, name), temp[$"live/{name}"])) is { } other ? $"live: another {other}" : null;
    }

    private static string? Replayed(string folder, string what) => Replay.Of(folder) is { Equal: false } verdict ? $"replay of {what}: {verdict.Text}" : null;

    /// <summary>Stopped at some moment, replayed up to there, gone on with.</summary>
    private string? Interrupted(string file, string whole, TempFolder temp)
    {
        string folder = temp["cut"];
        using CancellationTokenSource stop = new(_took * draft.Dice.Between(1, 9) / 10);
        try
        {
            // it has come to its end
            if (Run(file, folder, stop: stop.Token).StopReason != StopReason.Interrupted) return null;
        }
        catch (OperationCanceledException)
        {
            // before there was anything to go on from
            return null;
        }
        if (Replayed(folder, "the interrupted run") is { } fault) return fault;
        Runner.Run(Experiment.Read(Path.Combine(folder, RunFolder.Experiment)), new() { Folder = folder, Resume = true, Predicts = false });
        return Difference(whole, folder, "interrupted and resumed");
    }

    private static Summary Run(string file, string folder, string[]? changes = null, bool predicts = false, CancellationToken stop = default) =>
        Runner.Run(Experiment.Read(file, changes), new() { Folder = folder, Predicts = predicts, Stop = stop }).Summary;

    private static string? Difference(string whole, string other, string how)
    {
        foreach (string name in Files)
        {
            string one = Path.Combine(whole, name), two = Path.Combine(other, name);
            if (File.Exists(one) != File.Exists(two)) return $"{how}: {name} is there once";
            if (File.Exists(one) && !Same(one, two)) return $"{how}: another {name}";
        }
        string then = Lasting(whole), now = Lasting(other);
        return then == now ? null : $"{how}: another summary\n{then}\n{now}";
    }

    /// <summary>The first line of a table without a number that all lines before it have, from the second on: some are not known at the start.</summary>
    private static string? Lost(string[] lines)
    {
        if (lines.Length < 4) return null;
        int[] known = [.. lines[2].Split(',').Index().Where(cell => cell.Item.Length > 0).Select(cell => cell.Index)];
        return lines.Skip(3).FirstOrDefault(line => line.Split(',') is var cells && known.Any(k => cells[k].Length == 0));
    }

    private static bool Same(string one, string two) => File.ReadAllBytes(one).AsSpan().SequenceEqual(File.ReadAllBytes(two));

    private static string Lasting(string folder) => Lasting(Summary.FromJson(File.ReadAllText(Path.Combine(folder, RunFolder.Summary))));

    /// <summary>The summary without what may be another each time, and without predictions, which take longer than a small run.</summary>
    private static string Lasting(Summary summary) =>
        (summary with { Name = "", Runtime = "", Threads = 0, Seconds = 0, EventsPerSecond = 0, RoundsPerSecond = null, Folder = "", ForecastRate = null, SlowdownCauses = null }).ToJson();

    private static string? Refusal(Action act)
    {
        try
        {
            act();
            return null;
        }
        catch (InputException refusal)
        {
            return refusal.Message;
        }
    }

    private static ulong OfTheSources()
    {
        using IncrementalHash hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (string file in Directory.GetFiles(Repository.PathOf("src"), "*.cs", SearchOption.AllDirectories).Where(f => !f.Contains($"{Path.DirectorySeparatorChar}obj{Path.DirectorySeparatorChar}")).Order(StringComparer.Ordinal))
            hash.AppendData(File.ReadAllBytes(file));
        return (ulong)BitConverter.ToUInt16(hash.GetHashAndReset()) << 12;
    }
}
