using System.Collections.Immutable;

namespace Gossip.Topology;

/// <summary>How long exchanges take, measured in gradients: ℓ = (<paramref name="Exchange"/> + the way there and back)/<paramref name="Gradient"/>.</summary>
/// <param name="Gradient">The time of a gradient, in milliseconds.</param>
/// <param name="Exchange">The time of an exchange without any distance, in milliseconds.</param>
/// <param name="Distance">Milliseconds per unit of distance. Null takes <see cref="PerKilometre"/> on earth; points of a drawing then have no distances.</param>
public sealed record ExchangeTimes(double Gradient = 1, double Exchange = 1, double? Distance = null)
{
    /// <summary>There and back at 200 km/ms, on a way that is 30 % longer than the great circle.</summary>
    public const double PerKilometre = 0.013;

    /// <summary>ℓ by edge number.</summary>
    public ImmutableArray<double> Of(GraphFile file) => Read(file).Times;

    /// <summary>
    /// The same with what they come from, in words: the first that all links have of times, latencies, lengths, places and bandwidths.
    /// </summary>
    public (ImmutableArray<double> Times, string Source) Read(GraphFile file)
    {
        if (file.Times is { } given) return ([.. given.Select(time => time / Gradient)], "the times of the links");
        if (All(file.Latencies) is { } latencies) return (Beside(latencies.Select(latency => 2 * latency)), "the latencies of the links");
        if (All(file.Lengths) is { } lengths) return (Beside(lengths.Select(length => (Distance ?? PerKilometre) * length)), "the lengths of the links");
        if (PlacesOf(file.Graph) is { IsEmpty: false } places)
        {
            int missing = file.Graph.Places.Count(place => !place.IsKnown);
            return ([.. file.Graph.Edges.Select(edge => Between(places[edge.I], places[edge.J]))], $"the distances of the places{(missing > 0 ? $" ({missing} unknown, taken to lie between their neighbours)" : "")}");
        }
        if (file is { Costs: { } slowness, Prices: null }) return ([.. slowness.Select(times => times * Exchange / Gradient)], "the bandwidths of the links");
        return (Beside(file.Graph.Edges.Select(_ => 0.0)), "");

        static ImmutableArray<double>? All(ImmutableArray<double>? values) => values?.Any(double.IsNaN) == false ? values : null;
        ImmutableArray<double> Beside(IEnumerable<double> ways) => [.. ways.Select(way => (Exchange + way) / Gradient)];
    }

    /// <summary>ℓ between two places.</summary>
    public double Between(Place a, Place b) => (Exchange + (Distance ?? PerKilometre) * a.Distance(b)) / Gradient;

    /// <summary>A place for every node of a graph; empty where distances do not count.</summary>
    public ImmutableArray<Place> PlacesOf(Graph graph) =>
        graph.Places.Any(place => place.IsKnown && (place.IsOnEarth || Distance is not null)) ? Placement.Of(graph) : [];
}
