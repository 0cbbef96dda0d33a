using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>Node i joined to i ± 2ᵏ mod n, for every 2ᵏ below n.</summary>
[Choice("exponential", "node i joined to i ± 1, 2, 4, …")]
internal sealed class Exponential : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["exponential:16", "exponential:64"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given) => given.Sized(2, Of);

    private static IEnumerable<Edge> Of(int n)
    {
        SortedSet<int> steps = [];
        for (long step = 1; step < n; step *= 2) steps.Add((int)Math.Min(step, n - step));
        foreach (int step in steps)
            for (int i = 0; i < (2 * step == n ? step : n); i++) yield return new(i, (int)(((long)i + step) % n));
    }
}
