using System.Text.RegularExpressions;
using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>What the columns of a table of links are. A table that leaves a doubt is refused.</summary>
/// <param name="From">The column of one end.</param>
/// <param name="To">The column of the other end.</param>
/// <param name="Columns">The meaning of each column; null where its cells do not count.</param>
internal sealed partial record LinkHeader(int From, int To, LinkColumn?[] Columns)
{
    /// <summary>No round trip takes so many milliseconds, and every Unix time since 1974 has more seconds.</summary>
    public const double LeastStamp = 1e8;

    /// <summary>The header in the first line of a table, with a note on what it leaves out; null where that line is a link.</summary>
    /// <exception cref="InputException">The ends are not clear, or two columns have one meaning.</exception>
    public static LinkHeader? Of(GraphText file, GraphDraft draft, string[] names)
    {
        if (ByNames(file, draft.Line, names) is not { } header)
            return null;
        string[] ignored = [.. names.Where((name, k) => name != "" && !header.Uses(k))];
        if (ignored.Length > 0 && file.Reading.Columns is null)
            draft.Notes.Add(
                $"these columns are ignored: {WordList.Of(ignored)}; one each of rate, cost, price, time or rtt (round trip), "
                    + "latency (one way), bandwidth and length counts, also with a unit as in rtt_ms"
            );
        if (file.Reading.Weight is null && Array.FindIndex(header.Columns, column => column?.IsBare == true) is >= 0 and var bare)
            draft.Notes.Add($"the column {names[bare]} is read as round trips; set 'weight' to confirm or change that");
        IEnumerable<string[]> rows = EdgeList.CellsBelow(file, draft.Line).Where(row => row.Length == names.Length);
        LinkEnds.RequireSameNodes(file, draft.Line, names, header, rows);
        draft.Unread = UnreadNumbers.InTable(file, names, header, rows);
        return header;
    }

    /// <summary>Whether a line with these fields names the ends of links or a measurement, as a header does.</summary>
    public static bool IsNamed(string[] fields, GraphReading reading) =>
        LinkEnds.AreNamedIn(fields, reading)
        || fields.Length > 2
            && !fields.Any(field => field != "" && CellUnits.IsMeasurement(field))
            && fields.Any(field => LinkColumn.OfTable(field, reading) is not null);

    /// <summary>The column of a name, in any letter case; −1 for none.</summary>
    public static int IndexOf(string[] names, string name) =>
        Array.FindIndex(names, each => each.Equals(name, StringComparison.OrdinalIgnoreCase));

    /// <summary>The column that a key names.</summary>
    public static int Require(GraphText file, int line, string[] names, string name, string key) =>
        IndexOf(names, name) is >= 0 and var column
            ? column
            : throw file.Wrong(line, $"no column '{name}'", $"one of {WordList.Of(names)} in '{key}'{Nearest.Hint(name, names)}");

    private bool Uses(int column) =>
        column == From
        || column == To
        || (Columns[column] is { } own && !Columns.Skip(column + 1).Any(later => later?.Weight == own.Weight));

    private static LinkHeader? ByNames(GraphText file, int line, string[] names)
    {
        GraphReading reading = file.Reading;
        IEnumerable<string[]> rows = EdgeList.CellsBelow(file, line).Where(row => row.Length == names.Length);
        // Nodes may have any names, but those come again in further links.
        if (
            EdgeList.Head(file, names) is null
            && !reading.NamesColumns
            && (!IsNamed(names, reading) || rows.Any(row => row.Take(2).Intersect(names.Take(2)).Any(name => name != "")))
        )
            return null;
        foreach (string name in reading.Columns ?? [])
            if (LinkColumn.OfTable(names[Require(file, line, names, name, "columns")], reading) is null)
                throw file.Wrong(
                    line,
                    $"'{name}' in 'columns'",
                    "a name that tells the meaning, such as rtt_ms, or that meaning in 'weight'"
                );
        LinkColumn?[] columns = [.. names.Select(name => LinkColumn.OfTable(name, reading))];
        if (reading.Columns is null)
            DropVagueTimes(names, columns);
        int[] free = [.. Enumerable.Range(0, names.Length).Where(k => columns[k] is null && LinkColumn.Of(names[k]) is null)];
        (int from, int to) = LinkEnds.Of(file, line, names, free, rows);
        for (int k = 0; k < names.Length; k++)
            if (k == from || k == to || (reading.Columns is null && AreTimeStamps(columns[k], rows.Select(row => row[k]))))
                columns[k] = null;
        KeepOneOfEachMeaning(file, line, names, columns);
        return new(from, to, columns);
    }

