using Gossip.Core;
using Gossip.Experiments.Exports;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Report;
using Gossip.Experiments.Settings;
using Gossip.Experiments.Training;
using Gossip.Sdp;

namespace Gossip.Experiments.Running;

/// <summary>Runs an experiment and leaves its numbers, its picture and its report in a folder.</summary>
public static class Runner
{
    /// <summary>
    /// Runs to the end, or until stopped. Throws <see cref="InputException"/> for the user's mistakes, before anything is
    /// written.
    /// </summary>
    public static RunResult Run(Experiment experiment, RunOptions options)
    {
        RunExports.Check(experiment);
        using FolderLock held = FolderLock.Take(options.Folder);
        RunFolder.KeepApart(options.Folder, RunFolder.Sweep, "a sweep");
        RunResult result = experiment.Runtime.IsReal ? ClusterRunner.Run(experiment, options) : RunInVirtualTime(experiment, options);
        RunExports.Write(experiment.Record, new(options.Folder));
        return result;
    }

    private static RunResult RunInVirtualTime(Experiment experiment, RunOptions options)
    {
        RefuseMeasuredCosts(experiment);
        RunFolder folder = new(options.Folder);
        using Setup setup = Interruptible.Run(() => Setup.Of(experiment, new() { Folder = options.Resume ? folder : null, Predicts = options.Predicts, Lines = options.Lines, SecretNoise = options.SecretNoise, ComparesLater = !experiment.Runtime.IsVirtualCluster, Told = options.Planning, Log = options.Cluster?.Told, Stop = options.Stop }), options.Stop);
        Checkpoint? checkpoint = options.Resume ? Checkpoint.Load(folder) : null;
        if (checkpoint is null) Trust.ExactStatistics.Refuse(setup.Experiment);
        checkpoint?.RequireSame(setup.Experiment, setup.Fingerprint, folder);
        if (experiment.Runtime.IsVirtualCluster) VirtualCluster.Check(experiment, setup.Nodes, options);
        // processes read what they run from the folder
        bool isPrepared = experiment.Runtime.IsVirtualCluster;
        if (isPrepared) Prepare(setup, folder, options, isNew: checkpoint is null);
        using VirtualCluster? processes = isPrepared ? new(setup, folder, options) : null;
        using Session session = Start(setup, processes, folder, isNew: checkpoint is null);
        session.Begin(folder, options, checkpoint);
        if (!isPrepared) Prepare(setup, folder, options, isNew: checkpoint is null);

        using RowFile metrics = new(folder[RunFolder.Metrics], setup.Columns, session.Points);
        try
        {
            StopReason reason = session.Run(metrics, folder, options);
            RunResult result = new(session.Finish(reason, folder, options, (to, stop) => Leave(setup, session, reason, to, options, stop)), session.Points);
            metrics.Dispose();
            return Hindsight.Add(setup, session, result, folder, options);
        }
        catch (InputException) when (session.Runnable.Events > 0)
        {
            // what a bad line ends has been learned: it is kept to be gone on from
            metrics.Flush();
            session.SaveTo(folder);
            throw;
        }
    }

    private static Session Start(Setup setup, VirtualCluster? processes, RunFolder folder, bool isNew)
    {
        try
        {
            return new(setup, processes: processes);
        }
        catch (OperationCanceledException) when (isNew && processes is not null)
        {
            folder.Clear();
            throw;
        }
    }

    /// <summary>Refuses costs that only a cluster in real time can measure.</summary>
    internal static void RefuseMeasuredCosts(Experiment experiment)
    {
        if (experiment.Rates.Plan is { MeasuresCosts: true })
            throw InputException.At(experiment.Place("edge-rates", "costs"), $"'{PlanSettings.Measured}'", "a file, or a cluster in real time, where exchanges take time");
    }

