namespace Gossip.Nodes.Cluster.Node;

/// <summary>The assertions of the live protocol. They are cheap, so they are always on: a broken one ends the process with its cause.</summary>
internal static class Invariants
{
    public static void Assert(bool holds, string rule)
    {
        if (!holds)
            throw new InvalidOperationException($"a broken invariant: {rule}");
    }
}
