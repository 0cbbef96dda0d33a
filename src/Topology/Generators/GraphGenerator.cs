namespace Gossip.Topology.Generators;

/// <summary>A family of graphs, which a text such as <c>geometric:16,r=0.5</c> names. Each is one file of this folder or of a plug-in, and nothing lists them.</summary>
public abstract class GraphGenerator
{
    /// <summary>Texts of graphs with about 16 and 64 nodes, which <c>gossip list graphs</c> shows.</summary>
    public virtual IReadOnlyList<string> Examples => [];

    /// <summary>The edges between so many nodes, the same for the same arguments. A connected graph of which no edge stands twice.</summary>
    /// <param name="given">The size, the parameters and the seed.</param>
    public abstract (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given);

    /// <summary>The graph with what else the family says of it, such as times or rounds.</summary>
    public virtual GraphFile Make(GraphArguments given)
    {
        (int nodes, IEnumerable<Edge> edges) = Build(given);
        given.Finish();
        return new(new(nodes, GraphSpec.Limited(edges, given.Place), given.Text), null, null);
    }

    /// <summary>The edges without loops, and each once.</summary>
    private protected static IEnumerable<Edge> Simple(IEnumerable<Edge> edges) => edges.Where(edge => edge.I != edge.J).Distinct();

    private protected static (int Nodes, IEnumerable<Edge> Edges) Of(Graph graph) => (graph.Nodes, graph.Edges);
}
