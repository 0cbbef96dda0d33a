using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Running;
using Gossip.Hosting.Node;
using Gossip.Nodes.Cluster.VirtualTime;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Wire;

namespace Gossip.Hosting.Launch;

/// <summary>Processes of this machine that run an experiment in virtual time, and the runtime that drives them.</summary>
internal sealed class VirtualCluster : IProcesses, IDisposable
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(250);
    private readonly ClusterSecurity _security;
    private readonly ProcessSupervisor _supervisor;
    private readonly CancellationTokenSource _lost = new();
    private readonly CancellationToken _stop;
    private readonly Lock _gate = new();
    private readonly Timer _timer;
    private IClusterRuntime? _runtime;

    /// <summary>Processes that will read what they run from a run's folder.</summary>
    public VirtualCluster(Setup setup, RunFolder folder, RunOptions options)
    {
        Experiment experiment = setup.Experiment;
        ClusterLaunch launch = options.Cluster ?? throw new ArgumentException("an experiment on a cluster needs to know how processes are started");
        _security = ClusterSecurity.OrRandom(experiment, launch.Security);
        IReadOnlyList<int>[] shares = ProcessSupervisor.Shares(experiment, setup.Nodes);
        _supervisor = new(launch, folder[RunFolder.Experiment], null, null, ProcessSupervisor.Variables(_security, launch), shares);
        _timer = new(_ => Look(), null, Timeout.Infinite, Timeout.Infinite);
        _stop = options.Stop;
    }

    /// <summary>Throws <see cref="InputException"/> where an experiment or its options ask what a cluster in virtual time cannot do.</summary>
    public static void Check(Experiment experiment, int nodes, RunOptions options)
    {
        ProcessSupervisor.Shares(experiment, nodes);
        if (options.Cluster?.Checkpoint is { } folder) throw InputException.At("--checkpoint", $"'{folder}' in virtual time", "none: gossip run --resume continues an interrupted run");
        if (options.Cluster?.Restart == true) throw InputException.At("--restart", "restarts in virtual time", "none: in virtual time, a run ends when a process dies");
    }

    /// <summary>Starts them. Whoever uses the runtime disposes of it before the processes.</summary>
    /// <exception cref="InputException">One of them could not start.</exception>
    /// <exception cref="RunFailedException">One of them was lost, or they did not find each other.</exception>
    public IClusterRuntime Start(ReadOnlyMemory<byte> digest, Func<IReadOnlyList<PeerAddress>, TransportOptions, CancellationToken, IClusterRuntime> connect)
    {
        Task.Run(() => _supervisor.Start(_stop), _stop).GetAwaiter().GetResult();
        _timer.Change(LookEvery, LookEvery);
        using CancellationTokenSource either = CancellationTokenSource.CreateLinkedTokenSource(_stop, _lost.Token);
        try
        {
            return _runtime = connect([.. _supervisor.Lanes], new()
            {
                Identity = $"gossip {Environment.ProcessId}",
                Experiment = digest,
                Secret = _security.Secret,
                Certificate = _security.Certificate,
            }, either.Token);
        }
        catch (OperationCanceledException) when (_lost.IsCancellationRequested)
        {
            throw new RunFailedException(Obituary);
        }
    }

    /// <summary>Lets the processes go; nobody lives afterwards.</summary>
    public void Dispose()
    {
        _timer.Dispose();
        Task.Run(async () => await _supervisor.DisposeAsync().ConfigureAwait(false)).GetAwaiter().GetResult();
        _lost.Dispose();
    }

    private string Obituary => $"{_supervisor.FirstEnd}; a run in virtual time cannot continue without them";

    private void Look()
    {
        if (!_gate.TryEnter()) return;
        try
        {
            // processes that end after the run have not died in it
            if (_runtime is { HasEnded: true } || _lost.IsCancellationRequested) return;
            _supervisor.Look();
            if (_supervisor.FirstEnd is null) return;
            _lost.Cancel();
            _runtime?.Abort(Obituary);
        }
        finally
        {
            _gate.Exit();
        }
    }
}
