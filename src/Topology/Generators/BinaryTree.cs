using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>The binary tree whose node i has the children 2i+1 and 2i+2.</summary>
[Choice("tree", "a binary tree")]
internal sealed class BinaryTree : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["tree:15", "tree:63"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given) =>
        given.Sized(2, n => Enumerable.Range(1, n - 1).Select(i => new Edge((i - 1) / 2, i)));
}
