using System.Globalization;
using System.Text;
using Gossip.Data.Preparation;

namespace Gossip.Experiments.Inspection;

/// <summary>An inspection as tables of text.</summary>
internal static class InspectionText
{
    private const int MostColumns = 30, MostShown = 8, MostLabels = 10, MostNodes = 64, Widest = 40;

    /// <summary>The columns, the first rows, and what each node gets.</summary>
    public static string Of(DataInspection data)
    {
        StringBuilder text = new();
        text.Append(CultureInfo.InvariantCulture, $"{Path.GetFileName(data.File)}: {data.Rows} rows, {data.Columns.Count} columns\n\n");
        Table(text, ["column", "role", "kind", "gaps", "values"], [.. Shown(data.Columns, MostColumns).Select(column => (string[])[column.Name, column.Role, column.Kind, $"{column.Gaps}", column.Values])]);
        if (data.Columns.Count > MostColumns) text.Append(CultureInfo.InvariantCulture, $"… and {data.Columns.Count - MostColumns} more\n");
        FileColumn[] shown = Shown(data.Columns, MostShown);
        text.Append("\nfirst rows\n");
        Table(text, [.. shown.Select(column => column.Name)], [.. Enumerable.Range(0, shown[0].First.Count).Select(row => (string[])[.. shown.Select(column => column.First[row])])]);
        if (data.Shares is not { } shares) return text.ToString().TrimEnd();
        text.Append("\nrows of each node, by target\n");
        int labels = data.Labels.Count > MostLabels ? MostLabels - 1 : data.Labels.Count;
        bool hasMore = labels < data.Labels.Count;
        Table(text, ["node", .. shares[0].File is null ? (string[])[] : ["file"], "rows", .. data.Labels.Take(labels), .. hasMore ? ["others"] : (string[])[]], [.. shares.Take(MostNodes).Select(share =>
            (string[])[share.Name, .. share.File is { } file ? [file] : (string[])[], $"{share.Rows}", .. share.Counts.Take(labels).Select(count => $"{count}"), .. hasMore ? [$"{share.Counts.Skip(labels).Sum()}"] : (string[])[]])]);
        if (shares.Count > MostNodes) text.Append(CultureInfo.InvariantCulture, $"… and {shares.Count - MostNodes} more\n");
        return text.ToString().TrimEnd();
    }

    /// <summary>The first columns, and the target and the client among them wherever they stand.</summary>
    private static FileColumn[] Shown(IReadOnlyList<FileColumn> columns, int most)
    {
        FileColumn[] named = [.. columns.Where(column => column.Role is "target" or "client").Take(most)];
        int others = most - named.Length;
        return [.. columns.Where(column => named.Contains(column) || others-- > 0)];
    }

    private static void Table(StringBuilder text, string[] names, IReadOnlyList<string[]> rows)
    {
        string[][] all = [names, .. rows];
        int[] widths = [.. names.Select((_, k) => all.Max(row => Math.Min(row[k].Length, Widest)))];
        foreach (string[] row in all)
            text.Append(string.Join("  ", row.Select((cell, k) => (cell.Length > Widest ? cell[..(Widest - 1)] + "…" : cell).PadRight(widths[k]))).TrimEnd()).Append('\n');
    }
}
