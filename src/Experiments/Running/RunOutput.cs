using Gossip.Core;
using Gossip.Experiments.Report;
using Gossip.Experiments.Training;
using Gossip.Experiments.Trust;
using Gossip.Sdp;

namespace Gossip.Experiments.Running;

/// <summary>What every run writes into its folder, at its start and at its end.</summary>
internal static class RunOutput
{
    /// <summary>Begins the folder of a run with the experiment, and tells what should be known before the numbers are.</summary>
    public static void Prepare(Setup setup, RunFolder folder, RunOptions options, bool isNew, bool keepsNodes = false)
    {
        RefuseToReplaceInputs(setup.Experiment, folder);
        if (isNew && !keepsNodes && UnfinishedRun.IsIn(folder))
        {
            string kept = Path.Combine(options.Folder, UnfinishedRun.SetAside(folder));
            options.Notice?.Invoke($"an unfinished run was here, and is kept; resume with: gossip run --resume {kept}");
        }
        if (isNew)
            folder.Clear();
        string resolved = setup.Experiment.ResolvedFor(folder.Path);
        folder.Write(RunFolder.Experiment, text => text.Write(resolved));
        (setup.Folder, setup.Notice) = (folder, options.Notice);
        foreach (string note in setup.Warnings)
            options.Notice?.Invoke(note);
        if (isNew && options.Notice is { } notice && FarFromOptimum.Before(setup) is { } expected)
            notice(expected);
        foreach ((int k, Plan plan) in setup.Plans.Index())
            PlanFile.Write(folder[RunFolder.PlanOf(k, setup.Plans.Count)], plan);
    }

    /// <summary>Writes the model, then the summary and the report.</summary>
    public static Summary Conclude(Setup setup, Outcome run, RunFolder folder, RunOptions options, CancellationToken stop = default)
    {
        // A forecast would keep whoever interrupts waiting.
        if (options.Stop.IsCancellationRequested)
            setup.Predicts = false;
        if (setup.Account is { IsOverdrawn: true } && run.Reason != StopReason.Budget)
        {
            run = run with { Warnings = [.. run.Warnings, PrivacyAccount.Overdrawn] };
            options.Notice?.Invoke(PrivacyAccount.Overdrawn);
        }
        if (Summaries.Worse(setup, run) is { } worse)
            options.Notice?.Invoke(worse);
        PrivacyFacts? privacy = PrivacyFacts.Of(setup, stop);
        run.Witness.Leave(privacy is null ? folder : ModelStamp.Of(setup.Experiment, privacy, setup.KeyFromRows, run.Reason).On(folder));
        Summary summary = Write(setup, run, Summaries.Of(setup, run, folder.Path, privacy, stop), folder);
        OneProcess? alone = OneProcess.After(setup, summary, options);
        string? price = Price.Of(setup, summary, options);
        if (alone is null && price is null)
            return summary;
        summary = summary with { OneProcess = alone, Privacy = privacy is null ? null : privacy with { Price = price } };
        return Write(setup, run, summary, new(folder.Path));
    }

    /// <summary>Writes what a run in virtual time leaves, and keeps or removes its checkpoints.</summary>
    public static Summary Leave(
        Setup setup,
        Session session,
        StopReason reason,
        RunFolder folder,
        RunOptions options,
        CancellationToken stop
    )
    {
        if (setup.Experiment.Record.Events && session.Runnable.EventLines() is { } lines)
            folder.Write(RunFolder.Events, text => WriteLines(text, lines));
        Outcome outcome = session.Outcome(reason, stop);
        Summary summary = Conclude(setup, outcome, folder, options, stop);
        options.Ended?.Invoke(setup, session.Runnable, outcome, summary);
        // A live stream that ended may go on another day.
        if (session.Runnable.MayGoOn)
            session.SaveTo(folder);
        else if (reason != StopReason.Interrupted)
            folder.ForgetCheckpoints();
        return summary;
    }

    /// <summary>Writes the picture, the page and the summary.</summary>
    public static void Write(RunReport report, Summary summary, RunFolder folder)
    {
        folder.Write(RunFolder.Plot, text => text.Write(ConvergencePlot.Svg(report.Figures!.Panels, summary.Name)));
        ReportPage.Write(folder[RunFolder.Report], report);
        folder.Write(RunFolder.Summary, text => text.WriteLine((summary with { Folder = StoredPath.OfOutput(summary.Folder) }).ToJson()));
    }

    private static Summary Write(Setup setup, Outcome run, Summary summary, RunFolder folder)
    {
        Write(Summaries.Report(setup, run, summary), summary, folder);
        return summary;
    }

    private static void WriteLines(TextWriter text, IEnumerable<string> lines)
    {
        foreach (string line in lines)
            text.WriteLine(line);
    }

    private static void RefuseToReplaceInputs(Experiment experiment, RunFolder folder)
    {
        foreach ((string key, string value) in experiment.Settings())
        {
            bool isInput = key.Split('.')[0] is "problem" or "local" && value.EndsWith(".csv", StringComparison.Ordinal);
            if (isInput && folder.Replaces(experiment.Locate(value)))
                throw InputException.At(
                    experiment.Source.PlaceOf(key),
                    $"'{value}', which the run would replace",
                    "another name, or another output folder"
                );
        }
    }
}
