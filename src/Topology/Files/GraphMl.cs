using System.Xml.Linq;
using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>http://graphml.graphdrawing.org. Attributes go by their names, not by their keys; what yEd draws has places and labels.</summary>
[Choice("graphml", "GraphML, as yEd, Gephi, NetworkX, igraph and 'gossip graph --graphml' write it")]
internal sealed class GraphMl : GraphFormat
{
    public override bool Knows(GraphText file) => file.IsXml("graphml");

    public override void Read(GraphText file, GraphDraft to)
    {
        XElement root = file.Xml();
        Dictionary<string, string> names = [], usual = [];
        foreach (XElement key in Named(root, "key"))
        {
            string id = (string?)key.Attribute("id") ?? "";
            names[id] = (string?)key.Attribute("attr.name") ?? "";
            if ((string?)key.Attribute("for") == "edge" && Named(key, "default").FirstOrDefault() is { } value) usual[id] = value.Value;
        }
        to.IsDirected = Named(root, "graph").Any(graph => (string?)graph.Attribute("edgedefault") == "directed");
        if (Named(root, "hyperedge").Any()) throw InputException.At(file.Name, "a hyperedge", "edges between two nodes");

        // a node with a graph inside is a frame around others
        foreach (XElement node in Named(root, "node").Where(node => !node.Elements().Any(inner => inner.Name.LocalName == "graph")))
        {
            int number = to.Node(Attribute(file, node, "id"));
            foreach (XElement data in Named(node, "data")) to.OfNode(number, Name(data), data.Value);
            if (Named(node, "NodeLabel").FirstOrDefault() is { } label) to.OfNode(number, "label", label.Value);
            to.Names[number] = XmlNames.Unescape(to.Names[number]);
            if (Named(node, "Geometry").FirstOrDefault() is { } drawn) to.Drawn(number, (string?)drawn.Attribute("x"), (string?)drawn.Attribute("y"));
        }
        foreach (XElement edge in Named(root, "edge"))
        {
            to.Link(to.Node(Attribute(file, edge, "source")), to.Node(Attribute(file, edge, "target")));
            foreach ((string id, string value) in usual) to.OfLink(names[id], value);
            foreach (XElement data in Named(edge, "data")) to.OfLink(Name(data), data.Value);
        }

        string Name(XElement data) => names.GetValueOrDefault((string?)data.Attribute("key") ?? "", "");
    }

    /// <summary>All elements of a name, however deep and whatever their namespace.</summary>
    internal static IEnumerable<XElement> Named(XElement around, string name) => around.Descendants().Where(element => element.Name.LocalName == name);

    /// <summary>An attribute that has to be there.</summary>
    internal static string Attribute(GraphText file, XElement element, string name) =>
        (string?)element.Attribute(name) ?? throw InputException.At(file.Name, $"a {element.Name.LocalName} without '{name}'", $"<{element.Name.LocalName} {name}=\"...\">");
}
