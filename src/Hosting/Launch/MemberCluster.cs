using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Running;
using Gossip.Hosting.Members;
using Gossip.Hosting.Monitoring;
using Gossip.Hosting.Node;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Config;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Wire;

namespace Gossip.Hosting.Launch;

/// <summary>
/// Runs an experiment on processes of this machine. They train, measure and end the run as the members of a job do, and each hands the
/// agreed result over in a file.
/// </summary>
internal sealed class MemberCluster(Setup setup, ClusterLaunch launch, ClusterSecurity security, RunOptions options)
{
    private static readonly TimeSpan s_fresh = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan s_glance = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan s_askEvery = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan s_copyEvery = TimeSpan.FromSeconds(1);

    private readonly Experiment _experiment = setup.Experiment;
    private readonly RunFolder _folder = new(options.Folder);
    private readonly LaunchedFolders _folders = new(setup, options);
    private readonly AbsencePolicy _policy = AbsenceRules.PolicyOf(setup.Experiment, ClusterKind.Launched);
    private IReadOnlyList<int>[] _shares = ProcessSupervisor.Shares(setup.Experiment, setup.Nodes);

    /// <summary>Null for fits and peers, whose result has all that is written.</summary>
    private LaunchedTraining? _training;
    private long _copiedAt;

    /// <summary>Peers obey orders, which a fit does not.</summary>
    private bool IsOfPeers => _experiment.Profile.IsOfPeers;

    /// <summary>Null, before any result or checkpoint has changed, where it must continue a stored run but would train anew.</summary>
    public static RunResult? Run(Experiment experiment, RunOptions options, bool mustContinue)
    {
        ClusterLaunch launch = options.Cluster
            ?? throw new ArgumentException("an experiment on a cluster needs to know how processes are started");
        if (experiment.Profile.EndsByItself)
            RefuseToContinue(experiment, launch, options);
        ClusterSecurity security = ClusterSecurity.OrRandom(experiment, launch.Security);
        SetupOptions building = new()
        {
            Parsed = options.Parsed,
            Told = options.Planning,
            Log = launch.Told,
            Stop = options.Stop,
        };
        using Setup setup = Interruptible.Run(() => Setup.Of(experiment, building), options.Stop);
        MemberCluster cluster = new(setup, launch, security, options);
        return experiment.Profile.EndsByItself ? cluster.RunToResult() : cluster.RunWithClocks(mustContinue);
    }

    private static void RefuseToContinue(Experiment experiment, ClusterLaunch launch, RunOptions options)
    {
        string why = experiment.Profile.IsOfPeers
            ? "a peer that returns takes a neighbour's model; start.from continues a run, and method: ad-psgd has checkpoints"
            : $"{experiment.Method.Name} takes a few passes, and begins anew";
        if ((launch.Checkpoint ?? experiment.Cluster.Checkpoint) is { } kept)
            throw InputException.At("--checkpoint", $"'{kept}'", $"none: {why}");
        if (options.Resume && experiment.Profile.IsOfPeers)
            throw InputException.At(options.Folder, "a run of peers in real time", $"a new run, with start.from: {RunFolder.Parameters}");
    }

    private RunResult RunToResult()
    {
        if (_experiment.Exchange.Secure == true && _shares.Length < 3)
            throw _experiment.Refusal("exchange.secure", "false, or --processes 3 or more: each of two could subtract its own share");
        _shares = [.. _shares.Select(all => all.Except(_policy.Excluded).ToArray()).Where(nodes => nodes.Length > 0)];
        _folders.Prepare(Verdict.Keep, _shares.Length);
        try
        {
            (Outcome outcome, ClusterEnd end) = Train().GetAwaiter().GetResult();
            if (options.Stop.IsCancellationRequested && outcome.Reason == StopReason.StoppedByOperator)
                outcome = outcome with { Reason = StopReason.Interrupted };
            const string Again = "start the same command again";
            PartialResult? partial = PartialResult.Of(setup, end.Result!, DecisionLog.Empty, _policy);
            Summary summary = RunOutput.ConcludeAgreed(setup, outcome, _folder, options with { IsPartial = partial is not null });
            return new(summary, outcome.Points) { Lack = partial?.Line(Again, Again, _policy) };
        }
        finally
        {
            _folders.Close(hasEnded: true);
        }
    }

    private RunResult? RunWithClocks(bool mustContinue)
    {
        using FolderLock? held = _folders.Lock();
        using LaunchedTraining training = _training = Interruptible.Run(
            () => new LaunchedTraining(setup, _folders, _policy, options),
            options.Stop
        );
        if (_folders.Judge(mustContinue) is not { } verdict)
            return null;
        training.Begin(_folders.Prepare(verdict, _shares.Length));
        return training.Write(Train().GetAwaiter().GetResult().Outcome);
    }

