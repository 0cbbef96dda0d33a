using Gossip.Core;
using Gossip.Hosting.Pools;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Running;
using Gossip.Wire;

namespace Gossip.Peers;

/// <summary>
/// The node of a user's own loop, in whatever language. With a folder, it is a member of a pool: it goes on from the furthest snapshot,
/// and the job's end is stored. A job that is over needs no node.
/// </summary>
internal sealed class LoopHost : IAsyncDisposable
{
    private static readonly TimeSpan s_retry = TimeSpan.FromSeconds(2);

    private readonly IStoredLoop _loop;
    private readonly PeerSettings _settings;
    private readonly PeerHost? _host;
    private readonly PeerPool? _pool;

    private LoopHost(IStoredLoop loop, PeerSettings settings, PeerHost? host, PeerPool? pool)
    {
        (_loop, _settings, _host, _pool) = (loop, settings, host, pool);
        Failure = AwaitFailure();
    }

    /// <summary>Whether the job had ended before this peer came. The loop then gets the final weights, and must not train.</summary>
    public bool IsOver => _host is null;

    /// <summary>Why the node cannot go on, once that is so.</summary>
    public Task<Exception> Failure { get; }

    /// <summary>Starts the node. The loop gets its orders from then on.</summary>
    /// <param name="options">Where the process listens.</param>
    /// <param name="settings">The peer.</param>
    /// <param name="fragments">The parts of the model.</param>
    /// <param name="digest">The hash of all that the peers' models must agree on.</param>
    /// <param name="folder">The folder of the pool; null outside one.</param>
    /// <param name="loop">The training loop.</param>
    /// <param name="stop">Ends the waiting for the folder.</param>
    /// <exception cref="InputException">The port is taken, or the folder belongs to another model.</exception>
    public static async Task<LoopHost> Start(
        HostOptions options,
        PeerSettings settings,
        Fragments fragments,
        byte[] digest,
        string? folder,
        IStoredLoop loop,
        CancellationToken stop
    )
    {
        if (folder is null)
            return new(loop, settings, await PeerHost.Start(options, [(settings, loop)], fragments, digest), null);
        PeerPool pool = await Open(folder, options, fragments, digest, stop);
        byte[] counts = pool.StoredCounts is [_, ..] stored ? stored : JobCounts.Of(settings.Steps);
        settings = settings.InPool(counts);
        pool.Restore(loop);
        if (pool.HasResult)
        {
            loop.Notice($"the job in {folder} is over, so this peer takes its final weights; another folder starts a new job");
            loop.Start();
            return new(loop, settings, null, pool);
        }
        if (pool.StoredCounts is not [])
            loop.Notice($"the folder has a snapshot of step {JobCounts.TotalOf(counts).Steps:0}");
        PeerHost host = await PeerHost.Start(options with { Ownership = pool }, [(settings, loop)], fragments, digest);
        pool.Begin(host, loop);
        return new(loop, settings, host, pool);
    }

    /// <inheritdoc cref="PeerHost.Do"/>
    public void Do(Action<PeerNode> call) => _host?.Do(call);

    /// <summary>Where the peer stands.</summary>
    public PeerProgress Progress() =>
        _host?.Progress() ?? new(PeerPhase.Left, JobCounts.TotalOf(_settings.Counts).Steps, [_settings.Name], 0, double.PositiveInfinity);

    /// <inheritdoc cref="PeerNode.Finish"/>
    public void Finish(string unshared = "")
    {
        if (_host is null)
            _loop.End(failure: null);
        else
            _host.Do(node => node.Finish(unshared));
    }

    /// <summary>Stores the final mean, which the loop has. Where the folder has a result already, the loop gets that one instead.</summary>
    /// <param name="stopped">Ends the waiting.</param>
    /// <param name="buffers">Asks the loop for its buffers that are not floating-point; null where it gives none.</param>
    public async Task Conclude(Task stopped, Func<Task<Blob>>? buffers = null)
    {
        if (_host is null)
            return;
        new RunEnd(RunEnd.Done, "the loops have ended with their mean").TellVisitors(_host.Wire);
        if (_pool is null)
            return;
        await _pool.LookForResult(stopped);
        if (_pool.HasResult)
        {
            _pool.Restore(_loop);
            return;
        }
        Task<Blob> asked = buffers?.Invoke() ?? Task.FromResult(Blob.Of(_ => { }));
        await Task.WhenAny(asked, stopped);
        _pool.Decide(result: [], mayGoOn: false, asked.IsCompletedSuccessfully ? await asked : null);
        await _pool.StoreResult(stopped);
    }

    /// <inheritdoc cref="ClusterHost.Stop(bool)"/>
    public Task Stop(bool withAll) => _host?.Stop(withAll) ?? Task.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        if (_host is null)
            return;
        Task left = _pool?.End().EndsWithin(Timeouts.LoopEnd, _host.Platform) ?? Task.CompletedTask;
        await _host.DisposeAsync();
        await left;
    }

    /// <summary>Takes up the run in a folder, and waits for a folder that cannot be read.</summary>
    private static async Task<PeerPool> Open(string path, HostOptions options, Fragments fragments, byte[] digest, CancellationToken stop)
    {
        if (File.Exists(path))
            throw InputException.At("folder", $"the file '{path}'", "a folder");
        IdentityPart model = IdentityParts.Contents("model", Convert.ToHexStringLower(digest), "names, shapes and frozen weights");
        PoolInputs inputs = new(new RunIdentity([model]), digest, "another folder starts a new job");
        PoolRun run = new(inputs, new(nodes: 1, needsEachNode: false)) { IsConfirmed = true };
        FolderKeeper keeper = new(options.Platform, options.Notice);
        PoolFolders folders = new(path, results: null, job: null, nodes: 0, options.Platform, options.Notice);
        while (!await keeper.Try(folders.Kept!, TakeUp).WaitAsync(stop))
            await Task.Delay(s_retry, options.Platform, stop);
        return new(folders, keeper, run, fragments, options.Platform) { CheckpointEvery = options.CheckpointEvery };

        void TakeUp() => folders.TakeUp(run, anew: folders.Compare(inputs) is not null, ends: true);
    }

    private async Task<Exception> AwaitFailure()
    {
        Task first = await Task.WhenAny(_host?.Ended ?? Background.Never, _pool?.Refused ?? Background.Never);
        return first.Exception?.InnerException ?? PeerStart.FailureOf(await _host!.Ended);
    }
}
