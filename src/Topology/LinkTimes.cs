using System.Collections.Immutable;

namespace Gossip.Topology;

/// <summary>
/// The rule that turns the links of a file into milliseconds. A message takes its link's latency, or else half its round trip,
/// plus its bytes over the link's bandwidth. A link without such a measurement is estimated from its length, or from the places of its ends.
/// </summary>
/// <param name="file">The links.</param>
/// <param name="bytes">The size of a message; null where the user has not said it.</param>
internal sealed class LinkTimes(GraphFile file, long? bytes)
{
    /// <summary>The numbers of a message whose size is not known.</summary>
    private const int UsualParameters = 1000;

    /// <summary>The kilometres that light in a fibre comes in a millisecond: two thirds of its speed in a vacuum.</summary>
    private const double Fibre = 299.792458 * 2 / 3;

    /// <summary>Whether some link has a latency, a round trip or a bandwidth.</summary>
    public bool IsMeasured => MeasuredColumns().Any();

    /// <summary>Whether the file has costs in the place of round trips. Messages take them only for want of anything else.</summary>
    public bool HasCostsAsTimes => file.Times is not null && !HasRoundTrips;

    /// <summary>Whether the size of a message changes its time.</summary>
    public bool CountsBytes => file is { Bandwidths: not null, HasBandwidthUnit: true } && !TimesIncludeBytes;

    /// <summary>A cluster writes all three columns. Its times are of whole exchanges, and so stand for a message of unknown size.</summary>
    private bool TimesIncludeBytes =>
        HasRoundTrips
        && file is { Latencies: not null, Bandwidths: not null }
        && (file.Weight == LinkWeight.Time || (bytes is null && file.Weight != LinkWeight.Latency));

    /// <summary>Costs are no round trips, unless the file gives them a unit, as a design does.</summary>
    private bool HasRoundTrips => file.Times is { } times && (file.Gradient is not null || file.Costs?.SequenceEqual(times) != true);

    private IEnumerable<int> Edges => Enumerable.Range(0, file.Graph.Edges.Length);

    /// <summary>The columns in the order in which a link is looked up. The one that the user has named comes first.</summary>
    private LinkWeight[] Order =>
        field ??=
            file.Weight == LinkWeight.Length ? [LinkWeight.Length]
            : file.Weight is LinkWeight.Time or LinkWeight.Cost || TimesIncludeBytes
                ? [LinkWeight.Time, LinkWeight.Latency, LinkWeight.Length]
            : [LinkWeight.Latency, LinkWeight.Time, LinkWeight.Length];

    /// <summary>The milliseconds of a message on each edge; null where one is not known.</summary>
    public ImmutableArray<double>? OfMessages()
    {
        if (HasCostsAsTimes && new LinkTimes(file with { Times = null }, bytes).OfMessages() is { } withoutCosts)
            return withoutCosts;
        double[] ways = [.. Edges.Select(OneWay)];
        if (CountsBytes && bytes > 0 && ways.All(double.IsNaN))
            Array.Clear(ways);
        return ways.Any(double.IsNaN) ? null : [.. ways.Zip(Transfers(), (way, transfer) => way + transfer)];

        double OneWay(int e) =>
            SourceOf(e) switch
            {
                (LinkWeight.Latency, var latency) => latency,
                (LinkWeight.Time, var time) => time * (file.Gradient ?? 1) / 2,
                (_, var length) => length / Fibre,
                null when file.Graph is { Places.IsEmpty: false } graph => graph
                    .Places[graph.Edges[e].I]
                    .Kilometres(graph.Places[graph.Edges[e].J]) / Fibre,
                null => double.NaN,
            };
    }

