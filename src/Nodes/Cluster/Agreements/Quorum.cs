using Gossip.Nodes.Cluster.Sums;

namespace Gossip.Nodes.Cluster.Agreements;

/// <summary>Who is in a round and who is missing, by the roster as far as there is one.</summary>
internal sealed class Quorum
{
    private readonly AgreementPlan _plan;
    private readonly IReadOnlyList<SumMember> _members;
    private readonly IReadOnlyDictionary<string, int>? _roster;

    public Quorum(AgreementPlan plan, IReadOnlyList<SumMember> members, DecisionLog log)
    {
        (_plan, _members) = (plan, members);
        Decision? sites = log.Decisions.Find(decision => decision.Topic == Decision.Sites);
        _roster = sites is null ? null : Roster.Of(sites.Members, plan.NodeNames, plan.Nodes);
        NodesOf = [.. members.Select(OwnNodes)];
        Count = AreSeated ? NodesOf.SelectMany(nodes => nodes).Distinct().Count() : members.Count;
    }

    /// <summary>The nodes of each member of the round; none for a site that the roster does not have.</summary>
    public IReadOnlyList<IReadOnlyList<int>> NodesOf { get; }

    /// <summary>How many nodes are present; before the roster, how many sites.</summary>
    public int Count { get; }

    /// <summary>How many nodes the run has.</summary>
    public int All => _plan.Nodes;

    /// <summary>What <see cref="Count"/> and <see cref="All"/> count, for messages.</summary>
    public string Unit => _plan.IsOfSites ? "sites" : "nodes";

    public bool IsComplete => Count >= All;

    public bool IsMajority => 2 * Count > All;

    /// <summary>Whether the missing nodes are enough to finish the run without those that are present.</summary>
    public bool IsMinority => 2 * Count < All;

    /// <summary>Whether the run has begun without the missing members, which therefore cannot come.</summary>
    public bool IsClosed => !IsComplete && _roster?.Keys.All(Names.Contains) == true;

    public bool IsAlone => _members.Count == 1;

    /// <summary>The names of the members of the round.</summary>
    public IEnumerable<string> Names => _members.Select(member => member.Name);

    /// <summary>The names of the members that count: once there are seats, those that have one.</summary>
    public IReadOnlyList<string> Present => [.. Names.Where((_, k) => !AreSeated || NodesOf[k].Count > 0)];

    /// <summary>The nodes that no member of the round has; none until the members have seats.</summary>
    public IReadOnlyList<int> MissingNodes =>
        field ??= AreSeated ? [.. Enumerable.Range(0, All).Except(NodesOf.SelectMany(nodes => nodes))] : [];

    /// <summary>Whether all members of the round let sums wait. One that was started without a folder does not.</summary>
    public bool SumsWait { get; set; }

    /// <summary>The missing nodes for which sums wait. All members set them alike, before they train.</summary>
    public IReadOnlyList<int> Awaited { get; set; } = [];

    /// <summary>The other missing nodes, without which the members train.</summary>
    public IEnumerable<int> GivenUp => MissingNodes.Except(Awaited);

    /// <summary>These by name.</summary>
    public IReadOnlyList<string> Lacking => [.. Missing.Except(Awaited.Select(NameOf))];

    /// <summary>The missing nodes by name, as far as their names are known. Before the roster, only a graph has names.</summary>
    public IReadOnlyList<string> Missing =>
        AreSeated ? [.. MissingNodes.Select(NameOf)]
        : Names.All(_plan.NodeNames.Contains) ? [.. _plan.NodeNames.Except(Names)]
        : [];

    /// <summary>The tree of sums: along the graph where all members know their nodes in it.</summary>
    public MemberTree Tree =>
        AreSeated && _plan.Graph is { } graph ? MemberTree.Along(NodesOf, graph, AreHidden) : MemberTree.Among(AreHidden);

    private bool[] AreHidden => [.. _members.Select(member => member.IsHidden)];

    private bool AreSeated => _roster is not null || _members.All(member => !member.Nodes.IsEmpty);

    /// <summary>Who has to give a part of a sum over rows, as one member of the round sees it.</summary>
    public Givers GiversIn(SumRound round, TimeProvider clock) =>
        new(NodesOf[round.Self], [.. NodesOf.SelectMany(nodes => nodes)], Awaited, clock);

    /// <summary>The name of a node's member, or else the node's name in the graph, or its number.</summary>
    public string NameOf(int node) =>
        _roster?.FirstOrDefault(seat => seat.Value == node).Key ?? _plan.NodeNames.ElementAtOrDefault(node) ?? $"node {node}";

    private IReadOnlyList<int> OwnNodes(SumMember member) =>
        _roster is null ? member.Nodes
        : _roster.TryGetValue(member.Name, out int node) ? [node]
        : [];
}
