using Gossip.Topology;

namespace Gossip.Runs.Drawing;

/// <summary>Where nodes are on a map: degrees of longitude are as long as they are in its middle. y grows downwards.</summary>
internal static class MapLayout
{
    /// <summary>The places; a node that has none stands in the middle of its neighbours.</summary>
    public static Point[] Of(Graph graph)
    {
        Place[] known = [.. graph.Places.Where(place => place.IsKnown)];
        double narrower = known.Any(place => place.IsOnEarth) ? Math.Cos(known.Average(place => place.Y) * Math.PI / 180) : 1;
        return [.. Placement.Of(graph).Select(place => new Point(narrower * place.X, -place.Y))];
    }
}
