using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Hosting;

/// <summary>
/// A process with fixed nodes leaves the cluster with them. When another number of replicas gives it other nodes, it joins again at the
/// same address.
/// </summary>
internal sealed class FixedDeparture(RunningProcess process) : IDeparture
{
    public async Task<ProcessEnd?> GiveUp(Incarnation nodes)
    {
        if (!nodes.HasStarted)
            return await LeaveLobby(nodes);
        ClusterHost host = process.Host!;
        HostExit? failure = process.TellFailure();
        NodeAssignment? next = process.Exit?.Next;
        process.Health.Wait(next is null ? "it is leaving" : "it is switching to other nodes");
        await nodes.Role.Stop().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        // A parent fetches the final state of the nodes, and then ends the process.
        if (nodes.Ended.IsCompletedSuccessfully && process.Plan.Options.WithParent)
            await process.Stopped;
        else if (nodes.Ended.IsCompleted)
            await process.Within(Timeouts.LastTotal, process.Stopped);
        bool withAll = process.Observer.Parent.IsCompletedSuccessfully || nodes.Ended.IsCompletedSuccessfully;
        long numbers = (long)nodes.Setup!.OwnNodes.Count * nodes.Setup.Dimension;
        TimeSpan saving = ClusterClient.TimeFor(numbers) + (nodes.Transfer?.Patience ?? TimeSpan.Zero);
        if (next is null)
            await process.Within(Timeouts.HostEnd + saving, host.Stop(withAll));
        else
            await process.Within(Timeouts.HostMove + saving, host.DisposeAsync().AsTask());
        await nodes.Failure;
        await nodes.Role.Finish();

        if (next is not null && !process.IsStopped)
        {
            process.Options = process.Options with { Layout = next, Known = host.Known, Port = host.Address.Port };
            return null;
        }
        if (failure is null && nodes.Member?.Request.Ends != true)
            process.Observer.Tell("left");
        return new(failure, nodes.Member?.Work);
    }

    /// <summary>Also frees the port and the threads. A builder that is still at work may be opening the lobby.</summary>
    public async Task Free(Incarnation nodes)
    {
        await nodes.Cancel();
        if (process.Observer.EndsProcess)
            nodes.Release();
        else
            await process.Within(Timeouts.HostEnd, FreeAll());
        nodes.Dispose();

        async Task FreeAll()
        {
            await (process.Host?.DisposeAsync() ?? default);
            await Task.WhenAny(nodes.Built);
            await (process.Host?.DisposeAsync() ?? default);
            nodes.Release();
        }
    }

    private async Task<ProcessEnd> LeaveLobby(Incarnation nodes)
    {
        await process.Within(Timeouts.HostEnd, process.Host?.Stop() ?? Task.CompletedTask);
        if (process.IsStopped)
            return new();
        await nodes.Failure;
        return nodes.Verdict.StartsAgain ? new() { Verdict = nodes.Verdict } : new(process.TellFailure());
    }
}
