using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>A strongly regular graph of degree (q − 1)/2, with λ₂ = (q − √q)/2.</summary>
[Choice("paley", "i joined to j if i - j is a square modulo the prime q")]
internal sealed class Paley : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["paley:17", "paley:61"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given)
    {
        int q = given.Prime(size => size % 4 == 1, "a prime that is 1 modulo 4");
        GraphFile.RequireRoom((long)q * q / 4, given.Place);
        HashSet<int> squares = [.. Enumerable.Range(1, q / 2).Select(x => (int)((long)x * x % q))];
        return (q, Complete.Of(0, q).Where(e => squares.Contains(e.J - e.I)));
    }
}
