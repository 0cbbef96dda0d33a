using System.Collections.Immutable;
using System.Globalization;
using Akka.Cluster;
using Gossip.Core;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Process;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>A federated process's eye on the cluster: tells who is there, the oldest first.</summary>
internal sealed class FederatedWatch(ProcessHost host, ICluster cluster, Action<MemberList, IReadOnlyList<Member>> enter) : MembershipListener(host, cluster)
{
    private readonly ProcessHost _host = host;
    private string _told = "";

    /// <summary>Where the process of each client can be reached; null for clients without one.</summary>
    public static ImmutableArray<PeerAddress?> LanesOf(ProcessHost host, IReadOnlyList<Member> members)
    {
        PeerAddress?[] lanes = new PeerAddress?[host.AllNodes];
        foreach (Member member in members)
            if (host.RolesOf(member) is { } roles)
                foreach (int client in roles.Nodes) lanes[client] = MemberRoles.LaneOf(member);
        return [.. lanes];
    }

    protected override void Consider(Member?[] owners)
    {
        IEnumerable<Member?> reached = owners.Select(owner => _host.Register.Reaches(owner) ? owner : null);
        _host.TimeAway.Take([.. reached.Select(owner => owner is null ? 0 : _host.RolesOf(owner)!.Incarnation)]);
        Tell();
    }

    protected override void Part() => Tell();

    /// <summary>The server is held where most clients are, and nowhere else.</summary>
    protected override string? Lacks(Member?[] owners)
    {
        int there = owners.Count(_host.Register.Reaches);
        return 2 * there > owners.Length ? null : string.Create(CultureInfo.InvariantCulture, $"only {there} of {owners.Length} clients are present");
    }

    private void Tell()
    {
        Member?[] owners = Owners();
        Member[] members = [.. Cluster.State.Members
            .Where(m => m.Status is MemberStatus.Up or MemberStatus.Leaving or MemberStatus.Exiting && _host.RolesOf(m) is { Nodes.IsEmpty: false } roles && (m.Status != MemberStatus.Up || owners[roles.Nodes[0]] == m))
            .Order(MemberRoles.ByAge)];
        MemberList roll = new([.. members.Select(m => _host.RolesOf(m)! is var roles
            ? new MemberEntry(roles.Nodes[0], roles.Incarnation, roles.Nodes, _host.Register.Reaches(m), m.Status != MemberStatus.Up)
            : null!)]) { Excluded = _host.Orders.Excluded, Awaited = Await(owners) };
        string text = string.Join(';', roll.Members.Select(m => $"{m.Seat},{m.Incarnation},{m.IsReachable},{m.IsLeaving}").Append($"{roll.Excluded.Count}"));
        text += $";{string.Join(',', roll.Awaited)}";
        if (text == _told) return;
        _told = text;
        enter(roll, members);
        _host.Awaiting = roll.Awaited is [] ? null : $"paused: waiting for {WordList.Of([.. roll.Awaited.Select(NameOf)], 8)}";

        string NameOf(int client) => _host.Options.NameOf(client);
    }

    /// <summary>Times the absence of each client, and returns those for which the server waits.</summary>
    private int[] Await(Member?[] owners)
    {
        AbsencePolicy policy = _host.Options.Absence;
        int[] missing = [.. Enumerable.Range(0, owners.Length).Where(client => !_host.Register.Reaches(owners[client]))];
        foreach (int client in Enumerable.Range(0, owners.Length).Except(missing))
            _host.Register.See(client);
        foreach (int client in missing)
            _host.Register.Miss(client);
        return policy.AwaitsClients ? [.. missing.Where(client => _host.Register.SecondsLeft(client, policy.WaitForReturn) > 0)] : [];
    }
}
