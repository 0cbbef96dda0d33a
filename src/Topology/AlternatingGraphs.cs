using System.Collections.Immutable;
using System.Globalization;
using Gossip.Core;

namespace Gossip.Topology;

/// <summary>Several graphs that take turns on the same nodes.</summary>
internal static class AlternatingGraphs
{
    /// <summary>
    /// The graphs with a common numbering. A file names only the nodes that have links in it, in an order of its own: where names differ, each graph gets the
    /// nodes of all, and a node has its number by its name.
    /// </summary>
    /// <exception cref="InputException">no node can reach all others, even over all turns</exception>
    public static GraphFile[] OnSameNodes(GraphFile[] files, string place)
    {
        if (files.Any(file => !file.Graph.Names.IsEmpty)) files = Renumbered(files);
        for (int k = 1; k < files.Length; k++)
            if (files[k].Graph.Nodes != files[0].Graph.Nodes)
                throw InputException.At(place, $"{files[k].Graph.Nodes} nodes in graph {k} ({files[k].Graph.Name})", $"{files[0].Graph.Nodes} as in graph 0 ({files[0].Graph.Name})");
        Connectivity.Require(Union(files.Select(file => file.Graph)), place, "graphs that connect all nodes when they are taken together");
        return files;
    }

    /// <summary>The graph of all edges.</summary>
    public static Graph Union(IEnumerable<Graph> graphs)
    {
        Graph[] all = [.. graphs];
        return all.Length == 1 ? all[0] : new(all[0].Nodes, all.SelectMany(graph => graph.Edges).Distinct(), "union") { Names = all[0].Names, Places = all[0].Places };
    }

    /// <summary>One graph for all of them, with the mean of their rates. Without rates, each graph has the same total.</summary>
    public static GraphFile Mean(GraphFile[] files)
    {
        bool hasRates = files.All(file => file.Rates is not null);
        RatedGraph mean = TimeVaryingGraph.Mean([.. files.Select(file => hasRates ? new(file.Graph, file.Rates!.Value) : RatedGraph.Uniform(file.Graph))]);
        return new(mean.Graph, mean.Rates, Of(file => file.Costs))
        {
            Times = Of(file => file.Times),
            TimesAreCosts = !files.All(file => file.HasRoundTrips),
            HasMeanRates = !hasRates,
            Notes = [.. files.SelectMany(file => file.Notes).Distinct()],
        };

        // an edge has the number of the first graph that has the edge
        ImmutableArray<double>? Of(Func<GraphFile, ImmutableArray<double>?> column) => files.Any(file => column(file) is null) ? null
            : [.. mean.Graph.Edges.Select(edge => files.Select(file => (Numbers: column(file)!.Value, Edge: file.Graph.IndexOf(edge.I, edge.J))).First(found => found.Edge >= 0)).Select(found => found.Numbers[found.Edge])];
    }

    private static GraphFile[] Renumbered(GraphFile[] files)
    {
        string[] names = [.. files.SelectMany(file => Enumerable.Range(0, file.Graph.Nodes).Select(file.Graph.NameOf)).Distinct()];
        if (names.All(name => int.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out _))) Array.Sort(names, (a, b) => int.Parse(a, CultureInfo.InvariantCulture).CompareTo(int.Parse(b, CultureInfo.InvariantCulture)));
        Dictionary<string, int> numbers = names.Index().ToDictionary(name => name.Item, name => name.Index, StringComparer.Ordinal);
        bool areNumbers = names.Index().All(name => name.Item == name.Index.ToString(CultureInfo.InvariantCulture));
        return [.. files.Select(file =>
        {
            Edge[] edges = [.. file.Graph.Edges.Select(edge => Edge.Between(numbers[file.Graph.NameOf(edge.I)], numbers[file.Graph.NameOf(edge.J)]))];
            int[] order = [.. Enumerable.Range(0, edges.Length).OrderBy(e => edges[e])];
            return new GraphFile(new(names.Length, edges, file.Graph.Name) { Names = areNumbers ? [] : [.. names] }, Of(file.Rates), Of(file.Costs)) { Notes = file.Notes };

            ImmutableArray<double>? Of(ImmutableArray<double>? values) => values is { } all ? [.. order.Select(e => all[e])] : null;
        })];
    }
}
