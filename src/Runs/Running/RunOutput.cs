using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Experiments.Training;
using Gossip.Experiments.Trust;
using Gossip.Runs.Drawing;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Reports;
using Gossip.Runs.Results;
using Gossip.Sdp;

namespace Gossip.Runs.Running;

/// <summary>What every run writes into its folder, at its start and at its end.</summary>
internal static class RunOutput
{
    /// <summary>Begins the folder of a run with the experiment, and tells what should be known before the numbers are.</summary>
    /// <remarks>A result that <paramref name="isStored"/> keeps the experiment that it was trained with.</remarks>
    public static void Prepare(
        Setup setup,
        RunFolder folder,
        RunOptions options,
        bool isNew,
        bool keepsNodes = false,
        bool isStored = false
    )
    {
        Check(setup.Experiment, folder, isNew, atSite: setup.Study is not null);
        if (setup.SavesTorchState)
            RunFiles.RefuseToReplace(folder, [RunFolder.TorchState]);
        if (options.HasKeptCopy)
            folder.Clear();
        else if (isNew)
            MakeRoom(folder, options, keepsResult: setup.Study is not null, keepsNodes);
        ListFiles(setup, folder, isNew);
        string stamp = setup.Study is { } study ? RunFiles.Stamp(study) : "";
        string resolved = Resolved(setup, folder);
        if (isNew || !isStored || !File.Exists(folder[RunFolder.Experiment]))
            folder.Write(RunFolder.Experiment, text => text.Write(stamp + resolved));
        (setup.Folder, setup.Notice) = (folder, options.Notice);
        // A site has given its warnings before it waited for the others.
        foreach (string note in setup.Study is null ? setup.Warnings : [])
            options.Notice?.Invoke(note);
        if (isNew && options.Notice is { } notice && FarFromOptimum.Before(setup) is { } expected)
            notice(expected);
        foreach ((int k, Plan plan) in setup.Plans.Index())
            folder.Put(RunFolder.PlanOf(k, setup.Plans.Count), path => PlanFile.Write(path, plan));
    }

    /// <summary>The experiment as the folder of its run has it.</summary>
    public static string Resolved(Setup setup, RunFolder folder) =>
        setup.Experiment.ResolvedFor(folder.Home) + setup.Experiment.Source.Derived.Text();

    /// <summary>Refuses a folder in which the run would replace one of its inputs, or another file of the user, or one that is held open.</summary>
    public static void Check(Experiment experiment, RunFolder folder, bool isNew, bool atSite)
    {
        RefuseToReplaceInputs(experiment, folder);
        if (Directory.Exists(folder.Path))
            folder.RequireClosed();
        if (isNew && Directory.Exists(folder.Path))
            RunFiles.RefuseToReplace(folder, folder.Named().Where(file => Writes(experiment, file, atSite)));
        foreach (Experiment model in experiment.EachModel)
            Check(model, new(folder[model.Name]), isNew, atSite);
    }

    /// <summary>Writes the measurements of a result that processes have agreed on, and then all that <see cref="Conclude"/> writes.</summary>
    public static Summary ConcludeAgreed(Setup setup, Outcome run, RunFolder folder, RunOptions options)
    {
        folder.Write(RunFolder.Metrics, text => WriteLines(text, run.Last.Columns.Lines(run.Points)));
        return Conclude(setup, run, folder, options);
    }

