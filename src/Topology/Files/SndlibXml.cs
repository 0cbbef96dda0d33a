using System.Xml.Linq;
using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>Networks of http://sndlib.zib.de in XML. x is the longitude and y the latitude, unless they count pixels.</summary>
[Choice("sndlib-xml", "SNDlib, XML")]
internal sealed class SndlibXml : GraphFormat
{
    public override bool Knows(GraphText file) => file.IsXml("network");

    public override void Read(GraphText file, GraphDraft to)
    {
        XElement root = file.Xml();
        bool isOnEarth = !GraphMl.Named(root, "nodes").Any(nodes => (string?)nodes.Attribute("coordinatesType") == "pixel");
        foreach (XElement node in GraphMl.Named(root, "node"))
        {
            int number = to.Node(GraphMl.Attribute(file, node, "id"));
            to.OfNode(number, isOnEarth ? "longitude" : "x", Inner(node, "x") ?? "");
            to.OfNode(number, isOnEarth ? "latitude" : "y", Inner(node, "y") ?? "");
        }
        foreach (XElement link in GraphMl.Named(root, "link"))
        {
            to.Link(to.Node(End(link, "source")), to.Node(End(link, "target")));
            IEnumerable<string?> capacities = GraphMl.Named(link, "preInstalledModule").Select(module => Inner(module, "capacity"));
            to.OfLink("capacity", capacities.FirstOrDefault(capacity => GraphText.Number(capacity) != 0) ?? "");
        }

        string End(XElement link, string which) => Inner(link, which) ?? throw InputException.At(file.Name, $"a link without a {which}", $"<{which}>NODE</{which}>");
    }

    private static string? Inner(XElement around, string name) => GraphMl.Named(around, name).FirstOrDefault()?.Value.Trim();
}
