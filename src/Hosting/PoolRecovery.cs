using Gossip.Core;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Membership;

namespace Gossip.Hosting;

/// <summary>The failures of its nodes that a member of a pool survives: too little memory, and inputs that are gone for a while.</summary>
internal sealed class PoolRecovery(RunningProcess process, PoolProcess pool)
{
    /// <summary>Counts the attempts to build nodes.</summary>
    private int _attempt;

    /// <summary>The last attempt after which all kept parts were freed.</summary>
    private int _clearedAfter;

    /// <summary>The last attempt that has failed although its inputs could be read afterwards.</summary>
    private int _failedToRead = -1;

    public static bool IsShortage(Exception? cause) =>
        cause is InputException { IsShortage: true } or RunFailedException { IsShortage: true }
        || (cause is not null && IsShortage(cause.InnerException));

    public void BeginAttempt() => _attempt++;

    /// <inheritdoc cref="INodeSource.Recover"/>
    public async Task<bool> From(Exception cause, DueNodes due, Incarnation? nodes)
    {
        bool isTooMany = due.Nodes.Length > 1 && IsShortage(cause);
        bool mayBeGone = process.Host is not null && pool.Run.IsConfirmed && (cause is InputException || SharedFolder.IsFault(cause));
        if (!isTooMany && !mayBeGone)
            return false;
        if (nodes is not null)
        {
            await pool.GiveBack(nodes);
            nodes.Release();
        }
        if (!isTooMany)
            return await AwaitInputs(cause);
        await MakeRoom(due, cause.Message);
        return true;
    }

    /// <summary>Takes fewer nodes. Kept rows may have counted twice, so the same nodes are first tried without them.</summary>
    private async Task MakeRoom(DueNodes due, string why)
    {
        PoolMembership membership = pool.Membership;
        bool hadKept = _attempt > _clearedAfter + 1;
        pool.Kept.Clear();
        _clearedAfter = _attempt;
        if (pool.Run.Result is not null)
            membership.Amend(claim => claim with { Most = due.Nodes.Length / 2 });
        if (pool.Run.Result is not null || hadKept)
            return;
        process.Notice($"pool: {due.Nodes.Length} nodes do not fit here, so this member takes fewer ({why})");
        membership.Amend(claim => claim with { Most = due.Nodes.Length - 1 });
        for (Task changed = membership.Changed; !IsTakenBack() && !pool.Interrupted.IsCompleted; changed = membership.Changed)
            await Task.WhenAny(changed, pool.Interrupted);

        bool IsTakenBack() => due.Assignment is { } own ? membership.Outdates(own) : membership.Offered.Length < due.Nodes.Length;
    }

    /// <summary>The member waits for inputs that are gone, and the others get its nodes. Returns false if they are not the cause.</summary>
    private async Task<bool> AwaitInputs(Exception cause)
    {
        if (await AreReadable())
        {
            // The folder may have come back since the failure, so that is tried once more.
            bool isRepeated = _failedToRead == _attempt - 1;
            _failedToRead = _attempt;
            return !isRepeated;
        }
        process.Notice($"warning: the inputs cannot be read ({cause.Message.TrimEnd('.')}); this member waits for them");
        WorkWatch.Watched waiting = pool.Membership.Work.Begin(PoolProcess.Loading);
        while (!process.IsStopped && !await AreReadable())
            await Task.WhenAny(process.Stopped, process.Delay(Timeouts.NodeHandover));
        waiting.Drop();
        return true;
    }

    private Task<bool> AreReadable() => process.Platform.OnOwnThread(pool.Run.Inputs.AreReadable);
}
