using Gossip.Core;
using Gossip.Experiments.Settings;
using Gossip.Hosting.Launch;
using Gossip.Hosting.Members;
using Gossip.Runs.Building;
using Gossip.Runs.Families.Fits;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Runs.Stored;
using Gossip.Runs.Support;
using Gossip.Serving;

namespace Gossip.Experiments.Running;

/// <summary>Runs an experiment and leaves its numbers, its picture and its report in a folder.</summary>
public static class Runner
{
    /// <summary>
    /// Runs to the end, or until stopped. Throws <see cref="InputException"/> for the user's mistakes, before anything is
    /// written.
    /// </summary>
    public static RunResult Run(Experiment experiment, RunOptions options) => Run(experiment, options, services: null);

    /// <summary>The same for a caller whose requests find the learner of a service in <paramref name="services"/>.</summary>
    internal static RunResult Run(Experiment experiment, RunOptions options, ServedNodes? services)
    {
        Experiment kept = WithStoredDefaults(experiment, options) ?? experiment;
        bool mustContinue = !options.Resume && !ReferenceEquals(kept, experiment);
        return RunAsGiven(kept, options, services, mustContinue) ?? RunAsGiven(experiment, options, services, mustContinue: false)!;
    }

    /// <summary>The experiment with the defaults of the run that it continues; null where it has them.</summary>
    private static Experiment? WithStoredDefaults(Experiment experiment, RunOptions options)
    {
        // A copy with other values cannot be read again from its keys.
        if (!ReferenceEquals(experiment, experiment.Source.AsRead)) return null;
        RunFolder folder = new(options.Folder);
        if (!experiment.Runtime.IsReal)
        {
            bool continues = (options.Resume || experiment.Serves) && Checkpoint.IsIn(folder);
            if (!continues) return null;
            Experiment? restarted = options.Resume ? StoredSimulation.AsRestarted(experiment, folder) : null;
            return KeptDefaults.For(restarted ?? experiment, Checkpoint.Load(folder).Identity, options.Notice) ?? restarted;
        }
        string? kept = options.Cluster?.Checkpoint ?? (experiment.Cluster.Checkpoint is { } path ? experiment.Locate(path) : null);
        kept ??= options.Resume ? folder[RunFolder.Checkpoints] : null;
        if (!Directory.Exists(kept) || new MemberCheckpoints(Path.GetFullPath(kept), NodeCheckpoints.Launcher).Identity() is not { } stored)
            return null;
        if (StoredIdentity.NoteOn(stored) is { } note) options.Notice?.Invoke(note);
        return KeptDefaults.For(experiment, stored, options.Notice);
    }

    /// <summary>Null where it must continue a stored run of a cluster, but would train anew. A new run has today's defaults.</summary>
    private static RunResult? RunAsGiven(Experiment experiment, RunOptions options, ServedNodes? services, bool mustContinue)
    {
        if (experiment.EachModel.Count > 0) return RunEach(experiment, options);
        SupportTable.Require(experiment, SupportTable.PlaceOf(experiment), isNew: !options.Resume && (!experiment.Runtime.IsReal || (options.Cluster?.Checkpoint ?? experiment.Cluster.Checkpoint) is null));
        RunExports.Check(experiment);
        bool isCluster = experiment.Runtime.Kind == RuntimeSettings.Cluster;
        if (isCluster) DeviceChoice.RequireOfLinear(experiment);
        experiment = experiment with { OnlyMeasures = isCluster };
        if (isCluster && options.Cluster is not null)
            experiment = experiment with { Trials = (open, key) => TrialProcess.Ask(open, key, options) };
        if (options.Compares && experiment.Privacy is not null) options = options with { Parsed = new() };
        using FolderLock held = FolderLock.Take(options.Folder);
        RunFolder.KeepApart(options.Folder, RunFolder.Sweep, "a sweep");
        using EarlierResult earlier = new(options.Folder, options.Replace, options.Notice);
        options = options with { Earlier = earlier };
        bool hasMembers = experiment.Runtime.IsReal || (isCluster && experiment.Profile.IsFit);
        RunResult? result = hasMembers
            ? MemberCluster.Run(experiment, options, mustContinue)
            : RunInVirtualTime(experiment, options, services);
        if (result is null) return null;
        RunExports.Write(experiment.Record, new(options.Folder));
        earlier.Settle(HasEndedWell(result));
        return result;
    }

