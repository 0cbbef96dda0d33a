using System.Text.Json;
using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>Where the user says how a file of links is read.</summary>
internal enum ReadingKeys
{
    /// <summary>The options of a command, such as <c>--columns</c>.</summary>
    Options,

    /// <summary>The section <c>graph</c> of an experiment.</summary>
    Graph,

    /// <summary>The section <c>links</c>, which has no <c>weight</c>: an unknown name has round trips there.</summary>
    Links,
}

/// <summary>Numbers at a file's links that are not used, and may be measurements. They leave the graph right, but not its times.</summary>
/// <param name="Source">The file.</param>
/// <param name="Found">What the numbers are, in words.</param>
/// <param name="Choices">The keys that would settle them.</param>
internal sealed record UnreadNumbers(string Source, string Found, UnreadNumbers.Choice[] Choices)
{
    /// <summary>A refusal offers at most so many columns for the times.</summary>
    private const int MostTimes = 3;

    private static readonly Choice s_ignoring = new([], LinkWeight.Ignore, "ignores all numbers");

    /// <summary>Whether they have no name, so that only <c>weight</c> can tell what they are.</summary>
    public bool AreUnnamed { get; private init; }

    /// <summary>The columns of numbers that a header does not explain; null for none, and where the user has chosen the columns.</summary>
    public static UnreadNumbers? InTable(GraphText file, string[] names, LinkHeader header, IEnumerable<string[]> rows)
    {
        if (file.Reading is { Columns: not null } or { Weight: LinkWeight.Ignore })
            return null;
        int[] used = [.. Enumerable.Range(0, names.Length).Where(k => header.Columns[k] is { Weight: not LinkWeight.Ignore })];
        HashSet<LinkWeight> known = [.. used.Select(k => KindOf(header.Columns[k]!.Value.Weight))];
        Column[] unread =
        [
            .. from k in Enumerable.Range(0, names.Length)
            where k != header.From && k != header.To && names[k] != "" && LinkColumn.OfTable(names[k], file.Reading) is null
            let column = Column.Of(names[k], rows.Select(row => row[k]), file.Reading)
            where column is not null && !column.IsBookkeeping(known.Contains(LinkWeight.Time))
            select column,
        ];
        return Of(file.Name, unread, [.. used.Select(k => names[k])], known);
    }

    /// <summary>
    /// The same for the attributes of a file without times. Programs add ids and colours there, so an attribute counts only if its name
    /// suggests a time, or if it has fractions and not even lengths or places tell the times.
    /// </summary>
    public static UnreadNumbers? InAttributes(GraphDraft draft, GraphFile read)
    {
        if (draft.Reading is { Columns: not null } or { Weight: not null } || (read.Times ?? read.Latencies) is not null)
            return null;
        bool hasDistances = read.Lengths is not null || !read.Graph.Places.IsEmpty;
        Column[] unread =
        [
            .. from attribute in draft.UnknownAttributes
            let column = Column.Of(attribute.Key, attribute.Value, draft.Reading)
            where column is { Name: not "" } && !column.IsBookkeeping(hasTimes: false)
            where column.SuggestsTime || (column is { Hint: null, HasFractions: true, Varies: true } && !hasDistances)
            select column,
        ];
        string[] kept = draft.KnownAttributes;
        return Of(draft.Name, unread, kept, [.. kept.Select(name => KindOf(draft.ColumnOf(name)!.Value.Weight))]);
    }

    /// <summary>Numbers without a name, or too few round trips, in a file that gives no other times; else null.</summary>
    public static UnreadNumbers? InLinks(GraphDraft draft, GraphFile read)
    {
        if (read.Weight is not null || (read.Times ?? read.Latencies ?? read.Lengths) is not null || !read.Graph.Places.IsEmpty)
            return null;
        if (HasNumbers(LinkWeight.Time))
            return new(draft.Name, "round trips for at most half of the links", [s_ignoring]);
        Choice[] choices =
        [
            new([], LinkWeight.Time, "reads them as round trips in ms"),
            new([], LinkWeight.Latency, "as one way"),
            s_ignoring,
        ];
        return HasNumbers(LinkWeight.Ignore)
            ? new(draft.Name, "numbers of unknown meaning at the links", choices) { AreUnnamed = true }
            : null;

        bool HasNumbers(LinkWeight weight) =>
            draft.Numbers.Of(weight, draft.Links.Count)?.Where((_, link) => !draft.IsLoop(link)).Any(number => number > 0) == true;
    }

    /// <summary>The mistake of a command that needs times, with the keys of each choice.</summary>
    public InputException Refusal(ReadingKeys keys)
    {
        string[] cures =
        [
            .. Choices
                .Where(choice => keys != ReadingKeys.Links || choice.Columns.Length > 0)
                .Select(choice => $"; {choice.In(keys)} {choice.Effect}"),
        ];
        return InputException.At(Source, Found, $"measurements with names such as rtt_ms or bandwidth_mbps{string.Concat(cures)}");
    }

    /// <summary>A latency and a round trip answer the same question.</summary>
    private static LinkWeight KindOf(LinkWeight weight) => weight == LinkWeight.Latency ? LinkWeight.Time : weight;

    /// <summary>Null where no column is unread. The columns <paramref name="kept"/> have the <paramref name="known"/> meanings.</summary>
    private static UnreadNumbers? Of(string source, Column[] unread, string[] kept, HashSet<LinkWeight> known)
    {
        if (unread.Length == 0)
            return null;
        Choice leaving = kept.Length == 0 ? s_ignoring : new(kept, null, $"leaves {(unread.Length == 1 ? "it" : "them")} out");
        string found = $"numbers of unknown meaning in {WordList.Of([.. unread.Select(column => column.Name)])}";
        return new(source, found, [.. Reading(unread, kept, known), leaving]);
    }

