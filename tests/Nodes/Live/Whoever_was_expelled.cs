using System.Reflection;
using Akka.Remote;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.OnGraph;
using Membership = Akka.Cluster.Cluster;

namespace Gossip.Nodes.Tests;

/// <summary>Akka's members never again talk to an actor system that they have expelled: it is in quarantine, and is not told so.</summary>
[Collection("cluster")]
public class Whoever_was_expelled
{
    private static readonly int[] All = [0, 1, 2];

    [LongFact]
    public async Task Before_it_heard_that_it_was_admitted_comes_back()
    {
        await using Hosts hosts = await Three();
        LiveHost first = hosts.Running["p0"];
        LiveHost[] others = [hosts.Running["p1"], hosts.Running["p2"]];
        Akka.Cluster.UniqueAddress former = Of(first).SelfUniqueAddress;
        await hosts.Crash("p0");
        LiveHost again = await hosts.Start("p0", [0], [others[0].Address], o => o with { Port = first.Address.Port, Known = [.. first.Known] });
        // its first request removes the former life, and the second comes three seconds later
        await Inbox.Until(() => !others.Any(other => Of(other).State.Members.Any(m => m.UniqueAddress == former)), "the removal");
        // An address has one quarantine, and the former life's comes first. These actors ask for it, and answer in the order of their mail.
        foreach (LiveHost other in others)
            foreach (string actor in (string[])["/system/cluster/core/publisher", "/system/remote-watcher"])
                await Of(other).System.ActorSelection(actor).ResolveOne(Effort.Patience(10), TestContext.Current.CancellationToken);
        foreach (LiveHost other in others) Shun(other, again);
        await hosts.Reach(1e-9, All, seconds: 12);
    }

    [LongFact]
    public async Task By_those_whom_it_expelled_comes_back()
    {
        await using Hosts hosts = await Three();
        LiveHost one = hosts.Running["p0"];
        (LiveHost By, LiveHost Whom)[] pairs = [.. hosts.Running.Values.Where(other => other != one).SelectMany(other => new[] { (one, other), (other, one) })];
        foreach ((LiveHost by, LiveHost whom) in pairs) Shun(by, whom);
        foreach ((LiveHost by, LiveHost whom) in pairs) Of(by).Down(Of(whom).SelfAddress);
        await hosts.Tell("p0: other processes listen but do not answer");
        await hosts.Reach(1e-9, All, seconds: 12);
        hosts.Notices.Where(line => line.EndsWith("rejoining", StringComparison.Ordinal)).ShouldAllBe(line => line.Contains("p0: ", StringComparison.Ordinal));
    }

    /// <summary>As a restarted pod whose names are found late: it has expelled nobody, and the others do not hear it.</summary>
    [LongFact]
    public async Task Without_having_been_a_member_leaves_its_own_cluster_for_the_larger_one()
    {
        await using Hosts hosts = new("ring:3");
        LiveHost[] others = [await hosts.Start("p1", [1]), await hosts.Start("p2", [2])];
        LiveHost alone = await hosts.Start("p0", [0], []);
        await hosts.Tell("p0: waiting for nodes");
        await hosts.Tell("p2: waiting for node 0");
        foreach (LiveHost other in others) Shun(other, alone);
        foreach (LiveHost other in others) ((ICandidate)alone).Remember(Of(other).SelfAddress);
        await hosts.Tell("p0: other processes listen but do not answer");
        await hosts.Reach(1e-9, All, seconds: 12);
    }

    private static async Task<Hosts> Three()
    {
        Hosts hosts = new("ring:3");
        foreach (int node in All) await hosts.Start($"p{node}", [node]);
        await hosts.Reach(1e-2, All);
        return hosts;
    }

    private static void Shun(LiveHost by, LiveHost whom) =>
        ((IRemoteActorRefProvider)Of(by).System.Provider).Quarantine(Of(whom).SelfAddress, Of(whom).SelfUniqueAddress.Uid);

    private static Membership Of(LiveHost host) =>
        Membership.Get(((AkkaCluster)typeof(ClusterHost).GetField("_cluster", BindingFlags.Instance | BindingFlags.NonPublic)!.GetValue(host)!).System);
}