    /// <summary>Writes the model, then the summary and the report.</summary>
    public static Summary Conclude(Setup setup, Outcome run, RunFolder folder, RunOptions options, CancellationToken stop = default)
    {
        // A forecast would keep whoever interrupts waiting.
        if (options.Stop.IsCancellationRequested)
            setup.Predicts = false;
        if (Summaries.Overdraft(setup, run) is { } overdraft)
            options.Notice?.Invoke(overdraft);
        if (Summaries.Worse(setup, run) is { } worse)
            options.Notice?.Invoke(worse);
        PrivacyFacts? privacy = run.Privacy ?? PrivacyFacts.Of(setup, stop);
        run.Witness.Leave(privacy is null ? folder : ModelStamp.Of(setup.Experiment, privacy).On(folder));
        Summary summary = Write(setup, run, Summaries.Of(setup, run, folder.Home, privacy, stop), folder, options);
        OneProcess? alone = setup.Study is null ? OneProcess.After(setup, summary, options) : null;
        string? price = Price.Of(setup, summary, options);
        if (alone is null && price is null)
            return summary;
        summary = summary with { OneProcess = alone, Privacy = privacy is null ? null : privacy with { Price = price } };
        return Write(setup, run, summary, new(folder.Path), options);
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
    private static Summary Write(Setup setup, Outcome run, Summary summary, RunFolder folder, RunOptions options)
    {
        RunReport report = Summaries.Report(setup, run, summary) with { IsPartial = options.IsPartial };
        folder.Write(RunFolder.Plot, text => text.Write(ConvergencePlot.Svg(report.Figures!.Panels, summary.Name)));
        folder.Put(RunFolder.Report, path => ReportPage.Write(path, report));
        folder.Write(RunFolder.Summary, text => text.WriteLine((summary with { Folder = StoredPath.OfOutput(summary.Folder) }).ToJson()));
        return summary;
    }

    /// <summary>Moves an earlier run aside that has a result, can be resumed or was edited, and whatever a study leaves or finds.</summary>
    /// <remarks>So are the results of its models, except those that the new run has <paramref name="written"/> already.
    /// A run that goes on names the files that are <paramref name="staying"/>.</remarks>
    public static void MakeRoom(
        RunFolder folder,
        RunOptions options,
        bool keepsResult = false,
        bool keepsNodes = false,
        IEnumerable<string>? written = null,
        string[]? staying = null
    )
    {
        foreach (string model in RunFiles.ModelsOf(folder).Except(written ?? [], StringComparer.OrdinalIgnoreCase))
        {
            MakeRoom(new(folder[model]), options with { Folder = Path.Combine(options.Folder, model), Earlier = null }, keepsResult: true);
            if (!Directory.EnumerateFileSystemEntries(folder[model]).Any())
                Directory.Delete(folder[model]);
        }
        bool isEdited = RunFiles.IsEdited(folder);
        if (!keepsNodes && UnfinishedRun.IsIn(folder))
        {
            string kept = Path.Combine(options.Folder, UnfinishedRun.SetAside(folder));
            options.Notice?.Invoke($"an unfinished run was here, and is kept; resume with: gossip run --resume {kept}");
        }
        else if ((keepsResult || isEdited || folder.HasResult || RunFiles.HasStudy(folder)) && folder.Files().Any())
        {
            string kept = Path.Combine(options.Folder, UnfinishedRun.SetResultAside(folder, staying ?? []));
            if (options.Earlier is { } earlier && !isEdited)
                earlier.Hold(kept);
            else
                options.Notice?.Invoke(EarlierResult.NoteOn(kept));
        }
        if (staying is null or [])
            folder.Clear();
    }

    /// <summary>Begins the list of a run's files with those that grow in place, and those of a run that an earlier release began.</summary>
    private static void ListFiles(Setup setup, RunFolder folder, bool isNew)
    {
        IEnumerable<string> growing = RunFolder.Growing.Where(file => Writes(setup.Experiment, file, atSite: setup.Study is not null));
        string[] earlier = isNew || folder.Written.Exists ? [] : [.. folder.Files()];
        folder.Written.Add([.. earlier, .. growing]);
    }

    /// <summary>Whether a run of an experiment may write a file.</summary>
    private static bool Writes(Experiment e, string file, bool atSite) =>
        file switch
        {
            RunFolder.Experiment or RunFolder.Summary or RunFolder.Metrics or RunFolder.Model or RunFolder.Plot or RunFolder.Report => true,
            RunFolder.Cluster => e.Runtime.IsReal && !atSite,
            RunFolder.Events => e.Record.Events && !atSite,
            RunFolder.State => e.Record.State == true || (atSite && e.Problem.Program is not null),
            RunFolder.Parameters => e.Problem.Network is not null || e.Problem.Program is not null,
            RunFolder.Dispatch => e.Problem.IsDispatch,
            RunFolder.Coefficients => e.Profile.IsFit || Terms.KeyOf(e) is not null,
            RunFolder.Descriptives => e.Profile.IsFit,
            RunFolder.Covariance => e.Method is Methods.Fits.NewtonOptions,
            RunFolder.Predictions => e.Record.Predictions ?? e.Problem.Stream is { IsLive: true, IsServed: false },
            RunFolder.ParquetMetrics or RunFolder.TensorBoard => e.Record.Formats?.Any(format => format != "csv") == true,
            RunFolder.PngPlot => e.Record.Pictures?.Contains(RecordSettings.Png) == true,
            _ => file.StartsWith("plan", StringComparison.Ordinal) && e.Rates.Plan is not null,
        };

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
            // A learner may go on from its own folder, as it could in earlier releases.
            isInput |= key is "start" or "start.from" && experiment is { Start.IsModel: true, Profile.IsOnline: false };
            if (isInput && folder.Replaces(experiment.Locate(value)))
                throw InputException.At(
                    experiment.Source.PlaceOf(key),
                    $"'{value}', which the run would replace",
                    "another name, or another output folder"
                );
        }
    }
}
