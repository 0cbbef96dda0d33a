using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>Finds the two columns of a table that have the ends of its links: by their names, or else by their cells.</summary>
internal static class LinkEnds
{
    private static readonly string[] s_from = ["source", "src", "from", "origin"];
    private static readonly string[] s_to = ["target", "destination", "dest", "dst", "to"];

    /// <summary>Words that nodes may have in their names too, so they do not make a line a header.</summary>
    private static readonly (string From, string To)[] s_weak =
    [
        ("start", "end"),
        ("sender", "receiver"),
        ("sending", "receiving"),
        ("client", "server"),
        ("local", "remote"),
        ("probe", "target"),
        ("u", "v"),
        ("i", "j"),
        ("1", "2"),
        ("a", "b"),
    ];

    /// <summary>What stands beside such a word in the name of an end, as in src_region.</summary>
    private static readonly string[] s_nodes =
    [
        .. "id name node nodeid host hostname ip addr address site region zone az dc datacenter city state location server".Split(' '),
    ];

    /// <summary>The last words of columns that tell nothing of nodes, unless they come as a pair with a word of <see cref="s_nodes"/>.</summary>
    private static readonly string[] s_others =
    [
        .. "time timestamp datetime date day weekday port tier ping status state result loss ttl seq size bytes packets protocol".Split(
            ' '
        ),
    ];

    /// <summary>Whether some fields surely name both ends, so that their line is a header.</summary>
    public static bool AreNamedIn(string[] fields, GraphReading reading) =>
        reading.Ends is { } ends
            ? ends.All(end => LinkHeader.IndexOf(fields, end) >= 0)
            : Pairs(fields, s_from, s_to).Any(pair => pair.Stem == "" || s_nodes.Contains(pair.Stem));

    /// <summary>The columns of the ends.</summary>
    /// <param name="file">The table.</param>
    /// <param name="line">The line of its header.</param>
    /// <param name="names">The names of its columns.</param>
    /// <param name="free">The columns that have no measurements.</param>
    /// <param name="rows">The cells below the header.</param>
    /// <exception cref="InputException">No pair of columns fits, or several do.</exception>
    public static (int From, int To) Of(GraphText file, int line, string[] names, int[] free, IEnumerable<string[]> rows)
    {
        if (file.Reading.Ends is { } given)
        {
            int[] ends = [.. given.Select(end => LinkHeader.Require(file, line, names, end, "ends"))];
            return ends is [var from, var to] && from != to
                ? (from, to)
                : throw file.Wrong(line, $"'ends' with {WordList.Of(given)}", "the names of two columns");
        }
        (int From, int To)[] pairs = ByNames([.. names.Select((name, k) => free.Contains(k) ? name : "")]);
        int[] open = Array.FindAll(free, k => names[k] != "" && !IsOther(names[k]));
        // The ends of a star share no value, so its table is known only by their usual place.
        if (pairs.Length == 0)
            pairs = open is [0, 1] ? [(0, 1)] : ByCells(open, rows);
        if (pairs is [var only])
            return only;
        string found =
            pairs.Length == 0
                ? $"the columns {WordList.Of(names)}"
                : $"several pairs of columns ({WordList.Of([.. pairs.Select(pair => $"{names[pair.From]} with {names[pair.To]}")], 3)})";
        string example = pairs is [var first, ..] ? $", as with {Option(names, first.From, first.To)}" : "";
        throw file.Wrong(
            line,
            found,
            $"one pair for the ends of links, such as source and target; rename them, or name them in 'ends'{example}"
        );
    }

    /// <summary>
    /// Refuses ends that share no node although another pair of columns does, of which only one has addresses, or that are the names in a
    /// log of pings. Each machine would become two nodes.
    /// </summary>
    public static void RequireSameNodes(GraphText file, int line, string[] names, LinkHeader header, IEnumerable<string[]> rows)
    {
        HashSet<string> from = ValuesOf(header.From, rows);
        HashSet<string> to = ValuesOf(header.To, rows);
        if (file.Reading.Ends is not null || from.Overlaps(to))
            return;
        (int From, int To)[] others = OtherEnds(names, header, rows);
        // One machine that pings others is a star.
        bool isStar = from.Count <= 1 || to.Count <= 1;
        bool areNumbered = from.Concat(to).All(name => name.All(char.IsAsciiDigit));
        bool hasPings = RepeatedPings.ArePings(weight => header.Columns.Any(column => column?.Weight == weight));
        bool areUnlike = from.All(IsAddress) != to.All(IsAddress) || (hasPings && !areNumbered);
        if (others.Length == 0 && (isStar || !areUnlike))
            return;
        string found = $"no node that stands both in {names[header.From]} and in {names[header.To]}";
        string cure = others is [var other, ..]
            ? $"{Option(names, other.From, other.To)} takes columns that share their nodes"
            : "call each machine by one name in both";
        throw file.Wrong(
            line,
            found,
            $"the same nodes at both ends; {cure}, or {Option(names, header.From, header.To)} confirms two kinds of nodes (the key 'ends')"
        );
    }

