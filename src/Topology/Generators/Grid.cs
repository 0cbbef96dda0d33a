using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>Neighbours differ by one in one coordinate. Nodes are numbered row by row: the last coordinate runs fastest.</summary>
[Choice("grid", "a box with any number of sides")]
internal sealed class Grid : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["grid:4x4", "grid:8x8"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given) => Of(given.Sides(), wrap: false);

    /// <summary>The box, open or with opposite faces joined.</summary>
    public static (int Nodes, IEnumerable<Edge> Edges) Of(int[] sides, bool wrap)
    {
        int nodes = sides.Aggregate(1, (a, b) => a * b);
        return (nodes, Box(nodes, sides, wrap));
    }

    private static IEnumerable<Edge> Box(int nodes, int[] sides, bool wrap)
    {
        int stride = nodes;
        foreach (int side in sides)
        {
            stride /= side;
            for (int i = 0; i < nodes; i++)
            {
                int at = i / stride % side;
                if (at + 1 < side) yield return new(i, i + stride);
                else if (wrap && side > 2) yield return new(i - at * stride, i);
            }
        }
    }
}
