using System.Text.RegularExpressions;
using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>What the name of a column or an attribute says of the numbers at links: their meaning and their unit.</summary>
/// <param name="Weight">The meaning.</param>
/// <param name="Factor">Turns the numbers into milliseconds, kilometres or bits per second.</param>
internal readonly partial record struct LinkColumn(LinkWeight Weight, double Factor)
{
    /// <summary>Whether the name states a unit.</summary>
    public bool HasUnit { get; private init; }

    /// <summary>Whether the numbers are the least or the greatest of several measurements.</summary>
    public bool IsExtreme { get; private init; }

    /// <summary>Whether the name is only a statistic or a unit, which tools that ping use for the round trip.</summary>
    public bool IsBare { get; private init; }

    /// <summary>Reads a name that has no unit beside its word.</summary>
    public static LinkColumn? OfWord(string name) =>
        LinkNumbers.Meaning(name) is { } weight
            ? new(weight, 1) { HasUnit = name.Equals("LinkSpeedRaw", StringComparison.OrdinalIgnoreCase) }
            : null;

    /// <summary>Reads a name such as <c>latency_ms</c>, <c>RTT (µs)</c> or <c>bandwidthMbps</c>; null where the meaning or the unit is unknown.</summary>
    public static LinkColumn? Of(string name) => Of(name, WordsOf(name), LinkNumbers.Meaning);

    /// <summary>The same with the spellings of tools that measure networks, and with the user's keys <c>columns</c> and <c>weight</c>.</summary>
    public static LinkColumn? OfTable(string name, GraphReading reading)
    {
        if (reading.Columns?.Contains(name, StringComparer.OrdinalIgnoreCase) == false)
            return null;
        string[] words = [.. WordsOf(name).Where(word => word != "median")];
        if ((OfWord(name) ?? Of(name, words, MeaningInTools)) is { } known)
            return known;
        string[] plain = [.. words.Where(word => word is not ("min" or "minimum" or "max" or "maximum" or "best" or "worst"))];
        if (Of(name, plain, MeaningInTools) is { Weight: LinkWeight.Time or LinkWeight.Latency } extreme)
            return extreme with { IsExtreme = true };
        if (reading is not { Columns: not null, Weight: not null } && OfBare(name, string.Concat(words)) is { } bare)
            return bare;
        return reading.Columns is null ? null : OfChosen(name, words, reading);
    }

    /// <summary>The measurement that some word or unit in an unknown name suggests; null for none. Only the user can confirm it.</summary>
    public static LinkWeight? HintOf(string name) =>
        HintOfWords(name)
        ?? ((LinkWeight?[])[LinkWeight.Bandwidth, LinkWeight.Time]).FirstOrDefault(kind =>
            UnitsIn(WordsOf(name), isAnywhere: true).Any(unit => FactorOf(kind!.Value, unit) is not null)
        );

    /// <summary>The same without the units.</summary>
    public static LinkWeight? HintOfWords(string name) =>
        WordsOf(name)
            .Select(MeaningInTools)
            .FirstOrDefault(meaning => meaning is LinkWeight.Time or LinkWeight.Latency or LinkWeight.Bandwidth or LinkWeight.Length);

    /// <summary>Reads an unknown name that the user has chosen, such as p50_rtt_ms. A <c>weight</c> makes no time of a bandwidth.</summary>
    private static LinkColumn? OfChosen(string name, string[] words, GraphReading reading)
    {
        bool takesHints = reading.Follows(Editions.UnreadNumbers);
        LinkWeight? hint = takesHints ? HintOf(name) : null;
        bool isBesideTimes = hint is LinkWeight.Bandwidth or LinkWeight.Length && reading.Weight is LinkWeight.Time or LinkWeight.Latency;
        if ((isBesideTimes ? hint : reading.Weight ?? hint) is not { } weight)
            return null;
        return UnitsIn(words, takesHints).Select(unit => FactorOf(weight, unit)).FirstOrDefault(each => each > 0) is { } factor
            ? new(weight, factor * BitsIn(weight, name)) { HasUnit = true }
            : new(weight, 1);
    }

    /// <summary>What may be the unit of a name: its last words together, and then each word alone.</summary>
    private static IEnumerable<string> UnitsIn(string[] words, bool isAnywhere) =>
        words.Select((_, k) => string.Concat(words[k..])).Concat(isAnywhere ? words : []);

    /// <summary>Reads a name such as <c>avg</c>, <c>avg_ms</c> or <c>milliseconds</c>. Whole seconds are rather the length of a test.</summary>
    private static LinkColumn? OfBare(string name, string unit) =>
        name.ToLowerInvariant() is "avg" or "average" or "mean" or "median" ? new(LinkWeight.Time, 1) { IsBare = true }
        : FactorOf(LinkWeight.Time, unit) is <= 1 and var factor ? new(LinkWeight.Time, factor) { IsBare = true, HasUnit = true }
        : null;

    private static LinkWeight? MeaningInTools(string word) =>
        word switch
        {
            "ping" or "pingtime" or "pingrtt" or "roundtrip" or "roundtriptime" or "responsetime" => LinkWeight.Time,
            "owd" or "onewaydelay" or "onewaylatency" => LinkWeight.Latency,
            "throughput" or "goodput" or "bitrate" or "bw" => LinkWeight.Bandwidth,
            _ => LinkNumbers.Meaning(word),
        };

    /// <summary>The words of a name, in small letters.</summary>
    public static string[] WordsOf(string name) =>
        [
            .. Word()
                .Matches(name)
                .Select(word => word.Value.ToLowerInvariant())
                .Where(word => word is not ("avg" or "mean" or "average" or "in")),
        ];

    private static LinkColumn? Of(string name, string[] words, Func<string, LinkWeight?> meaning)
    {
        for (int count = words.Length; count > 0; count--)
        {
            if (meaning(string.Concat(words[..count])) is not { } weight)
                continue;
            string unit = string.Concat(words[count..]);
            // A rate in bits is a bandwidth, not a rate of exchanges.
            weight =
                weight == LinkWeight.Rate && unit != "" && FactorOf(LinkWeight.Bandwidth, unit) is not null ? LinkWeight.Bandwidth : weight;
            return unit == "" ? new(weight, 1)
                : FactorOf(weight, unit) is { } factor ? new(weight, factor * BitsIn(weight, name)) { HasUnit = true }
                : null;
        }
        return null;
    }

    /// <summary>The factor of a unit as people write it behind a number, such as <c>Mbits/sec</c>; null where it is unknown.</summary>
    public static double? FactorOfUnit(LinkWeight weight, string unit) =>
        FactorOf(weight, PerSecond().Replace(unit.ToLowerInvariant(), "s")) * BitsIn(weight, unit);

    /// <summary>MB/s and MBps count bytes, while Mb/s and Mbps count bits.</summary>
    private static int BitsIn(LinkWeight weight, string text) => weight == LinkWeight.Bandwidth && Bytes().IsMatch(text) ? 8 : 1;

    private static double? FactorOf(LinkWeight weight, string unit) =>
        (weight, unit) switch
        {
            (LinkWeight.Time or LinkWeight.Latency, "ns" or "nanoseconds") => 1e-6,
            (LinkWeight.Time or LinkWeight.Latency, "us" or "µs" or "μs" or "usec" or "microseconds") => 1e-3,
            (LinkWeight.Time or LinkWeight.Latency, "ms" or "msec" or "millis" or "milliseconds") => 1,
            (LinkWeight.Time or LinkWeight.Latency, "s" or "sec" or "secs" or "seconds") => 1e3,
            (LinkWeight.Length, "m" or "meters" or "metres") => 1e-3,
            (LinkWeight.Length, "km" or "kilometers" or "kilometres") => 1,
            (LinkWeight.Length, "mi" or "miles") => 1.609344,
            (LinkWeight.Bandwidth, "bps" or "bits") => 1,
            (LinkWeight.Bandwidth, "kbps" or "kbit" or "kbits" or "kbs") => 1e3,
            (LinkWeight.Bandwidth, "mbps" or "mbit" or "mbits" or "mbs") => 1e6,
            (LinkWeight.Bandwidth, "gbps" or "gbit" or "gbits" or "gbs") => 1e9,
            (LinkWeight.Cost or LinkWeight.Price, "eur" or "usd" or "gbp" or "chf") => 1,
            (LinkWeight.Cost, "ms") => 1,
            _ => null,
        };

    [GeneratedRegex(@"(?<!\p{Ll}{2})B[p/_]s\b")]
    private static partial Regex Bytes();

    [GeneratedRegex("(?<=b|bit)s?/s(ec)?$")]
    private static partial Regex PerSecond();

    [GeneratedRegex(@"\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+")]
    private static partial Regex Word();
}
