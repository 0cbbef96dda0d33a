using Gossip.Core;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Wire;

namespace Gossip.Peers;

/// <summary>The peers of a <see cref="NetworkMember"/>: one on each of its cards, or one on the CPU. Each loop has a thread.</summary>
internal sealed class CardPeers : IDisposable
{
    private readonly PeerSetup _setup;
    private readonly Platform _platform;
    private readonly (PeerSettings Settings, PeerModel Model, ModuleLoop Loop)[] _peers;
    private readonly CancellationTokenSource _stop = new();
    private Task[] _threads = [];

    /// <param name="setup">The experiment, whose rows are joined.</param>
    /// <param name="name">The name of the process.</param>
    /// <param name="notice">Takes the notices of the peers.</param>
    /// <param name="platform">The machine.</param>
    public CardPeers(PeerSetup setup, string name, Action<string> notice, Platform platform)
    {
        (_setup, _platform) = (setup, platform);
        long since = platform.GetUtcNow().ToUnixTimeMilliseconds();
        _peers = [.. setup.Devices.Select(PeerOn)];

        (PeerSettings, PeerModel, ModuleLoop) PeerOn(TorchSharp.torch.Device device)
        {
            string own = setup.Devices.Count == 1 ? name : $"{name}/{device}";
            PeerModel model = setup.ModelOn(device, stream: PeerSettings.NewKey());
            string speaker = setup.Devices.Count == 1 ? "pool" : own;
            ModuleLoop loop = new(model.Copies, new(model.Module.Counters, model.Module), line => notice($"{speaker}: {line}"));
            return (new(own, since) { Every = setup.PlannedEvery, HasExperiment = true }, model, loop);
        }
    }

    /// <summary>The model that is saved and scored.</summary>
    public PeerModel First => _peers[0].Model;

    /// <summary>Done when all loops have ended, and faulted as soon as one of them fails.</summary>
    public Task Ended { get; private set; } = Background.Never;

    /// <summary>Whether the loops have ended with the final mean. Else the training has diverged.</summary>
    public bool HaveMean => _peers[0].Loop is { HasEnded: true, Failure: null };

    /// <summary>Starts the host and the loops, from the pool's snapshot if it has one.</summary>
    public async Task<PeerHost> Start(HostOptions options, byte[] digest, PeerPool pool)
    {
        foreach ((_, _, ModuleLoop loop) in _peers)
            pool.Restore(loop);
        (PeerSettings, IPeerDriver)[] nodes = [.. _peers.Select(peer => (peer.Settings.InPool(pool.StoredCounts), (IPeerDriver)peer.Loop))];
        PeerHost host = await PeerHost.Start(options, nodes, First.Fragments, digest);
        pool.Begin(host, _peers[0].Loop);
        _threads = [.. _peers.Select((_, k) => OwnThread.Run(() => Train(host, k)))];
        Ended = AwaitAll();
        return host;

        async Task AwaitAll()
        {
            await foreach (Task thread in Task.WhenEach(_threads))
                await thread;
        }
    }

    /// <summary>Ends the loops after their present steps.</summary>
    public void Stop() => _stop.Cancel();

    /// <summary>Frees the models, after their host has stopped. The model of a step that hangs is left to the system.</summary>
    public void Dispose()
    {
        Stop();
        Task all = Task.WhenAll(_threads);
        _platform.Wait(all.EndsWithin(Timeouts.OpenStep, _platform));
        if (!all.IsCompleted)
            return;
        // Whatever has ended a loop has been told, or has come after another end.
        Background.Start("training", all, report: _ => { });
        foreach ((_, PeerModel model, ModuleLoop loop) in _peers)
        {
            loop.Dispose();
            model.Dispose();
        }
        _stop.Dispose();
    }

    private void Train(PeerHost host, int peer)
    {
        (_, PeerModel model, ModuleLoop loop) = _peers[peer];
        CancellationToken stop = _stop.Token;
        double unit = _setup.Nodes;
        loop.Join(call => host.Do(call, peer), () => host.Progress(peer), stop);
        while (loop.Clock < _setup.Batches)
            loop.Step(rate: double.NaN, model.Step(loop.Clock / unit, 1 / unit), stop);
        loop.Finish(stop);
    }
}
