namespace Gossip.Core.Tables;

/// <summary>The lines above the rows of a table: titles, the header, and further captions such as units.</summary>
/// <param name="Header">The index of the header; −1 where only the rows can tell whether there is one.</param>
/// <param name="Skipped">The indices of the lines that are neither the header nor rows.</param>
internal sealed record TableTop(int Header, IReadOnlyList<int> Skipped)
{
    /// <summary>Sorts the first lines of a table.</summary>
    public static TableTop Of(IReadOnlyList<string> lines, TableShape shape, TableHints hints)
    {
        string[][] top = [.. lines.Take(TableShape.MostAbove + 1).Select(shape.Split)];
        int firstRow = Array.FindIndex(top, shape.IsRow);
        string[][] above = firstRow < 0 ? top : top[..firstRow];
        int header = hints.HasHeader == false ? -1 : FindHeader(above, shape, hints);
        if (header < 0)
        {
            int titles = above.TakeWhile(fields => IsTitle(fields, shape)).Count();
            return new(-1, titles == top.Length ? [] : [.. Enumerable.Range(0, titles)]);
        }
        int captions = above.Skip(header + 1).TakeWhile(fields => shape.IsUnits(fields) && !MayBeNewRow(fields)).Count();
        return new(header, [.. Enumerable.Range(0, header), .. Enumerable.Range(header + 1, firstRow < 0 ? 0 : captions)]);

        // One bad cell must not cost a new row its line.
        bool MayBeNewRow(string[] fields) => hints.KeepsEmptyRows && shape.Numeric.Length == 1 && !fields.Contains("");
    }

    /// <summary>The header in the last comment above the rows, as <c>numpy.savetxt</c> writes it, joined like a row; null for other comments.</summary>
    public static string? HeaderInComment(string comment, TableShape shape)
    {
        string text = comment.TrimStart('#');
        string[] names = shape.Split(text);
        // savetxt does not join the header: its separator may differ from that of the rows.
        if (names.Length != shape.Width)
            names = [.. text.Split([',', ';', ' ', '\t'], StringSplitOptions.RemoveEmptyEntries)];
        bool isProse = shape.Separator != ' ' && !text.Contains(shape.Separator) && !names.Any(TargetNames.Contains);
        bool areNames = names.Length == shape.Width && names.Distinct().Count() == names.Length && !names.Any(TableShape.IsNumber);
        return areNames && !isProse ? CsvLines.Join(names, shape.Separator) : null;
    }

    /// <summary>The line that the caller recognises, or else the first caption that names most columns, each differently.</summary>
    private static int FindHeader(string[][] above, TableShape shape, TableHints hints)
    {
        int[] fitting = [.. Enumerable.Range(0, above.Length).Where(k => above[k].Length == shape.Width)];
        if (hints.IsHeader is { } isHeader && fitting.FirstOrDefault(k => isHeader(above[k]), -1) is >= 0 and var known)
            return known;
        int[] captions = [.. fitting.Where(k => shape.IsCaption(above[k]) && !IsTitle(above[k], shape))];
        return captions.Length == 0 ? -1 : captions.MaxBy(k => above[k].Where(field => field.Length > 0).Distinct().Count());
    }

    /// <summary>Several words that are not cut like a row may be a header that lacks a name, which is a mistake to report.</summary>
    private static bool IsTitle(string[] fields, TableShape shape) =>
        shape.IsProse(fields) && (fields.Count(field => field.Length > 0) == 1 || Math.Abs(fields.Length - shape.Width) > 1);
}
