using System.Text.RegularExpressions;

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

    /// <summary>The measurement that a word or the unit of an unknown name suggests; null for none. Only the user can confirm it.</summary>
    public static LinkWeight? HintOf(string name, GraphReading reading)
    {
        string[] words = WithoutStatistic(WordsOf(name));
        LinkWeight? ofUnit = ((LinkWeight?[])[LinkWeight.Bandwidth, LinkWeight.Time]).FirstOrDefault(kind =>
            FactorAtEnd(kind!.Value, words) is not null
        );
        return HintOfWords(name) switch
        {
            null => ofUnit,
            LinkWeight.Length when ofUnit == LinkWeight.Time => LinkWeight.Time,
            LinkWeight.Latency when reading.HasOnlyRoundTrips => LinkWeight.Time,
            var hint => hint,
        };
    }

    /// <summary>The same by the words alone. Neighbouring words go first, so that round_trip_latency has round trips.</summary>
    public static LinkWeight? HintOfWords(string name)
    {
        string[] words = WordsOf(name);
        IEnumerable<LinkWeight?> meanings =
            from length in (int[])[3, 2, 1]
            from start in Enumerable.Range(0, Math.Max(0, words.Length - length + 1))
            select MeaningInTools(string.Concat(words[start..(start + length)]));
        return meanings.FirstOrDefault(each => each is LinkWeight.Time or LinkWeight.Latency or LinkWeight.Bandwidth or LinkWeight.Length);
    }

    /// <summary>Reads an unknown name that the user has chosen, such as p50_rtt_ms.</summary>
    private static LinkColumn? OfChosen(string name, string[] words, GraphReading reading)
    {
        if (MeaningOfChosen(name, reading) is not { } weight)
            return null;
        return FactorAtEnd(weight, WithoutStatistic(words)) is { } factor
            ? new(weight, factor * BitsIn(weight, name)) { HasUnit = true }
            : new(weight, 1);
    }

    /// <summary>The user's <c>weight</c> wins. But it makes no time of a bandwidth, nor of a length beside a column of times.</summary>
    private static LinkWeight? MeaningOfChosen(string name, GraphReading reading)
    {
        LinkWeight? hint = HintOf(name, reading);
        bool isBesideTimes = reading.Columns!.Any(other => HintOf(other, reading) is not (LinkWeight.Bandwidth or LinkWeight.Length));
        bool isNoTime = hint == LinkWeight.Bandwidth || (hint == LinkWeight.Length && isBesideTimes);
        return isNoTime && reading.Weight is LinkWeight.Time or LinkWeight.Latency ? hint : reading.Weight ?? hint;
    }

    /// <summary>The factor of the unit that ends a name; null for none. Elsewhere, a word such as "us" may be a place.</summary>
    private static double? FactorAtEnd(LinkWeight weight, string[] words) =>
        words.Select((_, k) => FactorOf(weight, string.Concat(words[k..]))).FirstOrDefault(factor => factor > 0);

    /// <summary>The words before a statistic that follows the unit, as in rtt_us_p50. Digits are no words.</summary>
    private static string[] WithoutStatistic(string[] words) =>
        words is [.. var rest, "p" or "th" or "percentile" or "median" or "min" or "max"] ? WithoutStatistic(rest) : words;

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
