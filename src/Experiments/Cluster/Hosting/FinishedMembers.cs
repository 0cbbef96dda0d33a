using Gossip.Core;
using Gossip.Experiments.Cluster.Members;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Nodes.Cluster.Wire;
using Gossip.Nodes.Live;

namespace Gossip.Experiments.Cluster.Hosting;

/// <summary>
/// A member cannot see the data and the code of the others. So before it hands out a stored result, it looks for them: those whose
/// inputs are the same meet in a lobby of their own, and one whose inputs have changed is found training.
/// </summary>
internal static class FinishedMembers
{
    /// <summary>How long the last total is given to reach the other members.</summary>
    private static readonly TimeSpan s_linger = TimeSpan.FromSeconds(1.5);

    /// <summary>True if all members have the same result, false if one has another or trains anew, and null if some have not answered.</summary>
    /// <param name="options">The member, with its nodes.</param>
    /// <param name="member">The member as a member, with its stored result.</param>
    /// <param name="listening">Hears where the member listens.</param>
    /// <param name="patience">Ends the waiting.</param>
    public static async Task<bool?> Confirm(HostOptions options, Member member, Action<ClusterHost> listening, Task patience)
    {
        int nodes = member.Work!.Setup.Nodes;
        byte[] digest = SharedDigest.OfFinished(IdentityParts.Text(member.Experiment, KeyScope.Shared));
        HostOptions own = options.For(nodes, options.Nodes.Count, 0) with { Member = new() };
        await using LobbyHost host = await LobbyHost.Start(own, nodes, digest);
        listening(host);
        using SumLane lane = new(host, attempt: 0);
        Task<bool> all = lane.Run(() => CompareWithAll(lane.Sums, nodes, member.HashOfResult));
        await Task.WhenAny(all, host.Ended, patience);
        bool? isConfirmed =
            all.IsCompletedSuccessfully ? await all
            : host.Ended is { IsCompletedSuccessfully: true, Result.Code: 0 } ? false
            : null;
        if (all.IsCompleted)
            await Task.Delay(s_linger, options.Platform);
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
