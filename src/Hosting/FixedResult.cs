using Gossip.Core;
using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Runs.Running;
using Gossip.Wire;

namespace Gossip.Hosting;

/// <summary>
/// A member cannot see the data and the code of the others. So before it hands out a stored result, it looks for them: those whose
/// inputs are the same meet in a lobby of their own, and one whose inputs have changed is found training.
/// </summary>
internal sealed class FixedResult(RunningProcess process) : IStoredResult
{
    private const string Stored = "this is a stored result: the run has finished before";

    public async Task<Verdict> Confirm(Incarnation nodes)
    {
        Member member = nodes.Member!;
        if (process.Plan.Invitation is not null)
            return Keep(member, $"{Stored}; a new invitation, or another --out at all sites, starts a new one");
        (MemberHistory history, int all) = (member.History!, member.Work!.Setup.Nodes);
        bool? isSame = history.SeesAll(all) ? true : null;
        if (history.MustAskOthers(all))
        {
            process.Observer.Progress("asking the other members whether their inputs are the same");
            AbsencePolicy policy = process.Options.Absence;
            // A scheduler starts all processes of its job, but they may come far apart.
            bool isScheduled = process.Plan.Options.Job is not null;
            double seconds = isScheduled || history.Reopens ? policy.WaitToStart : policy.WaitToCompare;
            isSame = await AskOthers(member, nodes.Setup!.OwnNodes, TimeSpan.FromSeconds(Math.Min(seconds, 86_400)));
            if (isSame == false)
                return history.Abandon("another member has other inputs, or has not finished");
            if (isSame is null && isScheduled && !process.IsStopped)
                throw new RunFailedException("not all processes have come to confirm the stored result; start all of them again");
        }
        if (history.Reopens || process.IsStopped)
            return new(Reopens: history.Reopens);
        const string Doubt = "but not all inputs could be compared; if those of another member have changed, start all members together";
        return Keep(member, $"{Stored}, {(isSame == true ? "with the same settings, data and code" : Doubt)}");
    }

    public async Task<ProcessEnd> Write(Member member)
    {
        await member.WriteAgain();
        return new(Work: member.Work);
    }

    private Verdict Keep(Member member, string note)
    {
        member.Work!.Stored = note;
        process.Observer.Tell($"note: {note}");
        return Verdict.Keep;
    }

    /// <summary>True if all members have the same result, false if one has another or trains anew, and null if some are silent.</summary>
    private async Task<bool?> AskOthers(Member member, IReadOnlyList<int> own, TimeSpan patience)
    {
        int nodes = member.Work!.Setup.Nodes;
        Task enough = Task.Delay(patience, process.Platform, process.Stop);
        byte[] digest = SharedDigest.OfFinished(IdentityParts.Text(member.Experiment, KeyScope.Shared));
        HostOptions options = process.Options.For(nodes, own.Count, 0) with { Nodes = own, Member = new() };
        await using LobbyHost host = await LobbyHost.Start(options, nodes, digest);
        // A run that starts again listens where the process has said.
        process.Options = process.Options with { Port = options.OutboundOnly ? 0 : host.Address.Port };
        process.Announce(host);
        using SumLane lane = new(host, attempt: 0);
        Task<bool> all = lane.Run(() => CompareWithAll(lane.Sums, nodes, member.HashOfResult));
        await Task.WhenAny(all, host.Ended, enough, process.Stopped);
        bool? isConfirmed =
            all.IsCompletedSuccessfully ? await all
            : host.Ended is { IsCompletedSuccessfully: true, Result.Code: 0 } ? false
            : null;
        if (all.IsCompleted)
            await process.Delay(Timeouts.LastTotal);
        await host.Stop(withAll: all.IsCompleted);
        return isConfirmed;
    }

    private static async Task<bool> CompareWithAll(MemberSums sums, int nodes, string result)
    {
        while (true)
        {
            SumRound round = sums.Round;
            bool isComplete = round.Members.SelectMany(member => member.Nodes).Distinct().Count() >= nodes;
            try
            {
                if (isComplete)
                    return (await round.Union(result)).All(other => other == result);
                await Background.Never.WaitAsync(round.Over);
            }
            catch (OperationCanceledException) when (round.Over.IsCancellationRequested) { }
        }
    }
}
