using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>Node (x, y) is joined to (x + 2y, y), (x + 2y + 1, y), (x, y + 2x) and (x, y + 2x + 1), modulo k.</summary>
[Choice("margulis", "an expander of degree 8 at most on k x k nodes (Gabber and Galil, 1981)")]
internal sealed class Margulis : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["margulis:4x4", "margulis:8x8"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given)
    {
        int k = given.Square();
        return (k * k, Simple(
            from x in Enumerable.Range(0, k)
            from y in Enumerable.Range(0, k)
            from other in (int[])[(x + 2 * y) % k * k + y, (x + 2 * y + 1) % k * k + y, x * k + (y + 2 * x) % k, x * k + (y + 2 * x + 1) % k]
            select Edge.Between(x * k + y, other)));
    }
}
