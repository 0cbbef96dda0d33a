using System.Text.RegularExpressions;
using Gossip.Core;

namespace Gossip.Experiments.Sweeps;

/// <summary>Collects the notes and warnings of a sweep's cells, each once, with the values that it concerns.</summary>
internal static partial class CellNotes
{
    /// <summary>The notes of the cells' setups, and then the warnings of their runs. Those that concern most cells come first.</summary>
    public static IReadOnlyList<SweepSummary.Note> Of(Sweep sweep, IReadOnlyList<SweepRow> rows)
    {
        SweepRow[] done = [.. rows.Where(row => row.Result is not null)];
        SweepCell[] all = [.. done.Select(row => row.Cell)];
        return
        [
            .. Collect(SweepSummary.Note.OfSetup, run => run.Notes, text => text),
            // What runs have measured differs with each seed, so warnings that differ only in numbers are one.
            .. Collect(SweepSummary.Note.OfRun, run => run.Warnings, text => Number().Replace(text, "#")),
        ];

        IEnumerable<SweepSummary.Note> Collect(string kind, Func<CellResult, IEnumerable<string>> texts, Func<string, string> pattern) =>
            done.SelectMany(row => texts(row.Result!).Select(text => (row.Cell, Text: text)))
                .GroupBy(each => pattern(each.Text))
                .OrderByDescending(alike => alike.Count())
                .Select(alike => Merge(sweep, kind, [.. alike], all));
    }

    private static SweepSummary.Note Merge(Sweep sweep, string kind, (SweepCell Cell, string Text)[] alike, SweepCell[] all)
    {
        SweepCell[] cells = [.. alike.Select(each => each.Cell).Distinct()];
        bool areEqual = cells.Length == 1 || Array.TrueForAll(alike, each => each.Text == alike[0].Text);
        return new()
        {
            Kind = kind,
            Text = alike[0].Text,
            Concerns = Describe(sweep, cells, all) + (areEqual ? "" : $"; the numbers are those of {Name(sweep, cells[0])}"),
            Values = [.. cells.DistinctBy(cell => cell.Group).Select(cell => sweep.ByAxis(cell.Values))],
        };
    }

    /// <summary>Names some cells by the values that single them out, or else one by one.</summary>
    private static string Describe(Sweep sweep, SweepCell[] some, SweepCell[] all)
    {
        if (some.Length == all.Length)
            return "all cells";
        if (some is [var only])
            return Name(sweep, only);
        List<string> conditions = [];
        SweepCell[] matching = all;
        foreach ((string key, Func<SweepCell, string> label) in Keys(sweep))
        {
            HashSet<string> labels = [.. some.Select(label)];
            SweepCell[] fewer = Array.FindAll(matching, cell => labels.Contains(label(cell)));
            if (fewer.Length < matching.Length)
                conditions.Add($"{key} {string.Join(" or ", labels)}");
            matching = fewer;
        }
        return matching.Length == some.Length
            ? string.Join(", ", conditions)
            : WordList.Of([.. some.Select(cell => $"({Name(sweep, cell)})")], most: 4);
    }

    private static string Name(Sweep sweep, SweepCell cell) =>
        string.Join(", ", Keys(sweep).Select(key => $"{key.Name} {key.Label(cell)}"));

    /// <summary>The axes and the seeds, where they have several values.</summary>
    private static IEnumerable<(string Name, Func<SweepCell, string> Label)> Keys(Sweep sweep)
    {
        foreach ((int k, Axis axis) in sweep.Axes.Index().Where(axis => axis.Item.Values.Count > 1))
            yield return (axis.Name, cell => cell.Values[k].Label);
        if (sweep.Seeds.Count > 1)
            yield return ("seed", cell => $"{cell.Seed}");
    }

    [GeneratedRegex(@"-?\d+([.,]\d+)*([eE][-+]?\d+)?")]
    private static partial Regex Number();
}
