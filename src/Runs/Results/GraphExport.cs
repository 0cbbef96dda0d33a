using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Xml;
using Gossip.Topology;
using Gossip.Topology.Files;

namespace Gossip.Runs.Results;

/// <summary>A graph with its rates, and costs where it has some, for programs that know graphs. Nodes are numbered as here; names and places go along.</summary>
internal static class GraphExport
{
    private const string Namespace = "http://graphml.graphdrawing.org/xmlns";

    /// <summary>Rounds with given weights as a table that Gossip reads: a line for each exchange, or for each message if they are directed.</summary>
    public static string Weights(MixingRounds rounds, Graph graph)
    {
        bool isDirected = rounds.IsDirected;
        StringBuilder text = new(isDirected ? "round,from,to,weight\n" : "round,i,j,w\n");
        for (int t = 0; t < rounds.Count; t++)
            foreach (Share share in rounds.Shares(t).Where(share => isDirected || share.From < share.To).OrderBy(share => share.From))
                text.Append(CultureInfo.InvariantCulture, $"{t + 1},{LineCells.Quoted(graph.NameOf(share.From))},{LineCells.Quoted(graph.NameOf(share.To))},{share.Weight:R}\n");
        return text.ToString();
    }

    /// <summary>GraphML: for yEd, Gephi, NetworkX, igraph and others.</summary>
    public static string GraphMl(RatedGraph rated, ImmutableArray<double>? costs)
    {
        StringBuilder text = new();
        using (XmlWriter xml = XmlWriter.Create(new Utf8Text(text), new() { Indent = true, NewLineChars = "\n" }))
        {
            xml.WriteStartElement("graphml", Namespace);
            Graph graph = rated.Graph;
            string[] axes = graph.Places.Any(place => place.IsOnEarth) ? ["Longitude", "Latitude"] : graph.Places.IsEmpty ? [] : ["x", "y"];
            List<(string Name, string Of)> keys = [("rate", "edge")];
            if (costs is not null) keys.Add(("cost", "edge"));
            if (!graph.Names.IsEmpty) keys.Add(("label", "node"));
            keys.AddRange(axes.Select(axis => (axis, "node")));
            foreach ((string name, string of) in keys)
            {
                xml.WriteStartElement("key", Namespace);
                foreach ((string key, string value) in (ReadOnlySpan<(string, string)>)[("id", name), ("for", of), ("attr.name", name), ("attr.type", name == "label" ? "string" : "double")]) xml.WriteAttributeString(key, value);
                xml.WriteEndElement();
            }
            xml.WriteStartElement("graph", Namespace);
            xml.WriteAttributeString("edgedefault", "undirected");
            for (int node = 0; node < rated.Graph.Nodes; node++)
            {
                xml.WriteStartElement("node", Namespace);
                xml.WriteAttributeString("id", Number(node));
                if (!graph.Names.IsEmpty) Data("label", XmlNames.Escape(graph.Names[node]));
                if (axes.Length > 0 && graph.Places[node].IsKnown) Data(axes[0], Number(graph.Places[node].X));
                if (axes.Length > 0 && graph.Places[node].IsKnown) Data(axes[1], Number(graph.Places[node].Y));
                xml.WriteEndElement();
            }
            foreach ((int e, Edge edge) in rated.Graph.Edges.Index())
            {
                xml.WriteStartElement("edge", Namespace);
                xml.WriteAttributeString("source", Number(edge.I));
                xml.WriteAttributeString("target", Number(edge.J));
                Data("rate", Number(rated.Rates[e]));
                if (costs is { } of) Data("cost", Number(of[e]));
                xml.WriteEndElement();
            }

            void Data(string key, string value)
            {
                xml.WriteStartElement("data", Namespace);
                xml.WriteAttributeString("key", key);
                xml.WriteString(value);
                xml.WriteEndElement();
            }
        }
        return text.Append('\n').ToString();
    }

    /// <summary>DOT: for Graphviz, which draws rates as widths of lines.</summary>
    public static string Dot(RatedGraph rated, ImmutableArray<double>? costs)
    {
        double largest = rated.Rates.Max();
        StringBuilder text = new("graph {\n  node [shape=circle]\n");
        for (int node = 0; node < rated.Graph.Nodes; node++) text.Append(CultureInfo.InvariantCulture, $"  {node}{(rated.Graph.Names.IsEmpty ? "" : $" [label=\"{rated.Graph.Names[node].Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"]")}\n");
        foreach ((int e, Edge edge) in rated.Graph.Edges.Index())
        {
            // numbers with exponents need quotes in DOT
            string cost = costs is { } of ? $", cost=\"{Number(of[e])}\"" : "";
            text.Append(CultureInfo.InvariantCulture, $"  {edge.I} -- {edge.J} [rate=\"{Number(rated.Rates[e])}\"{cost}, penwidth={0.5 + 3 * (largest > 0 ? rated.Rates[e] / largest : 0):0.##}]\n");
        }
        return text.Append("}\n").ToString();
    }

    private static string Number(double value) => value.ToString("R", CultureInfo.InvariantCulture);

    private sealed class Utf8Text(StringBuilder text) : StringWriter(text, CultureInfo.InvariantCulture)
    {
        public override Encoding Encoding { get; } = new UTF8Encoding(false);
    }
}