    private static string Option(string[] names, int from, int to) => $"--ends {ShellWord.Of($"{names[from]},{names[to]}")}";

    /// <summary>The further pairs of columns that share values: those that are named as a pair, and else those of texts.</summary>
    private static (int From, int To)[] OtherEnds(string[] names, LinkHeader header, IEnumerable<string[]> rows)
    {
        int[] open =
        [
            .. Enumerable
                .Range(0, names.Length)
                .Where(k => k != header.From && k != header.To && header.Columns[k] is null && names[k] != "" && !IsOther(names[k])),
        ];
        int[] texts = Array.FindAll(open, k => !ValuesOf(k, rows).All(CellUnits.IsMeasurement));
        IEnumerable<(int From, int To)> named = ByNames([.. names.Select((name, k) => open.Contains(k) ? name : "")]);
        return
        [
            .. named.Concat(ByCells(texts, rows)).Where(pair => ValuesOf(pair.From, rows).Intersect(ValuesOf(pair.To, rows)).Skip(1).Any()),
        ];
    }

    private static HashSet<string> ValuesOf(int column, IEnumerable<string[]> rows) =>
        [.. rows.Select(row => row[column]).Where(cell => cell != "")];

    /// <summary>The parser of addresses would take a plain number for one.</summary>
    private static bool IsAddress(string cell) =>
        (cell.Count(letter => letter == '.') == 3 || cell.Contains(':')) && System.Net.IPAddress.TryParse(cell, out _);

    /// <summary>Whether a name is like src_port or srcport, and not like airport.</summary>
    public static bool IsOther(string name) =>
        LinkColumn.WordsOf(name).TakeLast(1).Any(s_others.Contains)
        || Stems([name], [.. s_from, .. s_to, "start", "end"]).Any(each => s_others.Contains(each.Stem));

    /// <summary>The pairs of the clearest kind: bare words come before src_region, and that before src_pop.</summary>
    private static (int From, int To)[] ByNames(string[] names)
    {
        Pair[] strong = [.. Pairs(names, s_from, s_to)];
        Pair[] weak = [.. s_weak.SelectMany(words => Pairs(names, [words.From], [words.To]))];
        IEnumerable<Pair> mixed =
            from start in Stems(names, s_from)
            from end in Stems(names, s_to)
            where ((string[])[start.Stem, end.Stem]).All(stem => stem == "" || s_nodes.Contains(stem))
            select new Pair(start.Column, end.Column, "");
        IEnumerable<Pair>[] kinds =
        [
            strong.Where(pair => pair.Stem == ""),
            strong.Concat(weak).Where(pair => s_nodes.Contains(pair.Stem)),
            mixed,
            weak.Where(pair => pair.Stem == ""),
            strong.Where(pair => !IsOther(names[pair.From]) && !IsOther(names[pair.To])),
        ];
        return [.. kinds.FirstOrDefault(kind => kind.Any(), []).Select(pair => (pair.From, pair.To)).Distinct()];
    }

    /// <summary>The pairs of columns that share a value, as the ends of most networks do.</summary>
    private static (int From, int To)[] ByCells(int[] columns, IEnumerable<string[]> rows)
    {
        HashSet<string>[] values = [.. columns.Select(k => ValuesOf(k, rows))];
        return
        [
            .. from second in Enumerable.Range(0, columns.Length)
            from first in Enumerable.Range(0, second)
            where values[first].Overlaps(values[second])
            select (columns[first], columns[second]),
        ];
    }

    /// <summary>The pairs of names that differ only by a word for each end.</summary>
    private static IEnumerable<Pair> Pairs(string[] names, string[] fromWords, string[] toWords) =>
        from start in Stems(names, fromWords)
        join end in Stems(names, toWords) on start.Stem equals end.Stem
        select new Pair(start.Column, end.Column, start.Stem);

    /// <summary>What is left of the names that begin or end with one of some words.</summary>
    private static IEnumerable<(int Column, string Stem)> Stems(string[] names, string[] words)
    {
        foreach ((int column, string name) in names.Select(Letters).Index())
        {
            if (words.FirstOrDefault(word => name.StartsWith(word, StringComparison.Ordinal)) is { } prefix)
                yield return (column, name[prefix.Length..]);
            if (words.FirstOrDefault(word => name.EndsWith(word, StringComparison.Ordinal)) is { } suffix)
                yield return (column, name[..^suffix.Length]);
        }
    }

    private static string Letters(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToLowerInvariant();

    private sealed record Pair(int From, int To, string Stem);
}
