using Gossip.Core;
using Gossip.Experiments.Cluster.Members;
using Gossip.Experiments.Cluster.Node;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Results;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Live;
using Gossip.Nodes.Wire;

namespace Gossip.Experiments.Cluster.Launch;

/// <summary>
/// Runs a fit or peers on processes of this machine. The processes train as the sites of a study do, and the first that has the agreed
/// result hands it over in a file.
/// </summary>
internal sealed class MemberCluster(Setup setup, ClusterLaunch launch, ClusterSecurity security, RunOptions options)
{
    private static readonly TimeSpan s_fresh = TimeSpan.FromSeconds(3);

    private readonly Experiment _experiment = setup.Experiment;
    private readonly int _processes = ClusterRunner.Processes(setup.Experiment, setup.Nodes);
    private readonly RunFolder _folder = new(options.Folder);
    private readonly AbsencePolicy _policy = AbsenceRules.PolicyOf(setup.Experiment, ClusterKind.Launched);

    /// <summary>Peers train for long, show their progress and obey orders. A fit takes a few passes.</summary>
    private bool IsOfPeers => _experiment.Profile.IsOfPeers;

    private string Handover => Path.Combine(_folder[RunFolder.Checkpoints], IsOfPeers ? "peers" : "fit");

    private TimeSpan Glance => TimeSpan.FromMilliseconds(IsOfPeers ? 250 : 50);

    public static RunResult Run(Experiment experiment, RunOptions options)
    {
        ClusterLaunch launch = options.Cluster
            ?? throw new ArgumentException("an experiment on a cluster needs to know how processes are started");
        RefuseToContinue(experiment, launch, options);
        ClusterSecurity security = ClusterSecurity.OrRandom(experiment, launch.Security);
        SetupOptions building = new() { Told = options.Planning, Stop = options.Stop };
        using Setup setup = Interruptible.Run(() => Setup.Of(experiment, building), options.Stop);
        return new MemberCluster(setup, launch, security, options).Run();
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

    private RunResult Run()
    {
        if (_experiment.Exchange.Secure == true && _processes < 3)
            throw _experiment.Refusal("exchange.secure", "false, or --processes 3 or more: each of two could subtract its own share");
        RunOutput.Prepare(setup, _folder, options, isNew: true);
        LongVectors.Release(setup.Dimension);
        RemoveHandover();
        Directory.CreateDirectory(Handover);
        try
        {
            (Outcome outcome, PartialResult? partial) = Train().GetAwaiter().GetResult();
            if (options.Stop.IsCancellationRequested && outcome.Reason == StopReason.StoppedByOperator)
                outcome = outcome with { Reason = StopReason.Interrupted };
            const string Again = "start the same command again";
            Summary summary = RunOutput.ConcludeAgreed(setup, outcome, _folder, options);
            return new(summary, outcome.Points) { Lack = partial?.Line(Again, Again, _policy) };
        }
        finally
        {
            RemoveHandover();
            NodeCheckpoints.Remove(_folder[RunFolder.Checkpoints]);
        }
    }

    private async Task<(Outcome, PartialResult?)> Train()
    {
        Dictionary<string, string> variables = ClusterRunner.Variables(security, launch);
        IEnumerable<int[]> included = ClusterRunner.Shares(setup.Nodes, _processes).Select(all => all.Except(_policy.Excluded).ToArray());
        IReadOnlyList<int>[] shares = [.. included.Where(nodes => nodes.Length > 0)];
        await using ProcessSupervisor supervisor = new(launch, _folder[RunFolder.Experiment], Handover, null, variables, shares);
        options.Planning?.Invoke($"starting {shares.Length} processes");
        await supervisor.Start(options.Stop).ConfigureAwait(false);
        options.Planning?.Invoke($"training on {shares.Length} processes");
        if (IsOfPeers && !security.IsRandom)
            launch.Told($"for gossip status and stop, use --seeds {string.Join(',', supervisor.Addresses)}");
        byte[] result = await Follow(supervisor).ConfigureAwait(false);
        Outcome outcome = setup.OutcomeOf(result);
        await supervisor.Leave().ConfigureAwait(false);
        supervisor.CountLateFailures();
        PartialResult? partial = PartialResult.Of(setup, result, DecisionLog.Empty, _policy);
        return (_experiment.Runtime.IsVirtualCluster ? outcome : outcome with { Cluster = Facts(supervisor) }, partial);
    }

    /// <summary>Waits for the result.</summary>
    private async Task<byte[]> Follow(ProcessSupervisor supervisor)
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
        await using ClusterPoller poller = new(client) { Every = Glance };
        while (true)
        {
            if (Directory.EnumerateFiles(Handover, MemberRequest.ResultFile, SearchOption.AllDirectories).FirstOrDefault() is { } result)
                return DiskFile.ReadBytes(result);
            supervisor.Look();
            RequireEnough(supervisor);
            if (IsOfPeers)
                await Watch(supervisor, poller).ConfigureAwait(false);
            await Task.Delay(Glance, client.Platform, IsOfPeers ? default : options.Stop).ConfigureAwait(false);
        }
    }

    /// <summary>Shows the peers. An interruption makes them take their final mean at once.</summary>
    private async Task Watch(ProcessSupervisor supervisor, ClusterPoller poller)
    {
        foreach (PeerAddress lane in supervisor.Lanes)
            poller.Follow(lane);
        IReadOnlyList<ProcessReport> reports = poller.Latest(s_fresh);
        Measures.Row? measured = MemberRecord.RowOf(MemberRecord.Latest(reports));
        launch.Seen?.Invoke(new(reports) { Point = measured, Tell = poller.Tell });
        double time = reports.Select(report => report.Time).DefaultIfEmpty().Average();
        options.Planning?.Invoke(MemberWords.Steps(time, _experiment, measured));
        if (!options.Stop.IsCancellationRequested)
            return;
        if (time == 0)
            throw new OperationCanceledException(options.Stop);
        await poller.Tell(OperatorCommand.Stop, CancellationToken.None).ConfigureAwait(false);
    }

    private void RequireEnough(ProcessSupervisor supervisor)
    {
        int left = supervisor.Expected.Count();
        string? why =
            left == setup.Nodes ? null
            : _experiment.Runtime.IsVirtualCluster ? "a run in virtual time cannot continue without them"
            : _experiment.Exchange.Secure == true ? "exchange.secure needs all nodes; --restart brings them back"
            : 2 * left <= setup.Nodes ? "a result needs more than half of the nodes; --restart brings them back"
            : null;
        if (why is not null)
            throw new RunFailedException($"{supervisor.FirstEnd}; {why}");
    }

    private ClusterFacts Facts(ProcessSupervisor supervisor) =>
        new()
        {
            Processes = _processes,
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

    private void RemoveHandover()
    {
        if (Directory.Exists(Handover))
            Directory.Delete(Handover, recursive: true);
    }
}
