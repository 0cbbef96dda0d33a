using System.Text.Json.Serialization;

namespace Gossip.Nodes.Cluster.Reports;

/// <summary>Where an edge stands, seen from the end with the lower number.</summary>
/// <param name="Peer">The other end.</param>
/// <param name="Rate">Planned exchanges per unit of time; 0 where the present epoch does not use the edge.</param>
/// <param name="Exchanges">Exchanges finished in the edge's present life.</param>
/// <param name="RoundTrip">How long one takes, smoothed, seconds. Probes time an edge that has none.</param>
/// <param name="Waiting">1 while this end waits at an exchange, else 0.</param>
[JsonConverter(typeof(EdgeReportJson))]
internal readonly record struct EdgeReport(int Peer, double Rate, long Exchanges, double RoundTrip, int Waiting)
{
    /// <summary>How long a message may be under way before it counts as lost, seconds.</summary>
    public double Deadline { get; init; }

    /// <summary>|mᵢ − mⱼ|: how far apart the messages of the two ends were at the last exchange; NaN before the first.</summary>
    public double Disagreement { get; init; }

    /// <summary>How long a short message takes there and back, seconds; 0 where that is not known.</summary>
    public double Ping { get; init; }

    /// <summary>The bandwidth that exchanges get; 0 where it is not known, as for small models.</summary>
    public double BitsPerSecond { get; init; }
}