    /// <summary>Begins the folder of a run with the experiment, and tells what should be known before the numbers are.</summary>
    internal static void Prepare(Setup setup, RunFolder folder, RunOptions options, bool isNew, bool keepsNodes = false)
    {
        foreach ((string key, string value) in setup.Experiment.Settings().Where(each => each.Key.Split('.')[0] is "problem" or "local" && each.Value.EndsWith(".csv", StringComparison.Ordinal)))
            if (folder.Replaces(setup.Experiment.Locate(value))) throw InputException.At(setup.Experiment.Source.PlaceOf(key), $"'{value}', which the run would replace", "another name, or another output folder");
        if (isNew)
        {
            if (!keepsNodes && UnfinishedRun.IsIn(folder))
                options.Notice?.Invoke($"an unfinished run was here, and is kept; resume with: gossip run --resume {Path.Combine(options.Folder, UnfinishedRun.SetAside(folder))}");
            folder.Clear();
        }
        string resolved = setup.Experiment.ResolvedFor(folder.Path);
        folder.Write(RunFolder.Experiment, text => text.Write(resolved));
        (setup.Folder, setup.Notice) = (folder, options.Notice);
        foreach (string note in setup.Warnings) options.Notice?.Invoke(note);
        for (int k = 0; k < setup.Plans.Count; k++) PlanFile.Write(folder[RunFolder.PlanOf(k, setup.Plans.Count)], setup.Plans[k]);
    }

    /// <summary>Writes what every run leaves at its end.</summary>
    internal static Summary Conclude(Setup setup, Outcome run, RunFolder folder, RunOptions options, CancellationToken stop = default)
    {
        // it would keep whoever interrupts waiting
        if (options.Stop.IsCancellationRequested) setup.Predicts = false;
        if (setup.Account is { IsOverdrawn: true } && run.Reason != StopReason.Budget)
        {
            run = run with { Warnings = [.. run.Warnings, "the privacy budget ran out before the end: the last steps of some nodes used no data"] };
            options.Notice?.Invoke(run.Warnings[^1]);
        }
        if (Summaries.Worse(run) is { } worse) options.Notice?.Invoke(worse);
        run.Witness.Leave(folder);
        Summary summary = Write(setup, run, Summaries.Of(setup, run, folder.Path, stop), folder);
        if (summary.Privacy is { Audit.Holds: false }) File.Delete(folder[RunFolder.Model]);
        if (summary.Privacy is { } privacy) Trust.Disclosure.Stamp(folder, setup.Experiment, privacy.Epsilon, privacy.IsSimulated, (setup as Online.OnlineSetup)?.Facts.FromRows, run.Reason);
        (OneProcess? alone, string? price) = (OneProcess.After(setup, summary, options), Trust.Price.Of(setup, summary, options));
        return alone is null && price is null ? summary : Write(setup, run, summary with { OneProcess = alone, Privacy = price is null ? summary.Privacy : summary.Privacy! with { Price = price } }, new(folder.Path));
    }

    private static Summary Write(Setup setup, Outcome run, Summary summary, RunFolder folder)
    {
        RunReport report = Summaries.Report(setup, run, summary);
        folder.Write(RunFolder.Plot, text => text.Write(ConvergencePlot.Svg(report.Figures!.Panels, summary.Name)));
        ReportPage.Write(folder[RunFolder.Report], report);
        folder.Write(RunFolder.Summary, text => text.WriteLine((summary with { Folder = StoredPath.OfOutput(summary.Folder) }).ToJson()));
        return summary;
    }

    /// <summary>Writes what a run in virtual time leaves.</summary>
    internal static Summary Leave(Setup setup, Session session, StopReason reason, RunFolder folder, RunOptions options, CancellationToken stop)
    {
        if (setup.Experiment.Record.Events && session.Runnable.EventLines() is { } lines)
            folder.Write(RunFolder.Events, text =>
            {
                foreach (string line in lines) text.WriteLine(line);
            });
        Summary summary = Conclude(setup, session.Outcome(reason, stop), folder, options, stop);
        // a live stream that ended may go on another day
        if (session.Runnable.MayGoOn) session.SaveTo(folder);
        else if (reason != StopReason.Interrupted) folder.ForgetCheckpoints();
        return summary;
    }
}
