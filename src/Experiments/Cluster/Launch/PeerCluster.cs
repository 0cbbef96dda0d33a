using Gossip.Core;
using Gossip.Experiments.Peers;
using Gossip.Experiments.Running;
using Gossip.Experiments.Studies;
using Gossip.Nodes.Live;
using Gossip.Nodes.Wire;

namespace Gossip.Experiments.Processes;

/// <summary>Runs peers on processes of this machine. They train as sites do, and the first that has the agreed result hands it over.</summary>
internal sealed class PeerCluster(PeerSetup setup, ClusterLaunch launch, RunOptions options)
{
    private static readonly TimeSpan s_glance = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan s_fresh = TimeSpan.FromSeconds(3);

    public static RunResult Run(Experiment experiment, RunOptions options)
    {
        ClusterLaunch launch = options.Cluster
            ?? throw new ArgumentException("an experiment on a cluster needs to know how processes are started");
        if ((launch.Checkpoint ?? experiment.Cluster.Checkpoint) is { } kept)
            throw InputException.At(
                "--checkpoint",
                $"'{kept}'",
                "none: a peer that returns takes a neighbour's model; start.from continues a run"
            );
        if (options.Resume)
            throw InputException.At(options.Folder, "a run of peers in real time", $"a new run, with start.from: {RunFolder.Parameters}");
        ClusterSecurity security = ClusterSecurity.OrRandom(experiment, launch.Security);
        using PeerSetup setup = Interruptible.Run(
            () => PeerSetup.Tuned(experiment, new() { Told = options.Planning, Stop = options.Stop }),
            options.Stop
        );
        return new PeerCluster(setup, launch, options).Run(security).GetAwaiter().GetResult();
    }

    private async Task<RunResult> Run(ClusterSecurity security)
    {
        int processes = ClusterRunner.Processes(setup.Experiment, setup.Nodes);
        RunFolder folder = new(options.Folder);
        RunOutput.Prepare(setup, folder, options, isNew: true);
        LongVectors.Release(setup.Dimension);
        using SiteResults results = new(folder, "peers");
        PeerResult result;
        ClusterFacts facts;
        await using (ProcessSupervisor supervisor = results.Writers(launch, security, setup.Nodes, processes))
        {
            options.Planning?.Invoke($"starting {processes} processes");
            await supervisor.Start(options.Stop).ConfigureAwait(false);
            if (!security.IsRandom)
                launch.Told($"for gossip status and stop, use --seeds {string.Join(',', supervisor.Addresses)}");
            result = await Follow(supervisor, results, security).ConfigureAwait(false);
            facts = SiteResults.Facts(supervisor, processes);
        }
        if (options.Stop.IsCancellationRequested && result.Reason == StopReason.StoppedByOperator)
            result = result with { Reason = StopReason.Interrupted };
        return result.Conclude(setup, folder, options, facts);
    }

    /// <summary>Shows the peers until they have a result. An interruption makes them take their final mean at once.</summary>
    private async Task<PeerResult> Follow(ProcessSupervisor supervisor, SiteResults results, ClusterSecurity security)
    {
        await using ClusterClient client = new(
            new()
            {
                Identity = $"gossip cluster {Environment.ProcessId}",
                Secret = security.Secret,
                Certificate = security.Certificate,
            }
        );
        await using ClusterPoller poller = new(client) { Every = s_glance };
        byte[]? result;
        while ((result = results.First()) is null)
        {
            supervisor.Look();
            if (2 * supervisor.Expected.Count() <= setup.Nodes)
                throw new RunFailedException(
                    $"{supervisor.FirstEnd}; a result needs more than half of the nodes; --restart brings them back"
                );
            foreach (PeerAddress lane in supervisor.Lanes)
                poller.Follow(lane);
            IReadOnlyList<ProcessReport> reports = poller.Latest(s_fresh);
            Show(reports, poller);
            if (options.Stop.IsCancellationRequested && !reports.Any(report => report.Time > 0))
                throw new OperationCanceledException(options.Stop);
            if (options.Stop.IsCancellationRequested)
                await poller.Tell(OperatorCommand.Stop, CancellationToken.None).ConfigureAwait(false);
            await Task.Delay(s_glance).ConfigureAwait(false);
        }
        return PeerResult.Parse(result);
    }

    private void Show(IReadOnlyList<ProcessReport> reports, ClusterPoller poller)
    {
        Measures.Row? measured = SiteRecord.RowOf(SiteRecord.Latest(reports));
        launch.Seen?.Invoke(new(reports) { Point = measured, Tell = poller.Tell });
        double time = reports.Select(report => report.Time).DefaultIfEmpty().Average();
        options.Planning?.Invoke(PeerLog.Words(time, setup.Experiment, measured));
    }
}