    /// <summary>Beside a latency, a bare ping may be the number of the ping, as in PowerShell. Beside any named time, avg may be anything.</summary>
    private static void DropVagueTimes(string[] names, LinkColumn?[] columns)
    {
        bool hasLatency = columns.Any(column => column?.Weight == LinkWeight.Latency);
        if (hasLatency && IndexOf(names, "ping") is >= 0 and var ping)
            columns[ping] = null;
        // In the summary of ping, time is that of all pings together.
        bool hasRoundTrip = columns
            .Where((_, k) => k != IndexOf(names, "time"))
            .Any(column => column is { Weight: LinkWeight.Time, IsBare: false, IsExtreme: false });
        for (int k = 0; k < columns.Length; k++)
            if (columns[k] is { IsBare: true } && (hasLatency || hasRoundTrip))
                columns[k] = null;
    }

    /// <summary>A typical value goes before a least or a greatest one. Any other choice is the user's.</summary>
    private static void KeepOneOfEachMeaning(GraphText file, int line, string[] names, LinkColumn?[] columns)
    {
        foreach (IGrouping<LinkWeight?, int> alike in Enumerable.Range(0, names.Length).ToLookup(k => columns[k]?.Weight))
        {
            bool counts = file.Reading.Weight != LinkWeight.Ignore && (alike.Key != LinkWeight.Ignore || file.Reading.Weight is not null);
            if (alike.Key is null || !counts)
                continue;
            int[] best = [.. alike.GroupBy(k => columns[k]!.Value.IsExtreme).MinBy(same => same.Key)!];
            if (best.Length > 1)
                throw file.Wrong(
                    line,
                    $"columns of one meaning ({WordList.Of([.. best.Select(k => names[k])])})",
                    $"only one of them; remove the others, or name those that count in 'columns', as with --columns {FirstOfEachMeaning()}"
                );
            foreach (int k in alike.Except(best))
                columns[k] = null;
        }

        string FirstOfEachMeaning()
        {
            IEnumerable<string> chosen =
                from k in Enumerable.Range(0, names.Length)
                where columns[k] is { Weight: not LinkWeight.Ignore }
                orderby columns[k]!.Value.IsExtreme, names[k].Equals("time", StringComparison.OrdinalIgnoreCase)
                group names[k] by columns[k]!.Value.Weight into alike
                select alike.First();
            return ShellWord.Of(string.Join(',', chosen));
        }
    }

    private static bool AreTimeStamps(LinkColumn? column, IEnumerable<string> cells)
    {
        IEnumerable<string> filled = cells.Where(cell => cell != "");
        return column is { Weight: LinkWeight.Time, Factor: var milliseconds }
            && filled.Any()
            && filled.All(cell =>
                GraphText.Number(cell) * milliseconds is >= LeastStamp and < double.PositiveInfinity || Stamp().IsMatch(cell)
            );
    }

    /// <summary>The beginning of a date, or of a time of day.</summary>
    [GeneratedRegex(@"^\s*([0-9]{1,4}([-/.])[0-9]{1,2}\2[0-9]{1,4}|[0-9]{1,2}:[0-9]{2})")]
    private static partial Regex Stamp();
}