    /// <summary>The choices that add the measurements which the table lacks: one for each column that may have its times.</summary>
    private static IEnumerable<Choice> Reading(Column[] unread, string[] kept, HashSet<LinkWeight> known)
    {
        Column[] others =
        [
            .. from column in unread
            where column is { SuggestsTime: false, Hint: { } hint } && !known.Contains(hint)
            group column by column.Hint into alike
            select Typical(alike),
        ];
        Column[] times = known.Contains(LinkWeight.Time) ? [] : MayBeTimes(unread);
        if (times.Length == 0 && others.Length > 0)
            return [Adding(others)];
        return times.Select(time => Adding([time, .. others]));

        Choice Adding(Column[] added) =>
            new(
                [.. added.Select(column => column.Name), .. kept],
                added[0].Hint is null ? LinkWeight.Time : null,
                $"reads {string.Join(" and ", added.Select(column => $"{column.Name} as {WordsFor(column.Hint ?? LinkWeight.Time)}"))}"
            );
    }

    /// <summary>A word such as rtt settles it. Else there are a few, of which those with a unit and with fractions come first.</summary>
    private static Column[] MayBeTimes(Column[] unread)
    {
        Column[] hinted = Array.FindAll(unread, column => column.SuggestsTime);
        Column? typical = hinted.Length == 0 ? null : Typical(hinted);
        if (typical is { HasKnownWord: true })
            return [typical];
        return
        [
            .. unread
                .Where(column => column.SuggestsTime || column.Hint is null)
                .OrderByDescending(column => (column == typical, column.Varies, column.SuggestsTime, column.HasFractions, column.Mean))
                .Take(MostTimes),
        ];
    }

    /// <summary>
    /// A name with a known word goes before one with only a unit. Of several percentiles, the middle one counts. Far smaller numbers are
    /// a spread, such as the jitter.
    /// </summary>
    private static Column Typical(IEnumerable<Column> alike)
    {
        Column[] clearest = [.. alike.GroupBy(column => column.HasKnownWord).MaxBy(same => same.Key)!.OrderBy(column => column.Mean)];
        Column[] ascending = Array.FindAll(clearest, column => column == clearest[^1] || column.Mean >= clearest[^1].Mean / 5);
        return Array.Find(clearest, column => column.Name.Contains("50", StringComparison.Ordinal))
            ?? ascending[(ascending.Length - 1) / 2];
    }

    private static string WordsFor(LinkWeight weight) =>
        weight switch
        {
            LinkWeight.Time => "round trips",
            LinkWeight.Latency => "one way",
            LinkWeight.Bandwidth => "bandwidths",
            _ => "lengths",
        };

    /// <summary>Values of the keys <c>columns</c> and <c>weight</c>, and what they do.</summary>
    internal sealed record Choice(string[] Columns, LinkWeight? Weight, string Effect)
    {
        /// <summary>The keys as the user would write them.</summary>
        public string In(ReadingKeys keys)
        {
            string section = keys == ReadingKeys.Graph ? "graph" : "links";
            string? weight = keys == ReadingKeys.Links ? null : Weight?.ToString().ToLowerInvariant();
            bool areOptions = keys == ReadingKeys.Options;
            List<string> words = [];
            if (Columns.Length > 0 && areOptions)
                words.Add($"--columns {ShellWord.Of(string.Join(',', Columns))}");
            else if (Columns.Length > 0)
                words.Add($"{section}.columns: [{string.Join(", ", Columns.Select(InYaml))}]");
            if (weight is not null)
                words.Add(areOptions ? $"--weight {weight}" : $"{section}.weight: {weight}");
            return string.Join(areOptions ? " " : " with ", words);
        }

        private static string InYaml(string name) =>
            name.All(letter => char.IsLetterOrDigit(letter) || letter == '_') ? name : JsonSerializer.Serialize(name);
    }

    /// <summary>A column of numbers whose name has no known meaning.</summary>
    private sealed record Column(string Name, double Mean, LinkWeight? Hint)
    {
        public bool HasFractions { get; private init; }

        public bool Varies { get; private init; }

        public bool SuggestsTime => Hint is LinkWeight.Time or LinkWeight.Latency;

        public bool HasKnownWord => LinkColumn.HintOfWords(Name) is not null;

        /// <summary>Null unless most of the filled cells are numbers.</summary>
        public static Column? Of(string name, IEnumerable<string> cells, GraphReading reading)
        {
            double[] values = [.. cells.Select(ValueOf).OfType<double>()];
            double[] numbers = Array.FindAll(values, double.IsFinite);
            if (2 * numbers.Length <= values.Length)
                return null;
            return new(name, numbers.Average(), LinkColumn.HintOf(name, reading))
            {
                HasFractions = !numbers.All(double.IsInteger),
                Varies = numbers.Min() < numbers.Max(),
            };
        }

        /// <summary>Whether it counts packets, or has ports or dates. A name such as p50_time may be the table's only round trip.</summary>
        public bool IsBookkeeping(bool hasTimes) =>
            (LinkEnds.IsOther(Name) || LostPings.Reads(Name))
            && (Hint is null || (Hint == LinkWeight.Time && (hasTimes || Mean >= LinkHeader.LeastStamp)));

        /// <summary>NaN for a text, and null for the sign of a missing or failed measurement.</summary>
        private static double? ValueOf(string cell) =>
            (LinkMeasurements.ValueOf(cell) ?? CellUnits.ValueOf(cell, null)) is not { } value ? double.NaN
            : double.IsFinite(value) ? value
            : null;
    }
}
