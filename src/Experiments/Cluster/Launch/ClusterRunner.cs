using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Experiments.Cluster.Node;
using Gossip.Experiments.Cluster.Members;
using Gossip.Experiments.Features.Privacy;
using Gossip.Experiments.Results;
using Gossip.Experiments.Running;
using Gossip.Experiments.Trust;
using Gossip.Methods.Online;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Live;
using Gossip.Nodes.Wire;

namespace Gossip.Experiments.Processes;

/// <summary>Runs an experiment in real time, on processes of this machine, and leaves what every run leaves.</summary>
internal static class ClusterRunner
{
    /// <summary>Null, before any result or checkpoint has changed, where it must continue a stored run but would train anew.</summary>
    public static RunResult? Run(Experiment experiment, RunOptions options, bool mustContinue)
    {
        ClusterLaunch launch = options.Cluster ?? throw new ArgumentException("an experiment on a cluster needs to know how processes are started");
        ClusterSecurity security = ClusterSecurity.OrRandom(experiment, launch.Security);
        // the start is measured before anybody's clock runs
        (Setup setup, ClusterMeter meter) = Interruptible.Run(() => Setup.Of(experiment, new() { Parsed = options.Parsed, Told = options.Planning, Log = launch.Told, Stop = options.Stop }) is var made ? (made, made.Meter()) : default, options.Stop);
        using (setup)
        using (meter)
            return Run(setup, meter, security, launch, options, mustContinue).GetAwaiter().GetResult();
    }

    private static async Task<RunResult?> Run(
        Setup setup,
        ClusterMeter meter,
        ClusterSecurity security,
        ClusterLaunch launch,
        RunOptions options,
        bool mustContinue
    )
    {
        Experiment experiment = setup.Experiment;
        int processes = Processes(experiment, setup.Nodes);
        experiment.RequireMeasures(setup.Account?.Count(_ => 0).AddTo(meter.Start) ?? meter.Start);
        RunFolder folder = new(options.Folder);
        string? kept = launch.Checkpoint ?? (experiment.Cluster.Checkpoint is { } path ? experiment.Locate(path) : null);
        string checkpoints = Path.GetFullPath(kept ?? folder[RunFolder.Checkpoints]);
        if (File.Exists(checkpoints)) throw InputException.At(checkpoints, "a file", "a folder for checkpoints");
        RunFiles.KeepPool(checkpoints);
        if (options.Resume) RequireCheckpoints(folder, checkpoints);
        else if (kept is null || new Ledger(checkpoints).IsNew) PrivacyRules.RefuseNewRun(experiment);
        (MemberCheckpoints stored, RunIdentity identity) = (new(checkpoints, NodeCheckpoints.Launcher), setup.Identity);
        Verdict verdict = options.Resume || kept is not null ? new SecondStart(stored) { Experiment = experiment }.Decide(identity, isBuilt: true) : new();
        if (verdict.WhyAnew is not null && mustContinue) return null;
        if (verdict.WhyAnew is not null) PrivacyRules.RefuseNewRun(experiment);
        AbsencePolicy policy = AbsenceRules.PolicyOf(experiment, ClusterKind.Launched);
        RestartPoint restart = new(stored.OwnFile(NodeCheckpoints.Restart), continues: options.Resume);
        int most = restart.Rows ?? int.MaxValue;
        IReadOnlyList<Measures.Row> earlier = options.Resume ? RecordedRows.Read(folder, ClusterRun.ColumnsOf(setup), most) : [];
        RunOutput.Prepare(setup, folder, options, isNew: !options.Resume, keepsNodes: kept is not null && checkpoints == folder[RunFolder.Checkpoints]);
        verdict.CarryOut(stored, launch.Told);
        foreach (string note in RealTimeNotes.Of(experiment)) options.Notice?.Invoke(note);
        if (options.Resume && experiment.Record.Events) options.Notice?.Invoke($"{RunFolder.Events} has only the events after the interruption");
        if (kept is null && !options.Resume) NodeCheckpoints.Remove(checkpoints);
        if (!options.Resume && NodeCheckpoints.AreIn(checkpoints))
            options.Notice?.Invoke("the run starts from the models of its checkpoints; errors refer to the experiment's own start, which the row of time 0 shows");
        Directory.CreateDirectory(checkpoints);
        string? recordings = experiment.Record.Events ? folder[RunFolder.Recordings] : null;
        if (recordings is not null) Renew(recordings);
        IReadOnlyList<int>[] shares = Shares(setup.Nodes, processes);
        ProcessSupervisor supervisor = new(launch, folder[RunFolder.Experiment], checkpoints, recordings, Variables(security, launch), shares)
        {
            SavingTime = ClusterClient.TimeFor((long)shares.Max(share => share.Count) * setup.Dimension),
        };
        LongVectors.Release(setup.Dimension);
        ClusterRun run;
        Outcome outcome;
        await using (supervisor.ConfigureAwait(false))
        {
            options.Planning?.Invoke($"starting {processes} processes");
            try
            {
                await supervisor.Start(options.Stop).ConfigureAwait(false);
            }
            catch (OperationCanceledException) when (!options.Resume)
            {
                await supervisor.Leave(TimeSpan.Zero).ConfigureAwait(false);
                folder.Clear();
                if (recordings is not null) Remove(recordings);
                if (kept is null) NodeCheckpoints.Remove(checkpoints);
                throw;
            }
            stored.Store(identity, RunPhase.Training);
            if (!security.IsRandom) launch.Told($"for gossip status, export and stop, use --seeds {string.Join(',', supervisor.Addresses)}");
            ClusterClient client = new(new()
            {
                Identity = $"gossip cluster {Environment.ProcessId}",
                Experiment = setup.Digest,
                Secret = security.Secret,
                Certificate = security.Certificate,
            });
            await using (client.ConfigureAwait(false))
            {
                client.Refused += launch.Told;
                run = new(setup, meter, supervisor, client, processes, launch, options);
                AbsenceFile absences = new(stored.OwnFile(NodeCheckpoints.Absences), setup.Nodes, continues: options.Resume);
                outcome = await run.Run(folder, earlier, absences, restart).ConfigureAwait(false);
            }
        }
        outcome = run.WithProcesses(outcome);
        if (recordings is not null)
        {
            folder.Write(RunFolder.Events, text => meter.Merge(text, RecordingsIn(recordings)));
            Remove(recordings);
        }
        // nodes have gone on since they were last measured
        if (experiment is { ProtectsRows: true, Profile.IsOnline: false } && new Ledger(checkpoints).All() is var spent)
            outcome = outcome with { Last = setup.Account!.Count(node => spent.GetValueOrDefault(node).Releases).AddTo(outcome.Last) };
        Func<int, string> nameOf = node => $"{setup.Words.Node} {node}";
        PartialResult? partial = PartialResult.Of(run.Lacking, nameOf);
        Summary summary = RunOutput.Conclude(setup, outcome, folder.Lacking([.. run.LeftOut.Select(nameOf)]), options);
        bool hasEnded = outcome.Reason is not (StopReason.Interrupted or StopReason.StoppedByOperator or StopReason.LostQuorum);
        bool canGoOn = partial is not null && restart.Rows is not null && outcome.Reason != StopReason.Diverged;
        hasEnded &= !canGoOn;
        if (hasEnded && kept is not null) stored.Store(identity, outcome.Reason == StopReason.Diverged ? RunPhase.Diverged : RunPhase.Finished);
        if (hasEnded && kept is null)
        {
            folder.FlushToDisk();
            NodeCheckpoints.Remove(checkpoints);
        }
        else if (kept is null && NodeCheckpoints.AreIn(checkpoints))
        {
            launch.Told($"the checkpoints are kept; resume with: gossip run --resume {options.Folder}");
        }
        string again =
            canGoOn && kept is not null ? "start the same command again"
            : canGoOn && NodeCheckpoints.AreIn(checkpoints) ? $"use gossip run --resume {options.Folder}"
            : "start a new run";
        string cost = experiment.Privacy is null ? "" : ", whose epsilon adds to the spent one";
        return new(summary, outcome.Points) { Lack = partial?.Line(again + cost, again, policy) };
    }

