using Gossip.Experiments.Running;
using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Runs.Running;
using Gossip.Wire;

namespace Gossip.Hosting.Pools;

/// <summary>
/// Keeps the run of a pool's member safe beside the training: in its folders for a cold start, and from the other members while it has
/// no model of its own. Nothing here holds the training up.
/// </summary>
/// <param name="folders">The member's folders.</param>
/// <param name="keeper">Works in them.</param>
/// <param name="run">What the member knows.</param>
/// <param name="membership">Its place in the pool.</param>
/// <param name="options">The options of its hosts.</param>
internal sealed class PoolKeeping(PoolFolders folders, FolderKeeper keeper, PoolRun run, PoolMembership membership, HostOptions options)
{
    /// <summary>Snapshots are written and fetched no faster than this, so that large ones leave room for the training.</summary>
    public const double BytesPerSecond = 1e7;

    /// <summary>The seconds between two looks at a folder, and between two attempts to store the result.</summary>
    private const double Look = 5,
        Retry = 2;

    /// <summary>The seconds in which all nodes of a process have saved, once the first has.</summary>
    private const double Round = 0.1;

    private readonly TaskCompletionSource _refused = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _isOver;

    /// <summary>Whether the process wants a result.</summary>
    public required bool Ends { get; init; }

    public PoolExchange Exchange { get; } = new(run, membership, options);

    /// <summary>Faulted once a folder has proved to belong to other inputs. It never ends otherwise.</summary>
    public Task Refused => _refused.Task;

    private Platform Clock => options.Platform;

    /// <summary>Claims the folders, leaves the address of a host there, and keeps the run from then on.</summary>
    public void Begin(ClusterHost host)
    {
        folders.Announce(host);
        TellMembership();
        foreach (Task loop in (Task[])[KeepCheckpoints(), KeepResults(), KeepUp()])
            _ = loop.ContinueWith(Refuse, default, TaskContinuationOptions.OnlyOnFaulted, TaskScheduler.Default);

        void Refuse(Task failed) => _refused.TrySetException(failed.Exception!.InnerException!);
    }

    /// <summary>Takes what the folder has of nodes whose member is lost.</summary>
    public Task Recall() => folders.Kept is { } kept ? keeper.Try(kept, () => folders.Recall(run)) : Task.CompletedTask;

    /// <summary>Stores the result, however long that takes. Returns its summary; null without a folder, and after a stop.</summary>
    /// <param name="setup">Some nodes of the run.</param>
    /// <param name="stopped">Ends the attempts.</param>
    public async Task<Summary?> Publish(Setup setup, Task stopped)
    {
        // A later machine must find the result before it finds the files, or it would train on.
        await Task.WhenAny(FollowCheckpoints(saves: true), stopped, Pause(Timeouts.TurnToStore.TotalSeconds));
        if (folders.Output is not { } output)
            return null;
        double began = Clock.Seconds();
        while (
            !membership.Deal.IsStored
            && !stopped.IsCompleted
            && Clock.Seconds() < began + Timeouts.TurnToStore.TotalSeconds * membership.OlderFinishers
        )
            await Task.WhenAny(stopped, Pause(Round));
        setup.PoolFacts = [.. PoolWords.Facts(membership.Deal)];
        setup.Moves = [.. membership.Deal.Changes.Select(PoolWords.Move)];
        Summary? summary = null;
        while (true)
        {
            Task<bool> attempt = keeper.Try(output.Folder, () => summary = folders.Publish(run, setup));
            if (await Task.WhenAny(attempt, stopped) != attempt)
                await Task.WhenAny(attempt, Pause(Look));
            if (attempt.IsCompleted && await attempt)
                return summary;
            if (await Task.WhenAny(stopped, Pause(Retry)) == stopped)
                return null;
        }
    }

    /// <summary>Writes the last snapshot, and takes out of the folders what only a living member needs.</summary>
    public async Task End()
    {
        _isOver = true;
        bool isOfRun = !Refused.IsFaulted && run.IsConfirmed;
        await Task.WhenAll(LeaveCheckpoints(), LeaveResults()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        async Task LeaveCheckpoints()
        {
            await Task.WhenAny(isOfRun ? FollowCheckpoints(saves: true) : Task.CompletedTask);
            if (folders.Kept is { } kept)
                await keeper.Try(kept, () => folders.Leave(run));
        }

        async Task LeaveResults()
        {
            await Task.WhenAny(isOfRun && run.Result is null ? FollowResults(isLast: true) : Task.CompletedTask);
            if (folders.Output is { } output)
                await keeper.Try(output.Folder, () => folders.LeaveResults(run));
        }
    }

    private void TellMembership()
    {
        membership.HasTrained |= folders.HasTrained;
        membership.HasSeenFolder = folders.Kept is null || folders.HasTakenUp;
    }

    private Task Pause(double seconds) => Task.Delay(TimeSpan.FromSeconds(Math.Max(0, seconds)), Clock);

    private async Task KeepCheckpoints()
    {
        await FollowCheckpoints(saves: false);
        Task advanced = run.State.Advanced;
        for (double due = 0; folders.Kept is not null && !_isOver; )
        {
            // A snapshot follows a round of checkpoints at once, and is not a whole interval behind it.
            Task look = Pause(Look);
            await Task.WhenAny(look, Pause(due - Clock.Seconds()));
            await Task.WhenAny(look, advanced);
            await Pause(Round);
            (double began, long before) = (Clock.Seconds(), folders.BytesSaved);
            if (began >= due)
                advanced = run.State.Advanced;
            if (!_isOver)
                await FollowCheckpoints(saves: began >= due);
            if (folders.BytesSaved > before)
                due = began + Math.Max(0.75 * options.CheckpointEvery, (folders.BytesSaved - before) / BytesPerSecond);
        }
    }

    private async Task KeepResults()
    {
        while (folders.Output is { } output && !_isOver)
        {
            Task begun = output.Begun.IsCompleted ? Background.Never : output.Begun;
            await FollowResults(isLast: false);
            await Task.WhenAny(begun, Pause(Look));
        }
    }

    /// <summary>
    /// A spare has no model of its own, and neither has a member without a copy of the server. They ask the others in turn.
    /// </summary>
    private async Task KeepUp()
    {
        const double Rarely = 5;
        for (int turn = 0; !_isOver && run.Result is null; turn++)
        {
            Task advanced = run.State.Advanced;
            await Pause(options.CheckpointEvery * (membership.Assignment.Nodes.IsEmpty ? 1 : Rarely));
            if (!advanced.IsCompleted && !_isOver && membership.LanesOf(membership.Holds) is [_, ..] holders)
                await Pause(await Exchange.Pull(holders[turn % holders.Length]) / BytesPerSecond);
        }
    }

    private async Task FollowCheckpoints(bool saves)
    {
        if (folders.Kept is not { } kept)
            return;
        await keeper.Try(kept, [.. folders.StepsInCheckpoints(run, Ends, saves, found: addresses => membership.Addresses = addresses)]);
        keeper.Trust(kept);
        TellMembership();
    }

    private async Task FollowResults(bool isLast)
    {
        if (folders.Output is not { } output)
            return;
        await keeper.Try(output.Folder, () => folders.FollowResults(run, isLast, membership.IsPaused()));
        keeper.Trust(output.Folder);
    }
}
