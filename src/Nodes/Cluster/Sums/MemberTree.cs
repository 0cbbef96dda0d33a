using Gossip.Topology;

namespace Gossip.Nodes.Cluster.Sums;

/// <summary>A spanning tree of the members, by their places in the order of their names. The first member is the root.</summary>
internal sealed class MemberTree
{
    public const int Root = 0;

    private const int Nobody = -1;

    private readonly int[] _parents;

    private MemberTree(int[] parents) => _parents = parents;

    /// <summary>The binary tree, for members without a graph.</summary>
    public static MemberTree Binary(int members) => new([.. Enumerable.Range(0, members).Select(member => (member - 1) / 2)]);

    /// <summary>
    /// The breadth-first tree along the edges between the members' nodes, with as few relayed links as can be. Where absent nodes cut the
    /// graph, the first member of each further part hangs from the root.
    /// </summary>
    /// <param name="nodes">The nodes of each member.</param>
    /// <param name="graph">The graph of all nodes.</param>
    /// <param name="isHidden">Whether each member only dials out; null if none does.</param>
    public static MemberTree Along(IReadOnlyList<IReadOnlyList<int>> nodes, Graph graph, IReadOnlyList<bool>? isHidden = null)
    {
        int[] owners = [.. Enumerable.Repeat(Nobody, graph.Nodes)];
        foreach ((int member, IReadOnlyList<int> own) in nodes.Index())
        foreach (int node in own)
            owners[node] = member;
        return Grown(isHidden ?? new bool[nodes.Count], member =>
            NodesNextTo(member).Select(node => owners[node]).Where(next => next != Nobody)
        );

        IEnumerable<int> NodesNextTo(int member) =>
            nodes[member].SelectMany(node => graph.NeighboursOf(node).ToArray()).Select(neighbour => neighbour.Node);
    }

    /// <summary>The tree for members without a graph: the binary one, unless it would relay a link.</summary>
    public static MemberTree Among(IReadOnlyList<bool> isHidden)
    {
        MemberTree binary = Binary(isHidden.Count);
        bool isRelayed = Enumerable.Range(1, isHidden.Count - 1).Any(member => isHidden[member] && isHidden[binary.ParentOf(member)]);
        return isRelayed ? Grown(isHidden, _ => Enumerable.Range(0, isHidden.Count)) : binary;
    }

    /// <summary>The parent of a member other than the root.</summary>
    public int ParentOf(int member) => _parents[member];

    /// <summary>The children of a member, in the order in which their contributions are added.</summary>
    public int[] ChildrenOf(int member) => [.. Enumerable.Range(1, _parents.Length - 1).Where(child => _parents[child] == member)];

    /// <summary>Prim's tree, in which a relayed link costs 1 and a direct one 0. Among equal links, the one that was seen first is taken.</summary>
    private static MemberTree Grown(IReadOnlyList<bool> isHidden, Func<int, IEnumerable<int>> neighboursOf)
    {
        int[] parents = [.. isHidden.Select(_ => Nobody)];
        PriorityQueue<(int Parent, int Child), (bool IsRelayed, int Seen)> links = new();
        int seen = 0;
        for (int first = Root; first >= 0; first = Array.IndexOf(parents, Nobody))
        {
            links.Enqueue((Root, first), default);
            while (links.TryDequeue(out (int Parent, int Child) link, out _))
            {
                if (parents[link.Child] != Nobody)
                    continue;
                parents[link.Child] = link.Parent;
                foreach (int next in neighboursOf(link.Child))
                    links.Enqueue((link.Child, next), (isHidden[link.Child] && isHidden[next], seen++));
            }
        }
        return new(parents);
    }
}
