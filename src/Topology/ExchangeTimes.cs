using System.Collections.Immutable;

namespace Gossip.Topology;

/// <summary>How long exchanges take, measured in gradients: ℓ = (<paramref name="Exchange"/> + the way there and back)/<paramref name="Gradient"/>.</summary>
/// <param name="Gradient">The time of a gradient, in milliseconds. Null takes <see cref="GraphFile.Gradient"/>, or 1.</param>
/// <param name="Exchange">The time of an exchange without any distance, in milliseconds.</param>
/// <param name="Distance">Milliseconds per unit of distance. Null takes <see cref="PerKilometre"/> on earth; points of a drawing then have no distances.</param>
internal sealed record ExchangeTimes(double? Gradient = null, double Exchange = 1, double? Distance = null)
{
    /// <summary>There and back at 200 km/ms, on a way that is 30 % longer than the great circle.</summary>
    public const double PerKilometre = 0.013;

    /// <summary>The bytes of a message; null where they are not known.</summary>
    internal long? Bytes { get; init; }

    /// <summary>ℓ by edge number.</summary>
    public ImmutableArray<double> Of(GraphFile file) => Read(file).Times;

    /// <summary>
    /// The same with what they come from, in words: what the file was read as, or else the first that a link has of time, latency, length and places.
    /// Bandwidths beside these add the time of a thousand numbers.
    /// </summary>
    public (ImmutableArray<double> Times, string Source) Read(GraphFile file) => RuleOf(file).OfExchanges();

    internal LinkTimes RuleOf(GraphFile file) => new(file, Bytes) { Model = this };

    /// <summary>ℓ where the way takes so many milliseconds.</summary>
    public double With(double way) => (Exchange + way) / (Gradient ?? 1);

    /// <summary>ℓ between two places.</summary>
    public double Between(Place a, Place b) => With((Distance ?? PerKilometre) * a.Distance(b));

    /// <summary>A place for every node of a graph; empty where distances do not count, or fewer than two places are known.</summary>
    public ImmutableArray<Place> PlacesOf(Graph graph) =>
        graph.Places.Count(place => place.IsKnown && (place.IsOnEarth || Distance is not null)) > 1 ? Placement.Of(graph) : [];
}