    private static void RequireCheckpoints(RunFolder folder, string checkpoints)
    {
        if (NodeCheckpoints.AreIn(checkpoints)) return;
        throw InputException.At(folder.Path, "no checkpoints of nodes", "the folder of an interrupted run; one with --checkpoint DIR continues when its command is repeated");
    }

    /// <summary>What children learn through their environment, where nobody else can read it.</summary>
    internal static Dictionary<string, string> Variables(ClusterSecurity security, ClusterLaunch launch)
    {
        Dictionary<string, string> variables = [];
        Put("GOSSIP_SECRET", security.Secret is { } secret ? SecretKey.Ready(secret) : null);
        Put("GOSSIP_CERTIFICATE", Full(launch.Security.Certificate));
        Put("GOSSIP_CERTIFICATE_KEY", Full(launch.Security.CertificateKey));
        Put("GOSSIP_CERTIFICATE_PASSWORD", launch.Security.Password);
        Put("GOSSIP_AUTHORITY", Full(launch.Security.Authority));
        return variables;

        void Put(string key, string? value)
        {
            if (value is not null) variables[key] = value;
        }

        static string? Full(string? path) => path is null ? null : Path.GetFullPath(path);
    }

    /// <summary>How many processes the nodes are divided over; at most one for each node.</summary>
    internal static int Processes(Experiment experiment, int nodes)
    {
        int processes = experiment.Runtime.ProcessesFor(nodes);
        return processes <= nodes ? processes : throw InputException.At(experiment.Source.PlaceOf("runtime.processes"), $"{processes} processes for {nodes} nodes", "at least one node for each");
    }

    /// <summary>The nodes in runs of equal length, or one more.</summary>
    internal static IReadOnlyList<int>[] Shares(int nodes, int processes) =>
        [.. Enumerable.Range(0, processes).Select(p => new NodeAssignment(p, processes, 0).Share(nodes))];

    private static void Renew(string recordings)
    {
        if (Directory.Exists(recordings)) Remove(recordings);
        Directory.CreateDirectory(recordings);
    }

    /// <summary>Removes the processes' files, and the folder unless it has files of the user.</summary>
    private static void Remove(string recordings)
    {
        // a process that was killed has left its lock
        foreach (string file in Directory.GetFiles(recordings, ".p*.csv.lock").Concat(RecordingsIn(recordings))) DiskFile.Delete(file);
        if (!Directory.EnumerateFileSystemEntries(recordings).Any()) Directory.Delete(recordings);
    }

    /// <summary>The files that processes record into, one for each life.</summary>
    private static string[] RecordingsIn(string folder) =>
        [.. Directory.EnumerateFiles(folder).Where(file => Regex.IsMatch(Path.GetFileName(file), @"^p\d+-\d+\.csv$")).Order(StringComparer.Ordinal)];
}
