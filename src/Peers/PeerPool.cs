using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Hosting.Pools;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Runs.Running;

namespace Gossip.Peers;

/// <summary>
/// Lets the peers of one process be members of a pool. Through the folder of checkpoints they find the others, go on from the furthest
/// snapshot, and leave snapshots and the result. All that happens beside the training, which never waits for the folder.
/// </summary>
/// <param name="folders">The folders, whose run has been taken up.</param>
/// <param name="keeper">Works in them.</param>
/// <param name="run">What the process knows of the run.</param>
/// <param name="fragments">The parts of the model.</param>
/// <param name="platform">The machine.</param>
internal sealed class PeerPool(PoolFolders folders, FolderKeeper keeper, PoolRun run, Fragments fragments, Platform platform) : Ownership
{
    /// <summary>The names of a snapshot's parts. The counts of the job are its <see cref="PoolParts.Pulse"/>.</summary>
    private const string Model = "model",
        Optimizer = "optimizer";

    /// <summary>The seconds between two looks at the folder.</summary>
    private const double Look = 2;

    /// <summary>The longest time between two snapshots that the size of a model can cause, in seconds.</summary>
    private const double LongestInterval = 300;

    /// <summary>A snapshot has a weight and AdamW's two moments in float32.</summary>
    private const int BytesOfWeight = 12;

    private readonly TaskCompletionSource _refused = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private (PeerHost Host, IStoredLoop Loop)? _peer;
    private volatile bool _isOver;

    /// <summary>The least seconds between two snapshots.</summary>
    public required double CheckpointEvery { get; init; }

    /// <summary>The steps of all peers in a unit of the run's time.</summary>
    public double StepsInUnit { get; init; } = 1;

    /// <summary>Gives the measurements for a snapshot; null where the run has none.</summary>
    public Func<byte[]>? Measurements { get; init; }

    /// <summary>The counts behind the stored model; empty for none.</summary>
    public byte[] StoredCounts => run.State.Read(PoolParts.Pulse) ?? [];

    /// <summary>Faulted once the folder has proved to belong to other inputs. It never ends otherwise.</summary>
    public Task Refused => _refused.Task;

    public bool HasResult => run.Result is not null;

    public override bool PartsGoOn => true;

    public override bool TellsOfMembers => true;

    public override EntryStanding? Entry =>
        new(
            Phase: HasResult ? PoolPhase.Over
                : folders.HasTrained || HasStepped ? PoolPhase.Training
                : null,
            IsLoading: !HasStepped,
            OnlyJoins: folders.Kept is not null && !folders.HasTakenUp
        );

    private bool HasStepped => _peer?.Host.HasStepped == true;

    private double Interval =>
        Math.Max(CheckpointEvery, Math.Min(LongestInterval, BytesOfWeight * fragments.Length / PoolKeeping.BytesPerSecond));

    /// <summary>Gives the stored model and optimizer to a loop whose node does not run. Without a snapshot, it does nothing.</summary>
    public void Restore(IStoredLoop loop)
    {
        using BinaryReader? model = run.State.Open(Model);
        for (int k = 0; model is not null && k < fragments.Count; k++)
        {
            (long offset, int count) = fragments[k];
            model.BaseStream.ReadExactly(MemoryMarshal.AsBytes(loop.Mirror(offset, count)));
            // No node waits for this order, so it names no fragment.
            loop.Order(DriverOrder.Set, fragment: -1, offset, count);
        }
        if (run.State.ContentOf(Optimizer) is { Length: > 0 } state)
            loop.RestoreOptimizer(state);
    }

    /// <summary>Leaves the address of a host in the folder, and from then on the snapshots of its first loop.</summary>
    public void Begin(PeerHost host, IStoredLoop loop)
    {
        _peer = (host, loop);
        folders.Announce(host);
        foreach (Task work in (Task[])[KeepLooking(), KeepSaving(), EndWithResult()])
            _ = work.ContinueWith(Refuse, default, TaskContinuationOptions.OnlyOnFaulted, TaskScheduler.Default);

        void Refuse(Task failed) => _refused.TrySetException(failed.Exception!.InnerException!);

        // Peers that this one is cut off from may finish the job. Their counts then end the loops here.
        async Task EndWithResult()
        {
            await run.Finished;
            host.DoAll(node => node.Count(StoredCounts));
        }
    }

    /// <summary>Writes a snapshot, if the loop trains and its weights are finite.</summary>
    public async Task Save()
    {
        if (folders.Kept is null || _peer is not var (host, loop))
            return;
        ModelCopy? copy = host.Ask(node => node.CopyModel());
        if (copy is null || !await copy.Taken)
            return;
        Blob optimizer = await loop.SaveOptimizer();
        if (_isOver || HasResult)
            return;
        Keep(copy.ToBlob(), optimizer, copy.Counts, JobCounts.TotalOf(copy.Counts).Steps / StepsInUnit);
        await Follow(saves: true);
    }