    /// <summary>Fits several models, each into its folder. A fit is short, so only one that was interrupted resumes, and the others are repeated.</summary>
    private static RunResult RunEach(Experiment experiment, RunOptions options)
    {
        RunFolder folder = new(options.Folder);
        using FolderLock held = FolderLock.Take(options.Folder);
        RunFolder.KeepApart(options.Folder, RunFolder.Sweep, "a sweep");
        using EarlierResult earlier = new(options.Folder, options.Replace, options.Notice);
        options = options with { Earlier = earlier };
        RunOutput.Check(experiment, folder, isNew: true, atSite: false);
        List<Summary> models = [];
        string? lack = null;
        foreach (Experiment model in experiment.EachModel.TakeWhile(_ => models is not [.., { StopReason: StopReason.Interrupted }]))
        {
            string own = Path.Combine(options.Folder, model.Name);
            bool resumes = options.Resume && File.Exists(new RunFolder(own)[RunFolder.Checkpoint]);
            RunResult result = Run(model, options with { Folder = own, Resume = resumes, Notice = Tell });
            models.Add(result.Summary);
            lack ??= result.Lack;

            void Tell(string note) => options.Notice?.Invoke($"{model.Name}: {note}");
        }
        RunOutput.MakeRoom(folder, options, written: models.Select(model => model.Name));
        folder.Write(RunFolder.Experiment, text => text.Write(experiment.ResolvedFor(folder.Path)));
        RunResult whole = new(ModelsOutput.Write(experiment, models, folder), []) { Lack = lack };
        earlier.Settle(HasEndedWell(whole));
        return whole;
    }

    private static bool HasEndedWell(RunResult result) =>
        result is { Lack: null, Summary.MissedGoal: false }
        && result.Summary.StopReason is not (StopReason.Interrupted or StopReason.Diverged or StopReason.LostQuorum);

    private static RunResult RunInVirtualTime(Experiment experiment, RunOptions options, ServedNodes? services)
    {
        RunFolder folder = new(options.Folder);
        // whoever restarts a service repeats its command
        if (experiment.Serves && !options.Resume && Checkpoint.IsIn(folder) && Checkpoint.Load(folder).IsOfService)
        {
            options.Notice?.Invoke($"the service continues from its checkpoint in {options.Folder}; another --out starts anew");
            options = options with { Resume = true };
        }
        Checkpoint? checkpoint = options.Resume ? Checkpoint.Load(folder) : null;
        using Setup setup = Interruptible.Run(() => Setup.Of(experiment, new() { Folder = options.Resume ? folder : null, Predicts = options.Predicts, Lines = options.Lines, SendsRequests = services is not null, Parsed = options.Parsed, SecretNoise = options.SecretNoise, ComparesLater = !experiment.Runtime.IsVirtualCluster, Told = options.Planning, Log = options.Cluster?.Told, Stop = options.Stop }), options.Stop);
        // a program that has crashed can no longer be asked
        if (experiment.Problem.Program is not null) _ = Interruptible.Run(() => setup.Identity, options.Stop);
        if (checkpoint is null) PrivacyRules.RefuseNewRun(setup.Experiment);
        bool isAnyRun = checkpoint is null || (experiment.Serves && checkpoint.IsOfService);
        if (!isAnyRun && !StoredSimulation.GoesOnExactly(checkpoint!, setup, folder))
        {
            Experiment restarted = StoredSimulation.Restarted(experiment, folder, options);
            return RunInVirtualTime(restarted, options with { Resume = false, HasKeptCopy = true }, services);
        }
        if (experiment.Runtime.IsVirtualCluster) VirtualCluster.Check(experiment, setup.Nodes, options);
        // processes read what they run from the folder
        bool isPrepared = experiment.Runtime.IsVirtualCluster;
        if (isPrepared) RunOutput.Prepare(setup, folder, options, isNew: checkpoint is null);
        using VirtualCluster? processes = isPrepared ? new(setup, folder, options) : null;
        using Session session = Start(setup, processes, folder, isNew: checkpoint is null);
        if (experiment.Serves) return new ServiceSession(setup, session, folder, options, services!).Run(checkpoint);
        session.Begin(folder, options, checkpoint);
        if (!isPrepared) RunOutput.Prepare(setup, folder, options, isNew: checkpoint is null);

        using RowFile metrics = new(folder[RunFolder.Metrics], setup.Columns, session.Points);
        try
        {
            StopReason reason = session.Run(metrics, folder, options);
            RunResult result = new(session.Finish(reason, folder, options, (to, stop) => RunOutput.Leave(setup, session, reason, to, options, stop)), session.Points);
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
}
