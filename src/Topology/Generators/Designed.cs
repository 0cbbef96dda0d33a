using System.Collections.Concurrent;
using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>The best graph that <see cref="Switching"/> finds. It does not depend on the seed.</summary>
[Choice("designed", "d neighbours for every node, searched for the largest λ₂")]
internal sealed class Designed : GraphGenerator
{
    /// <summary>A run asks for its graph several times, and a sweep for each cell.</summary>
    private static readonly ConcurrentDictionary<(int Nodes, int Degree), Lazy<Edge[]>> s_found = new();

    public override IReadOnlyList<string> Examples => ["designed:16,d=4", "designed:64,d=4"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given) => given.Sized(3, n => n <= Switching.MostNodes
        ? s_found.GetOrAdd((n, RandomRegular.Degree(given, n)), size => new(() => Switching.Best(size.Nodes, size.Degree))).Value
        : throw given.WrongSize($"at most {Switching.MostNodes} nodes, or regular:{n},d=4"), ",d=4");
}
