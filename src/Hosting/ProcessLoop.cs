using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Running;

namespace Gossip.Hosting;

/// <summary>How a process has ended.</summary>
/// <param name="Failure">Why it could not go on; null where it has finished, or was stopped.</param>
/// <param name="Work">Its part in a run, with the result if there is one.</param>
internal sealed record ProcessEnd(HostExit? Failure = null, IProcessWork? Work = null)
{
    /// <summary>The code of a failure that is the user's mistake.</summary>
    public const int BadInput = 2;

    /// <summary>Whether it starts again, in the place of the run that it has found or beyond its result.</summary>
    public Verdict Verdict { get; init; } = Verdict.Keep;

    /// <summary>The end of the whole run, if the process has written its result; else null.</summary>
    public RunEnd? OfRun =>
        Work switch
        {
            { Summary: { } summary } => Endings.ForPages(summary, Work.Setup.Experiment.Stop, Work.Lack),
            MemberWork { WithParent: true, Agreed: { } result } => Endings.ForPages(Work.Setup.OutcomeOf(result), Work.Setup, Work.Lack),
            _ => null,
        };
}

/// <summary>
/// Leads a process of a cluster from its start to its end. The process waits for nodes, builds them, trains them and gives them up,
/// until one of these steps ends it. All that differs between its uses stands behind the three contracts.
/// </summary>
internal sealed class ProcessLoop(RunningProcess process, INodeSource source, IStoredResult stored, IDeparture departure)
{
    /// <summary>Runs a process to its end.</summary>
    /// <param name="process">The process.</param>
    /// <param name="open">Carries a verdict out in its folders, and makes the loop for the run that is then there.</param>
    public static async Task<ProcessEnd> Run(RunningProcess process, Func<Verdict, Task<ProcessLoop>> open)
    {
        ProcessEnd end = new();
        do
        {
            Task<ProcessLoop> opened = open(end.Verdict);
            await Task.WhenAny(opened, process.Stopped);
            end = process.IsStopped ? new() : await (await opened).Run();
        } while (end.Verdict.StartsAgain && !process.IsStopped);
        return end;
    }

    private async Task<ProcessEnd> Run()
    {
        ProcessEnd? end = null;
        try
        {
            while (end is null && await source.AwaitNodes())
                end = await Turn();
            return end ?? new(process.IsStopped ? null : process.TellFailure());
        }
        finally
        {
            await departure.Leave(end);
        }
    }

    /// <summary>Takes the nodes that are due, and frees them again. Returns the end of the process; null if it goes on.</summary>
    private async Task<ProcessEnd?> Turn()
    {
        Incarnation? nodes = null;
        try
        {
            nodes = source.Take();
            ProcessEnd? end = await Live(nodes);
            TellVisitors(end);
            return end;
        }
        catch (Exception cause)
        {
            if (!await source.Recover(cause, nodes))
                throw;
            return null;
        }
        finally
        {
            if (nodes is not null)
                await departure.Free(nodes);
        }
    }

    /// <summary>Without a result, only an order to stop ends the whole run.</summary>
    private void TellVisitors(ProcessEnd? end)
    {
        if (end is null || process.Host is not { } host)
            return;
        RunEnd? stop = host is ProcessHost { Orders.IsStopping: true } ? new(RunEnd.Stopped, "stopped on request") : null;
        (end.OfRun ?? stop)?.TellVisitors(host.Wire);
    }

    private async Task<ProcessEnd?> Live(Incarnation nodes)
    {
        await source.Claim(nodes);
        await nodes.Build(nodes.WasOver ? process.Stopped : source.Interrupted);
        if (nodes is { Setup: not null, WasOver: true, IsTrial: false })
            nodes.Verdict = await stored.Confirm(nodes);
        if (nodes.Setup is null || nodes.IsTrial || nodes.Verdict.StartsAgain || process.IsStopped)
            return await departure.GiveUp(nodes);
        process.Introduce(nodes);
        if (nodes is { WasOver: true, HasJoined: false })
            return await stored.Write(nodes.Member!);

        await source.FetchCheckpoints(nodes);
        ClusterHost host = await nodes.Start();
        await using IAsyncDisposable? watching = process.Observer.Watch(nodes.Setup, nodes.Options, host);
        await Task.WhenAny(host.Ended, source.Interrupted, nodes.Ended, nodes.Role.Ended);
        return await departure.GiveUp(nodes);
    }
}

/// <summary>Where the nodes of a process come from.</summary>
internal interface INodeSource
{
    /// <summary>Done when the process cannot go on with its present nodes.</summary>
    Task Interrupted { get; }

    /// <summary>Waits until some nodes are due. Returns false if the process ends first.</summary>
    Task<bool> AwaitNodes();

    /// <summary>The nodes that are due, with the history that they continue.</summary>
    Incarnation Take();

    /// <summary>Shows the other members that the process has these nodes, where joining does not.</summary>
    Task Claim(Incarnation nodes) => Task.CompletedTask;

    /// <summary>Takes the latest state of built nodes from the processes that had them before.</summary>
    Task FetchCheckpoints(Incarnation nodes);

    /// <summary>Whether the process goes on after a failure of its nodes, which are null if they could not even be taken.</summary>
    Task<bool> Recover(Exception cause, Incarnation? nodes) => Task.FromResult(false);
}

/// <summary>What a process does with a result that it has not trained with its present nodes.</summary>
internal interface IStoredResult
{
    /// <summary>Decides whether the result still holds, and tells the user if it does.</summary>
    Task<Verdict> Confirm(Incarnation nodes);

    /// <summary>Writes the result with the help of a member's nodes.</summary>
    Task<ProcessEnd> Write(Member member);
}

/// <summary>How a process gives its nodes up, and how it leaves the cluster.</summary>
internal interface IDeparture
{
    /// <summary>Saves nodes whose work is over, and throws their failure. Returns the end of the process; null if it goes on.</summary>
    Task<ProcessEnd?> GiveUp(Incarnation nodes);

    /// <summary>Frees all that the nodes hold, however they have ended.</summary>
    Task Free(Incarnation nodes);

    /// <summary>Ends what has outlasted all nodes. The end is null after a failure, and where the process has had no nodes left.</summary>
    Task Leave(ProcessEnd? end) => Task.CompletedTask;
}
