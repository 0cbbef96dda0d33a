using System.Collections.Immutable;

namespace Gossip.Topology;

/// <summary>How long exchanges take, measured in gradients: ℓ = (<paramref name="Exchange"/> + the way there and back)/<paramref name="Gradient"/>.</summary>
/// <param name="Gradient">The time of a gradient, in milliseconds. Null takes <see cref="GraphFile.Gradient"/>, or 1.</param>
/// <param name="Exchange">The time of an exchange without any distance, in milliseconds.</param>
/// <param name="Distance">Milliseconds per unit of distance. Null takes <see cref="PerKilometre"/> on earth; points of a drawing then have no distances.</param>
public sealed record ExchangeTimes(double? Gradient = null, double Exchange = 1, double? Distance = null)
{
    /// <summary>There and back at 200 km/ms, on a way that is 30 % longer than the great circle.</summary>
    public const double PerKilometre = 0.013;

    /// <summary>ℓ by edge number.</summary>
    public ImmutableArray<double> Of(GraphFile file) => Read(file).Times;

    /// <summary>
    /// The same with what they come from, in words: what the file was read as, or else the first that all links have of times, latencies, lengths, places and bandwidths.
    /// </summary>
    public (ImmutableArray<double> Times, string Source) Read(GraphFile file)
    {
        if (All(LinkWeight.Time, file.Times) is { } given) return ([.. given.Select(time => Gradient is { } gradient ? time * ((file.Gradient ?? 1) / gradient) : time)], "the times of the links");
        if (All(LinkWeight.Latency, file.Latencies) is { } latencies) return ([.. latencies.Select(latency => With(2 * latency))], "the latencies of the links");
        if (All(LinkWeight.Length, file.Lengths) is { } lengths) return ([.. lengths.Select(length => With((Distance ?? PerKilometre) * length))], "the lengths of the links");
        if (file.Weight != LinkWeight.Bandwidth && PlacesOf(file.Graph) is { IsEmpty: false } places)
        {
            int missing = file.Graph.Places.Count(place => !place.IsKnown);
            return ([.. file.Graph.Edges.Select(edge => Between(places[edge.I], places[edge.J]))], $"the distances of the places{(missing > 0 ? $" ({missing} unknown, taken to lie between their neighbours)" : "")}");
        }
        if (file is { Costs: { } slowness, Prices: null, Times: null }) return ([.. slowness.Select(times => times * With(0))], "the bandwidths of the links");
        return ([.. file.Graph.Edges.Select(_ => With(0))], "");

        ImmutableArray<double>? All(LinkWeight kind, ImmutableArray<double>? values) =>
            (file.Weight == kind || file.Weight is not (LinkWeight.Latency or LinkWeight.Length or LinkWeight.Bandwidth)) && values?.Any(double.IsNaN) == false ? values : null;
    }

    /// <summary>ℓ where the way takes so many milliseconds.</summary>
    public double With(double way) => (Exchange + way) / (Gradient ?? 1);

    /// <summary>ℓ between two places.</summary>
    public double Between(Place a, Place b) => With((Distance ?? PerKilometre) * a.Distance(b));

    /// <summary>A place for every node of a graph; empty where distances do not count, or fewer than two places are known.</summary>
    public ImmutableArray<Place> PlacesOf(Graph graph) =>
        graph.Places.Count(place => place.IsKnown && (place.IsOnEarth || Distance is not null)) > 1 ? Placement.Of(graph) : [];
}