    private async Task<(Outcome Outcome, ClusterEnd End)> Train()
    {
        LongVectors.Release(setup.Dimension);
        await using ProcessSupervisor supervisor = NewSupervisor();
        await Start(supervisor).ConfigureAwait(false);
        (Outcome outcome, ClusterEnd end) = await Attend(supervisor).ConfigureAwait(false);
        await supervisor.Leave().ConfigureAwait(false);
        supervisor.CountLateFailures();
        ClusterFacts facts = _training?.Complete(Facts(supervisor)) ?? Facts(supervisor);
        string[] warnings = [.. outcome.Warnings, .. supervisor.FirstEnd is null ? [] : (string[])[Fate(facts)]];
        return (_experiment.Runtime.IsVirtualCluster ? outcome : outcome with { Cluster = facts, Warnings = warnings }, end);
    }

    private ProcessSupervisor NewSupervisor()
    {
        Dictionary<string, string> variables = ProcessSupervisor.Variables(security, launch);
        return new(launch, _folder[RunFolder.Experiment], _folders.Checkpoints, _folders.Recordings, variables, _shares)
        {
            SavingTime = ClusterClient.TimeFor((long)_shares.Max(share => share.Count) * setup.Dimension),
            Options = _training is { NeedsAllRows: true } ? ["--measure"] : [],
            Printed = line => _training?.Hear(line),
        };
    }

