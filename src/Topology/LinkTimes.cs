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

    private static readonly LinkWeight[] s_latenciesFirst = [LinkWeight.Latency, LinkWeight.Time, LinkWeight.Length];
    private static readonly LinkWeight[] s_roundTripsFirst = [LinkWeight.Time, LinkWeight.Latency, LinkWeight.Length];

    /// <summary>The file's measured columns in words.</summary>
    public static string[] MeasuredColumns(GraphFile file)
    {
        (bool IsThere, string Name)[] columns =
        [
            (file.Latencies is not null, "latencies"),
            (file.HasRoundTrips, "round trips"),
            (file.Bandwidths is not null, "bandwidths"),
        ];
        return [.. columns.Where(column => column.IsThere).Select(column => column.Name)];
    }

    /// <summary>The allowances of whole exchanges; null where single messages are timed.</summary>
    public ExchangeTimes? Model { get; init; }

    private bool CountsBytes => file is { Bandwidths: not null, HasBandwidthUnit: true } && !TimesIncludeBytes;

    private bool HasAllColumns => file is { HasRoundTrips: true, Latencies: not null, Bandwidths: not null, HasBandwidthUnit: true };

    /// <summary>A cluster with a large model writes all three columns. Its times are of whole exchanges, and so stand for a message of unknown size.</summary>
    private bool TimesIncludeBytes =>
        HasAllColumns && bytes is null && file.Weight != LinkWeight.Latency && Edges.All(e => file.Times!.Value[e] >= 2 * TransferOf(e));

    private IEnumerable<int> Edges => Enumerable.Range(0, file.Graph.Edges.Length);

    /// <summary>The places that stand in for missing numbers; empty for none.</summary>
    private Place[] Places =>
        field ??=
            (Model is not null && file.Weight == LinkWeight.Bandwidth) || (Edges.Any() && Edges.All(e => SourceOf(e) is not null))
                ? []
                : [.. (Model ?? new()).PlacesOf(file.Graph)];

    private bool HasDelays => Places.Length > 0 || Edges.All(e => SourceOf(e) is not null);

    /// <summary>
    /// The columns in the order in which a link is looked up. The one that the user has named comes first, and else the direct measurement:
    /// the latency of a message, or the round trip of an exchange. Costs time a message only where no distance does.
    /// </summary>
    private LinkWeight[] Order =>
        field ??= file.Weight switch
        {
            LinkWeight.Length => [LinkWeight.Length],
            LinkWeight.Time => s_roundTripsFirst,
            LinkWeight.Latency => s_latenciesFirst,
            _ when Model is not null => HasAllColumns && !TimesIncludeBytes ? s_latenciesFirst : s_roundTripsFirst,
            _ when file.HasRoundTrips || (file.Lengths is null && !file.Graph.Places.Any(place => place.IsOnEarth)) => s_latenciesFirst,
            _ => [LinkWeight.Latency, LinkWeight.Length],
        };

    /// <summary>The milliseconds of a message on each edge; null where one is not known.</summary>
    public ImmutableArray<double>? OfMessages()
    {
        if (HasDelays)
            return [.. Edges.Zip(Transfers(), (e, transfer) => OneWay(e) + transfer)];
        return CountsBytes && bytes > 0 && Edges.All(e => SourceOf(e) is null) ? [.. Transfers()] : null;

        double OneWay(int e) =>
            SourceOf(e) switch
            {
                (LinkWeight.Latency, var latency) => latency,
                (LinkWeight.Time, var time) => time * (file.Gradient ?? 1) / 2,
                (_, var length) => length / Fibre,
                null => Places[file.Graph.Edges[e].I].Kilometres(Places[file.Graph.Edges[e].J]) / Fibre,
            };
    }

    /// <summary>The gradients that two messages take on each edge, with the allowances of <see cref="Model"/>, and their source in words.</summary>
    public (ImmutableArray<double> Times, string Source) OfExchanges()
    {
        const string Bandwidths = "the bandwidths of the links";
        (ExchangeTimes model, bool hasDelays) = (Model!, HasDelays);
        // Without a unit or a size, bandwidths still say how the links compare.
        if (!hasDelays && (!CountsBytes || bytes is null) && file is { Costs: { } slowness, Prices: null, Times: null })
            return ([.. slowness.Select(factor => factor * model.With(0))], Bandwidths);
        string source =
            !CountsBytes ? NameOfSource()
            : hasDelays ? $"{NameOfSource()} and the bandwidths"
            : Bandwidths;
        double gradient = model.Gradient ?? file.Gradient ?? 1;
        return ([.. Edges.Zip(Transfers(), (e, transfer) => (hasDelays ? RoundTrip(e) : model.With(0)) + 2 * transfer / gradient)], source);

        double RoundTrip(int e) =>
            SourceOf(e) switch
            {
                (LinkWeight.Latency, var latency) => model.With(2 * latency),
                (LinkWeight.Time, var time) => time * ((file.Gradient ?? 1) / model.Gradient ?? 1),
                (_, var length) => model.With((model.Distance ?? ExchangeTimes.PerKilometre) * length),
                null => model.Between(Places[file.Graph.Edges[e].I], Places[file.Graph.Edges[e].J]),
            };
    }

    /// <summary>The milliseconds for which a message occupies each edge.</summary>
    public IEnumerable<double> Transfers() => CountsBytes ? Edges.Select(TransferOf) : Edges.Select(_ => 0.0);

    /// <summary>Names the columns that the rule leaves unused, and the numbers that it assumes.</summary>
    public IEnumerable<string> Notes() => Remarks().Select(remark => $"{file.Graph.Name}: {remark}");

    private IEnumerable<string> Remarks()
    {
        if (CountsBytes && file.Bandwidths!.Value.Any(double.IsNaN))
            yield return "the given bandwidths add time, and links without one count as unlimited";
        if (CountsBytes && !HasDelays && Model is null)
            yield return "only the bandwidths give times: no latencies or round trips are known, so these count as 0";
        if (!HasDelays)
            yield break;
        HashSet<LinkWeight?> used = [.. Edges.Select(e => SourceOf(e)?.Column)];
        if (TimesIncludeBytes)
            yield return "its times count as whole exchanges; with --parameters, its latencies and bandwidths are used instead";
        else if (file.Latencies is not null && !used.Contains(LinkWeight.Latency))
            yield return $"the latencies are not used, but {NameOfSource()}";
        else if (file is { Latencies: not null, HasRoundTrips: false, Weight: null })
            yield return "its latencies count as one way; if they are round trips, call them rtt";
        if (file.Times is not null && !used.Contains(LinkWeight.Time))
            yield return $"the {(file.HasRoundTrips ? "round trips" : "costs")} are not used as times, but {NameOfSource()}";
        if (Model is null && !file.HasRoundTrips && used.Contains(LinkWeight.Time))
            yield return "its costs are read as round trips in milliseconds";
        if (Model is null && used.Contains(null) && file.Graph.Places.Count(place => !place.IsKnown) is > 0 and var unknown)
            yield return $"nodes without a place ({unknown}) are taken to lie between their neighbours";
        if (file is { Bandwidths: not null, HasBandwidthUnit: false })
            yield return "the bandwidths add no time, since they have no unit; give their column a name such as bandwidth_mbps";
        if (CountsBytes && bytes is null)
            yield return $"the bandwidths count for a model of {UsualParameters} parameters; --parameters gives the size of yours";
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

    private double TransferOf(int edge) =>
        file.Bandwidths!.Value[edge] is > 0 and var bitsPerSecond ? 8e3 * (bytes ?? sizeof(double) * UsualParameters) / bitsPerSecond : 0;

    private string NameOfSource()
    {
        int unknown = file.Graph.Places.Count(place => !place.IsKnown);
        return Order.FirstOrDefault(column => Edges.Any(e => SourceOf(e)?.Column == column), LinkWeight.Ignore) switch
        {
            _ when !HasDelays => "",
            LinkWeight.Latency => "the latencies of the links",
            LinkWeight.Time => "the times of the links",
            LinkWeight.Length => "the lengths of the links",
            _ when Places.Length == 0 => "",
            _ => "the distances of the places" + (unknown > 0 ? $" ({unknown} unknown, taken to lie between their neighbours)" : ""),
        };
    }
}
