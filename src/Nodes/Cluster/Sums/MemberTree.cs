using Gossip.Topology;

namespace Gossip.Nodes.Sums;

/// <summary>A spanning tree of the members, by their places in the order of their names. The first member is the root.</summary>
internal sealed class MemberTree
{
    public const int Root = 0;

    private readonly int[] _parents;

    private MemberTree(int[] parents) => _parents = parents;

    /// <summary>The binary tree, for members without a graph.</summary>
    public static MemberTree Binary(int members) => new([.. Enumerable.Range(0, members).Select(member => (member - 1) / 2)]);

    /// <summary>
    /// The breadth-first tree along the edges between the members' nodes. Where absent nodes cut the graph, the first member of each
    /// further part hangs from the root.
    /// </summary>
    /// <param name="nodes">The nodes of each member.</param>
    /// <param name="graph">The graph of all nodes.</param>
    public static MemberTree Along(IReadOnlyList<IReadOnlyList<int>> nodes, Graph graph)
    {
        const int Nobody = -1;
        int[] owners = [.. Enumerable.Repeat(Nobody, graph.Nodes)];
        foreach ((int member, IReadOnlyList<int> own) in nodes.Index())
        foreach (int node in own)
            owners[node] = member;
        int[] parents = [.. nodes.Select(_ => Nobody)];
        for (int first = Root; first >= 0; first = Array.IndexOf(parents, Nobody))
        {
            parents[first] = Root;
            Queue<int> reached = new([first]);
            while (reached.TryDequeue(out int member))
                foreach (int next in NeighboursOf(member).Where(next => next != Nobody && parents[next] == Nobody))
                {
                    parents[next] = member;
                    reached.Enqueue(next);
                }
        }
        return new(parents);

        IEnumerable<int> NeighboursOf(int member) =>
            nodes[member].SelectMany(node => graph.NeighboursOf(node).ToArray()).Select(neighbour => owners[neighbour.Node]);
    }

    /// <summary>The parent of a member other than the root.</summary>
    public int ParentOf(int member) => _parents[member];

    /// <summary>The children of a member, in the order in which their contributions are added.</summary>
    public int[] ChildrenOf(int member) => [.. Enumerable.Range(1, _parents.Length - 1).Where(child => _parents[child] == member)];
}
