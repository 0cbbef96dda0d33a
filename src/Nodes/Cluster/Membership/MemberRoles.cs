using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Akka.Actor;
using Akka.Cluster;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>
/// What a member of the cluster says of itself, in the roles that Akka.Cluster spreads with the membership: the nodes it
/// owns, their incarnation, and its name.
/// </summary>
internal sealed record MemberRoles(ImmutableArray<int> Nodes, uint Incarnation)
{
    private const string InSums = "sums", Relays = "relay", OfPool = "pool";

    /// <summary>The layout that its nodes follow from; null where they were given.</summary>
    public NodeAssignment? Layout { get; init; }

    /// <summary>The name of a process that takes part in sums; null for other processes.</summary>
    public string? Name => IsInSums ? Process : null;

    public bool IsInSums { get; init; }

    /// <summary>The name of the process, which its certificate may have to bear.</summary>
    public string Process { get; init; } = "";

    /// <summary>Whether it has no data, and is there only to relay.</summary>
    public bool OnlyRelays { get; init; }

    /// <summary>Whether its nodes follow from the deal of a pool.</summary>
    public bool IsDealt { get; init; }

    /// <summary>The oldest member first.</summary>
    public static Comparer<Member> ByAge => Cluster.Churn.AbsenceRegister.ByAge;

    /// <summary>As roles.</summary>
    public IEnumerable<string> ToRoles() =>
    [
        string.Create(CultureInfo.InvariantCulture, $"incarnation={Incarnation}"),
        $"name={Convert.ToHexString(Encoding.UTF8.GetBytes(Process))}",
        .. IsInSums ? (string[])[InSums] : [],
        .. OnlyRelays ? (string[])[Relays] : [],
        .. IsDealt ? (string[])[OfPool] : [],
        .. Layout is null ? (string[])[] :
        [
            string.Create(CultureInfo.InvariantCulture, $"replica={Layout.Replica}"),
            string.Create(CultureInfo.InvariantCulture, $"replicas={Layout.Replicas}"),
            string.Create(CultureInfo.InvariantCulture, $"since={Layout.Since}"),
        ],
        .. Nodes.Select(node => string.Create(CultureInfo.InvariantCulture, $"node={node}")),
    ];

    /// <summary>A member's; null where it is none of ours.</summary>
    public static MemberRoles? Of(Member member) => s_parsed.GetValue(member, Parse);

    /// <summary>Every member is looked at several times a second.</summary>
    private static readonly System.Runtime.CompilerServices.ConditionalWeakTable<Member, MemberRoles?> s_parsed = [];

    private static MemberRoles? Parse(Member member)
    {
        uint? incarnation = null, since = null;
        int? replica = null, replicas = null;
        string name = "";
        List<int> nodes = [];
        foreach (string role in member.Roles)
        {
            string[] parts = role.Split('=');
            if (parts is ["name", var digits] && digits.Length % 2 == 0 && digits.All(char.IsAsciiHexDigit)) name = Encoding.UTF8.GetString(Convert.FromHexString(digits));
            if (parts.Length != 2 || !uint.TryParse(parts[1], NumberStyles.None, CultureInfo.InvariantCulture, out uint value)) continue;
            if (parts[0] == "incarnation") incarnation = value;
            else if (parts[0] == "replica") replica = (int)value;
            else if (parts[0] == "replicas") replicas = (int)value;
            else if (parts[0] == "since") since = value;
            else if (parts[0] == "node") nodes.Add((int)value);
        }
        NodeAssignment? layout = replica is { } r && replicas is { } all && since is { } began ? new(r, all, began) : null;
        return incarnation is { } i ? new([.. nodes.Order()], i) { Layout = layout, Process = name, IsInSums = member.HasRole(InSums), OnlyRelays = IsRelay(member) } : null;
    }

    /// <summary>The members that are up and can be reached, the oldest first.</summary>
    public static IEnumerable<Member> Present(ICluster cluster) =>
        cluster.State.Members.Except(cluster.State.Unreachable).Where(member => member.Status == MemberStatus.Up).Order(ByAge);

    /// <summary>Whose each of n nodes is; of two members that claim one, all nodes of the younger are nobody's; null where it is nobody's.</summary>
    public static Member?[] Owners(IEnumerable<Member> members, int nodes, Func<Member, MemberRoles?>? rolesOf = null)
    {
        Member?[] owners = new Member?[nodes];
        foreach (Member member in members.Where(m => m.Status == MemberStatus.Up).Order(ByAge))
        {
            int[] claimed = [.. (rolesOf ?? Of)(member)?.Nodes.Where(node => node < nodes) ?? []];
            if (claimed.Any(node => owners[node] is not null)) continue;
            foreach (int node in claimed) owners[node] = member;
        }
        return owners;
    }

    /// <summary>For whom one waits, in words.</summary>
    public static string WaitingFor(IReadOnlyCollection<int> missing) =>
        $"waiting for {(missing.Count == 1 ? "node" : "nodes")} {string.Join(", ", missing.Take(8))}{(missing.Count > 8 ? ", …" : "")}";

    /// <summary>That a process has a node which is another member's, in words.</summary>
    public static string Claimed(string process, Member rival) =>
        $"{process}: a node of this process already belongs to the process at {PeerAddress.Of(rival.Address)}; give each process its own nodes";

    /// <summary>Whether a member is there only to relay.</summary>
    public static bool IsRelay(Member member) => member.HasRole(Relays);

    /// <summary>Whether a member takes any nodes that it is dealt.</summary>
    public static bool IsOfPool(Member member) => member.HasRole(OfPool);

    /// <summary>The member that speaks for all: Akka's leader, or the first other member where that one only relays.</summary>
    public static Address? Leader(ICluster cluster) =>
        cluster.State.Members.Any(member => member.Address == cluster.State.Leader && IsRelay(member))
            ? Present(cluster).FirstOrDefault(member => !IsRelay(member))?.Address
            : cluster.State.Leader;

    /// <summary>Where a member is called.</summary>
    public static PeerAddress LaneOf(Member member) => PeerAddress.Of(member.Address);
}
