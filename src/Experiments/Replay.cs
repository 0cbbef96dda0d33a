using System.Text.Json;
using Gossip.Core;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Experiments;

/// <summary>Runs a run again, from the resolved experiment in its folder, and compares. Writes nothing.</summary>
internal static class Replay
{
    /// <summary>Replays the run in a folder; <paramref name="told"/> hears in words what takes long before it begins.</summary>
    public static ReplayVerdict Of(string path, Action<Progress>? progress = null, Action<string>? told = null, CancellationToken stop = default)
    {
        RunFolder folder = new(path);
        if (!File.Exists(folder[RunFolder.Summary]) && File.Exists(folder[RunFolder.Checkpoint]))
            throw InputException.At(path, "an unfinished run", $"a finished run; 'gossip run --resume {path}' continues this one");
        foreach (string needed in (string[])[RunFolder.Experiment, RunFolder.Summary, RunFolder.Metrics])
            if (!File.Exists(folder[needed])) throw InputException.At(path, $"no {needed}", "the folder of a run");
        Summary then = ReadSummary(folder[RunFolder.Summary]);
        Experiment experiment = Experiment.Read(folder[RunFolder.Experiment]);
        if (experiment.HasSecretNoise) throw InputException.At(path, "a run with secret noise", "one without: that noise is kept nowhere, so the run cannot be repeated");
        if (experiment.Runtime.IsReal) throw InputException.At(path, "a run in real time", "a run in virtual time: runs in real time cannot be repeated");
        using Setup setup = Setup.Of(experiment, new() { Folder = folder, ComparesLater = then.Regret is null, Told = told, Stop = stop });
        using Session session = new(setup, then.StopReason == StopReason.Interrupted ? then.Time : null) { Progressed = progress ?? (_ => { }) };
        if (session.Run(stop) == StopReason.Interrupted) return new(false, "", then.Digest, null, Interrupted: true);
        string digest = session.Runnable.Digest;
        string? difference = (Difference(folder, RunFolder.Events, session.Runnable.EventLines() ?? []) is { } of ? $"first differing event at {of.Text}" : null)
            ?? MetricDifference(folder, session, setup.Columns, then.StopReason)
            ?? (digest == then.Digest ? null : $"the final state: digest {then.Digest} in {RunFolder.Summary}, {digest} now");
        string[] changed = [.. (then.Plugins ?? new Dictionary<string, string>()).Except(experiment.Source.PluginHashes ?? new Dictionary<string, string>()).Select(plugin => plugin.Key)];
        if (difference is not null && changed.Length > 0) difference = $"{string.Join(", ", changed)} has changed since; {difference}";
        return new(difference is null, digest, then.Digest, difference);
    }

    /// <summary>A measurement that differs also says which events can be the first to differ: those since the one before it.</summary>
    private static string? MetricDifference(RunFolder folder, Session session, Columns columns, StopReason reason)
    {
        if (Difference(folder, RunFolder.Metrics, columns.Lines(session.Points), reason, columns) is not ({ } text, var line)) return null;
        if (line == 2) return $"{text}; the start differs";
        if (line < 2 || line - 2 >= session.Points.Count || session.Runnable.EventLines() is not { } events) return text;
        long first = EventsBy(session.Points[line - 3]) + 1, last = EventsBy(session.Points[line - 2]);
        return first > last ? text : $"{text}; the first differing event is one of {first} to {last}, from '{events.ElementAt((int)first)}' on";
    }

    private static long EventsBy(Row row) => row.Count("updates", "gradients", "rounds") + row.Count("exchanges");

    /// <summary>
    /// The first line of a file that is another now; null where all are equal, or there is no such file. A run that was interrupted has
    /// not measured its end: there the last line of now may be missing.
    /// </summary>
    private static (string Text, int Line)? Difference(RunFolder folder, string file, IEnumerable<string> now, StopReason reason = StopReason.Time, Columns? columns = null)
    {
        if (!File.Exists(folder[file])) return null;
        using IEnumerator<string> again = now.GetEnumerator();
        int line = 0;
        // earlier versions had other heads
        bool isOld = columns is not null && DiskFile.ReadLines(folder[file]).FirstOrDefault() != columns.Lines([]).First();
        foreach (string then in isOld ? columns!.Lines(columns.Read(folder[file])) : DiskFile.ReadLines(folder[file]))
        {
            line++;
            string? found = again.MoveNext() ? again.Current : null;
            if (then != found) return ($"{file}, line {line}: '{then}' then, {(found is null ? "nothing" : $"'{found}'")} now", line);
        }
        if (!again.MoveNext()) return null;
        string more = again.Current;
        return reason == StopReason.Interrupted && !again.MoveNext() ? null : ($"{file}, line {line + 1}: nothing then, '{more}' now", line + 1);
    }

    internal static Summary ReadSummary(string path)
    {
        try
        {
            return Summary.FromJson(DiskFile.ReadText(path));
        }
        catch (JsonException)
        {
            throw InputException.At(path, "a file that is not a summary", "the summary.json of a run");
        }
    }
}