    /// <summary>The gradients that two messages take on each edge, with a model's allowances for what was not measured, and their source in words.</summary>
    public (ImmutableArray<double> Times, string Source) OfExchanges(ExchangeTimes model)
    {
        ImmutableArray<Place> places =
            file.Weight == LinkWeight.Bandwidth || Edges.Any() && Edges.All(e => SourceOf(e) is not null) ? [] : model.PlacesOf(file.Graph);
        double[] trips = [.. Edges.Select(RoundTrip)];
        string source = NameOfSource(hasPlaces: !places.IsEmpty);
        if (trips.Any(double.IsNaN))
        {
            // Without a unit or a size, bandwidths still say how the links compare.
            if ((!CountsBytes || bytes is null) && file is { Costs: { } slowness, Prices: null, Times: null })
                return ([.. slowness.Select(factor => factor * model.With(0))], "the bandwidths of the links");
            Array.Fill(trips, model.With(0));
            source = "";
        }
        if (CountsBytes)
            source = source == "" ? "the bandwidths of the links" : $"{source} and the bandwidths";
        double gradient = model.Gradient ?? file.Gradient ?? 1;
        return ([.. trips.Zip(Transfers(), (trip, transfer) => trip + 2 * transfer / gradient)], source);

        double RoundTrip(int e) =>
            SourceOf(e) switch
            {
                (LinkWeight.Latency, var latency) => model.With(2 * latency),
                (LinkWeight.Time, var time) => time * ((file.Gradient ?? 1) / model.Gradient ?? 1),
                (_, var length) => model.With((model.Distance ?? ExchangeTimes.PerKilometre) * length),
                null => places.IsEmpty ? double.NaN : model.Between(places[file.Graph.Edges[e].I], places[file.Graph.Edges[e].J]),
            };
    }

    /// <summary>Names the measured columns that the rule leaves unused, and a size of messages that it assumes.</summary>
    public IEnumerable<string> Notes()
    {
        string name = file.Graph.Name;
        HashSet<LinkWeight?> used = [.. Edges.Select(e => SourceOf(e)?.Column)];
        bool hasDelays = !used.Contains(null) || file.Graph.Places.Any(place => place.IsOnEarth);
        if (TimesIncludeBytes)
            yield return $"{name}: the latencies and bandwidths are not used, since the times include them";
        else if (file.Latencies is not null && !used.Contains(LinkWeight.Latency))
            yield return $"{name}: the latencies are not used, but {NameOfSource(hasPlaces: true)}";
        if (file.Times is not null && !used.Contains(LinkWeight.Time))
            yield return $"{name}: the {(HasRoundTrips ? "round trips" : "costs")} are not used as times, but {NameOfSource(hasPlaces: true)}";
        if (file is { Bandwidths: not null, HasBandwidthUnit: false } && hasDelays)
            yield return $"{name}: the bandwidths add no time, since they have no unit; give their column a name such as bandwidth_mbps";
        if (CountsBytes && bytes is null && hasDelays)
            yield return $"{name}: the bandwidths count for a model of {UsualParameters} parameters; --parameters gives the size of yours";
    }

    /// <summary>The file's measured columns in words.</summary>
    public IEnumerable<string> MeasuredColumns()
    {
        if (file.Latencies is not null)
            yield return "latencies";
        if (HasRoundTrips)
            yield return "round trips";
        if (file.Bandwidths is not null)
            yield return "bandwidths";
    }

    /// <summary>The first column that has a number for an edge, with that number.</summary>
    private (LinkWeight Column, double Value)? SourceOf(int edge)
    {
        foreach (LinkWeight column in Order)
        {
            ImmutableArray<double>? values = column switch
            {
                LinkWeight.Latency => file.Latencies,
                LinkWeight.Time => file.Times,
                _ => file.Lengths,
            };
            if (values?[edge] is { } value and not double.NaN)
                return (column, value);
        }
        return null;
    }

    /// <summary>The milliseconds for which a message occupies each edge.</summary>
    public IEnumerable<double> Transfers()
    {
        double bits = 8.0 * (bytes ?? sizeof(double) * UsualParameters);
        return CountsBytes ? file.Bandwidths!.Value.Select(bitsPerSecond => 1e3 * bits / bitsPerSecond) : Edges.Select(_ => 0.0);
    }

    private string NameOfSource(bool hasPlaces)
    {
        int unknown = file.Graph.Places.Count(place => !place.IsKnown);
        return Order.FirstOrDefault(column => Edges.Any(e => SourceOf(e)?.Column == column), LinkWeight.Ignore) switch
        {
            LinkWeight.Latency => "the latencies of the links",
            LinkWeight.Time => "the times of the links",
            LinkWeight.Length => "the lengths of the links",
            _ when !hasPlaces => "",
            _ => "the distances of the places" + (unknown > 0 ? $" ({unknown} unknown, taken to lie between their neighbours)" : ""),
        };
    }
}
