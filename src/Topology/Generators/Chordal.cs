using System.Numerics;
using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>An expander of degree 3 at most (Lubotzky, 1994).</summary>
[Choice("chordal", "a ring in which x is also joined to 1/x modulo the prime p")]
internal sealed class Chordal : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["chordal:17", "chordal:61"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given)
    {
        int p = given.Prime(_ => true, "a prime");
        return (p, Simple(Ring.Of(p).Concat(Enumerable.Range(1, p - 1).Select(x => Edge.Between(x, (int)BigInteger.ModPow(x, p - 2, p))))));
    }
}