    /// <summary>Looks for a result that other peers have stored. A peer that is too late for their mean gives them some time.</summary>
    public async Task LookForResult(Task stopped)
    {
        bool isTooLate = folders.Kept is not null && _peer!.Value.Host.Ask(node => node is { CameLate: true, Steps: 0 });
        double began = platform.Seconds();
        await Task.WhenAny(Follow(saves: false), stopped, Pause(Timeouts.LatePeer.TotalSeconds));
        while (isTooLate && !HasResult && !stopped.IsCompleted && platform.Seconds() < began + Timeouts.LatePeer.TotalSeconds)
            await Task.WhenAny(run.Finished, stopped, Pause(Look));
    }

    /// <summary>Ends the run with the final mean, which is in the mirror of the first loop. A result that is known already holds.</summary>
    /// <param name="result">The result.</param>
    /// <param name="mayGoOn">Whether a later stop may take the run up again. Else no other snapshot can replace its model.</param>
    /// <param name="buffers">The state of the loop beside its weights, for <see cref="Restore"/>; null for none.</param>
    public void Decide(byte[] result, bool mayGoOn, Blob? buffers = null)
    {
        if (HasResult)
            return;
        (PeerHost host, IStoredLoop loop) = _peer!.Value;
        byte[] counts = host.Ask(node => node.Counts!.ToBytes());
        Blob mean = Blob.Of(to =>
        {
            for (int k = 0; k < fragments.Count; k++)
                to.Write(MemoryMarshal.AsBytes(loop.Mirror(fragments[k].Offset, fragments[k].Count)));
        });
        Keep(mean, buffers ?? Blob.Of(_ => { }), counts, JobCounts.TotalOf(counts).Steps / StepsInUnit, isFinal: !mayGoOn);
        run.Decide(new(0, new(0, [new(Decision.Result, [], result)], Confirmed: 1), IsOver: true));
    }

    /// <summary>Stores the result in the folder of checkpoints, and tries until that works or the process is stopped.</summary>
    public async Task StoreResult(Task stopped)
    {
        while (!stopped.IsCompleted && Follow(saves: true) is var attempt && await Task.WhenAny(attempt, stopped) == attempt)
        {
            if (await attempt)
                return;
            await Task.WhenAny(stopped, Pause(Look));
        }
    }

    /// <summary>Takes out of the folder what only a living member needs.</summary>
    public async Task End()
    {
        _isOver = true;
        if (folders.Kept is { } kept)
            await Task.WhenAny(keeper.Try(kept, () => folders.Leave(run)));
    }

    private void Keep(Blob model, Blob optimizer, byte[] counts, double time, bool isFinal = false)
    {
        double progress = isFinal ? double.PositiveInfinity : time;
        byte[]? measurements = Measurements?.Invoke();
        run.State.Put(new(Model, progress, new(model)) { IsModel = true });
        run.State.Put(new(Optimizer, progress, new(optimizer)));
        run.State.Keep(PoolParts.Pulse, time, () => counts);
        if (measurements is not null)
            run.State.Keep(PoolParts.Progress, time, () => measurements);
    }

    private Task Pause(double seconds) => Task.Delay(TimeSpan.FromSeconds(seconds), platform);

    private async Task<bool> Follow(bool saves)
    {
        if (folders.Kept is not { } kept)
            return true;
        bool hasWorked = await keeper.Try(kept, [.. folders.StepsInCheckpoints(run, ends: true, saves, found => Addresses = found)]);
        keeper.Trust(kept);
        return hasWorked;
    }

    private async Task KeepLooking()
    {
        while (!_isOver)
        {
            await Follow(saves: false);
            await CatchUp();
            await Pause(Look);
        }
    }

    /// <summary>A peer that was frozen or cut off may outlive those that have trained on.</summary>
    private async Task CatchUp()
    {
        PeerHost host = _peer!.Value.Host;
        if (HasResult || folders.FurthestOfOthers is not { } furthest || !host.Ask(node => node.Needs(furthest.Time * StepsInUnit)))
            return;
        if (await keeper.Try(folders.Kept!, () => folders.Recall(run)) && run.State.ContentOf(Model) is { } model)
            host.Do(node => node.Restore(model, StoredCounts));
    }

    /// <summary>One writer in a folder is enough: the oldest peer, or any other whose folder gets no snapshots from elsewhere.</summary>
    private async Task KeepSaving()
    {
        const int Missed = 3;
        SnapshotFiles.Name? seen = null;
        for (int quiet = 0; !_isOver && !HasResult; quiet++)
        {
            await Pause(Interval);
            if (folders.FurthestOfOthers is { } furthest && furthest != seen)
                (seen, quiet) = (furthest, 0);
            if (!_isOver && (quiet >= Missed || _peer!.Value.Host.Ask(node => node.IsOldest)))
                await Save();
        }
    }
}