    private async Task Start(ProcessSupervisor supervisor)
    {
        options.Planning?.Invoke($"starting {_shares.Length} processes");
        try
        {
            await supervisor.Start(options.Stop).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (!options.Resume && _training is not null)
        {
            await supervisor.Leave(TimeSpan.Zero).ConfigureAwait(false);
            _training.Dispose();
            _folders.Undo();
            throw;
        }
        _folders.Store(RunPhase.Training);
        if (_training is null)
            options.Planning?.Invoke($"training on {_shares.Length} processes");
        string commands = IsOfPeers ? "status and stop" : "status, export and stop";
        if (!_experiment.Profile.IsFit && !security.IsRandom)
            launch.Told($"for gossip {commands}, use --seeds {string.Join(',', supervisor.Addresses)}");
    }

    /// <summary>Follows the members to their end, and fetches the final state of nodes with clocks.</summary>
    private async Task<(Outcome, ClusterEnd)> Attend(ProcessSupervisor supervisor)
    {
        string name = $"gossip cluster {Environment.ProcessId}";
        await using ClusterClient client = new(
            new()
            {
                Identity = name,
                Secret = security.Secret,
                Certificate = security.Certificate,
            }
        );
        await using ClusterPoller poller = new(client)
        {
            Every = s_askEvery,
            Detail = Detail.Counts,
            FirstSlack = ClusterClient.TimeFor(setup.Dimension),
        };
        client.Refused += launch.Told;
        ClusterEnd end = await Follow(supervisor, client, poller).ConfigureAwait(false);
        if (_training is null)
            return (setup.OutcomeOf(end.Result ?? throw new RunFailedException(end.Why)), end);
        Task<IReadOnlyList<ProcessReport>> rows = poller.Rows();
        await Waits
            .Explain(rows, client.Platform, () => launch.Told($"waiting for the final vectors of all {setup.Words.Node}s"))
            .ConfigureAwait(false);
        Outcome outcome = _training.Conclude(end, await rows.ConfigureAwait(false), Lost(supervisor));
        bool hasModel = outcome.Reason is not (StopReason.Diverged or StopReason.LostQuorum or StopReason.StoppedByOperator);
        if (_folders.AreKept && end.Result is not null && hasModel)
        {
            IReadOnlyList<ProcessReport> all = await client.AskAll(supervisor.Lanes, allRows: false, s_fresh).ConfigureAwait(false);
            if (!await client.ShareMean(all, 3 * s_fresh).ConfigureAwait(false))
                launch.Told(RealTimeNotes.WithoutMean);
        }
        return (outcome, end);
    }

    private async Task<ClusterEnd> Follow(ProcessSupervisor supervisor, ClusterClient client, ClusterPoller poller)
    {
        while (true)
        {
            foreach (PeerAddress lane in supervisor.Lanes)
                poller.Follow(lane);
            if (_folders.Result is { } result)
                return new(result);
            supervisor.Look();
            int[] lost = client.Lost = Lost(supervisor);
            ProcessReport[] reports = [.. poller.Latest(s_fresh).Where(report => !supervisor.HasBuried(report.ProcessId))];
            if (launch.Seen is not null)
                poller.Detail = SmallRun.DetailAfter(reports);
            _training?.Watch(new(reports) { Tell = poller.Tell }, lost);
            if (WhyNoResult(supervisor, lost, reports, client.Platform.GetUtcNow()) is { } why)
                return supervisor.Mistake is { } mistake ? throw new InputException(mistake) : new(Why: why);
            if (_training is null)
                Show(reports, poller, client.Platform);
            if (IsOfPeers && options.Stop.IsCancellationRequested)
                await Stop(reports, poller).ConfigureAwait(false);
            else if (options.Stop.IsCancellationRequested)
                return _training is null ? throw new OperationCanceledException(options.Stop) : new();
            await Task.Delay(IsOfPeers ? s_askEvery : s_glance, client.Platform, CancellationToken.None).ConfigureAwait(false);
        }
    }

    /// <summary>Shows a fit or peers in the terminal, on the page and in the folder.</summary>
    private void Show(ProcessReport[] reports, ClusterPoller poller, TimeProvider clock)
    {
        Row? measured = MemberRecord.RowOf(MemberRecord.Latest(reports));
        launch.Seen?.Invoke(new(reports) { Point = measured, Tell = poller.Tell });
        if (IsOfPeers)
            options.Planning?.Invoke(MemberWords.Steps(StepsOf(reports), _experiment, measured));
        else if (reports.FirstOrDefault(report => report.Measured is not null) is { } member)
            options.Planning?.Invoke(member.Standing);
        if (measured is null || clock.GetElapsedTime(_copiedAt) < s_copyEvery)
            return;
        _folders.CopyMetrics();
        _copiedAt = clock.GetTimestamp();
    }

    /// <summary>An interruption makes peers take their final mean at once.</summary>
    private Task<bool> Stop(ProcessReport[] reports, ClusterPoller poller) =>
        StepsOf(reports) == 0
            ? throw new OperationCanceledException(options.Stop)
            : poller.Tell(OperatorCommand.Stop, CancellationToken.None);

    private static double StepsOf(ProcessReport[] reports) => reports.Select(report => report.Time).DefaultIfEmpty().Average();

    /// <summary>The nodes whose processes have ended, and will not be started again.</summary>
    private int[] Lost(ProcessSupervisor supervisor) => [.. _shares.SelectMany(nodes => nodes).Except(supervisor.Expected)];

    /// <summary>Why the members would wait in vain; null while they can get a result.</summary>
    private string? WhyNoResult(ProcessSupervisor supervisor, int[] lost, ProcessReport[] reports, DateTimeOffset now)
    {
        int left = supervisor.Expected.Count();
        bool areTooFew = lost.Length > 0 && 2 * left <= setup.Nodes;
        if (_training is null)
        {
            string? why =
                lost is [] ? null
                : _experiment.Runtime.IsVirtualCluster ? "a run in virtual time cannot continue without them"
                : _experiment.Exchange.Secure == true ? "exchange.secure needs all nodes; --restart brings them back"
                : areTooFew ? "a result needs more than half of the nodes; --restart brings them back"
                : null;
            return why is null ? null : $"{supervisor.FirstEnd}; {why}";
        }
        // The other processes run the same code as one that an exception has ended, so their result cannot be trusted.
        return supervisor.Fault is { } fault ? $"failed ({fault})"
            : left == 0 ? "all processes have ended"
            : areTooFew ? $"lost too many nodes ({left} of {setup.Nodes} are left, and a run needs more than half of them)"
            : AbsenceRules.NeverReturning(_experiment, reports, now - Timeouts.OverdueGradient) is [_, ..] hung
                ? $"waited in vain for a gradient of {NodeList.Named(hung)} (see problem.timeout)"
            : null;
    }

    private static string Fate(ClusterFacts facts) =>
        $"{facts.Deaths} {(facts.Deaths == 1 ? "process" : "processes")} died, {facts.Left} left "
        + $"and {facts.Restarts} {(facts.Restarts == 1 ? "was" : "were")} restarted";

    private ClusterFacts Facts(ProcessSupervisor supervisor) =>
        new()
        {
            Processes = _shares.Length,
            ProcessesAlive = supervisor.Survivors.Count,
            NodesAlive = supervisor.Survivors.Sum(nodes => nodes.Count),
            Deaths = supervisor.Deaths,
            Left = supervisor.Left,
            Restarts = supervisor.Restarts,
            ErrorOfAll = double.NaN,
            Unit = double.NaN,
            Margin = double.NaN,
            Resends = 0,
        };
}
