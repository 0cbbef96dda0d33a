using Gossip.Core;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Membership;

namespace Gossip.Hosting;

/// <summary>A member of a pool gives its nodes back and stays. It leaves at a failure or a stop, or when all have the result.</summary>
internal sealed class PoolDeparture(RunningProcess process, PoolProcess pool, PoolResult result) : IDeparture
{
    private readonly PoolMembership _membership = pool.Membership;

    public async Task<ProcessEnd?> GiveUp(Incarnation nodes)
    {
        if (nodes.HasStarted)
            process.Health.StandBy("it is giving its nodes up");
        await nodes.Failure;
        if (!pool.HostsNodes)
            return await EndLoading(nodes);
        if (pool.Run.Result is null && (process.IsStopped || process.Exit is { IsRedealt: false }))
            return await LeaveWith(nodes);
        await pool.GiveBack(nodes);
        return pool.Run.Result is not null && nodes.Member!.Work is not null ? await result.Write(nodes.Member) : null;
    }

    public async Task Free(Incarnation nodes)
    {
        await nodes.Cancel();
        nodes.Dispose();
        if (pool.HostsNodes)
            await LeaveCluster(withAll: false);
        nodes.Release();
    }

    public async Task Leave(ProcessEnd? end)
    {
        if (end?.Work?.Agreed is not null && process.Host is not null)
            await OfferResult();
        Task patience = process.Delay(Timeouts.PoolHostEnd);
        await LeaveCluster(withAll: _membership.Deal.IsOver);
        // Only a signal is in a hurry.
        Task enough = Task.WhenAny(process.Stopped, process.Delay(Timeouts.ResultOffer));
        await Task.WhenAny(pool.Keeping.End(), Task.WhenAll(patience, enough));
        pool.Kept.Clear();
    }

    /// <summary>Ends nodes that were built without any other member, by the set-up that it knows.</summary>
    private async Task<ProcessEnd?> EndLoading(Incarnation nodes)
    {
        await pool.GiveBack(nodes);
        if (nodes.Setup is not null)
            _membership.Amend(claim => claim with { Loaded = [.. nodes.Options.Nodes] });
        else if (nodes.WasOver)
            return new() { Verdict = nodes.Verdict };
        else
            await Task.WhenAny(pool.Interrupted, process.Delay(Timeouts.NodeHandover));
        return null;
    }

    /// <summary>The last member with nodes gives its model to some spares, before they hear that it leaves.</summary>
    private async Task<ProcessEnd> LeaveWith(Incarnation nodes)
    {
        if (
            !process.IsStopped
            && nodes.Options.Nodes.Count > 1
            && process.Exit is { Cause: { } cause } exit
            && PoolRecovery.IsShortage(cause)
        )
            throw new RunFailedException(exit.Line, cause);
        await nodes.Cancel();
        nodes.Member!.Dispose();
        HostExit? failure = process.TellFailure();
        if (failure is null && _membership.LanesOf(_membership.Holds) is [] && _membership.LanesOf(_ => true) is [_, ..] spares)
        {
            await pool.Swap();
            await Task.WhenAny(Task.WhenAll(spares.Take(2).Select(pool.Keeping.Exchange.Push)), process.Delay(Timeouts.NodeHandover));
            await LeaveCluster(withAll: false);
        }
        return new(failure, nodes.Member.Work);
    }

    /// <summary>Stays until all members have the result.</summary>
    private async Task OfferResult()
    {
        Task enough = Task.WhenAny(process.Stopped, process.Host!.Ended, process.Delay(Timeouts.ResultOffer));
        for (Task changed = _membership.Changed; !HaveAll() && !enough.IsCompleted; changed = _membership.Changed)
            await Task.WhenAny(changed, enough);
        await process.Delay(PoolProcess.Moment);

        bool HaveAll() => _membership.Deal is { IsOver: true, IsStored: true };
    }

    private async Task LeaveCluster(bool withAll)
    {
        if (process.Host is not { } host)
            return;
        process.Health.Wait("it is leaving");
        await process.Within(Timeouts.PoolHostEnd, host.Stop(withAll));
        if (!process.Observer.EndsProcess)
            await process.Within(Timeouts.PoolHostEnd, host.DisposeAsync().AsTask());
    }
}
