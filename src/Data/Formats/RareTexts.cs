using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>
/// Gives a feature to each text of a column that has few, and else only to those that repeat. The others share the level without a
/// feature, as unknown texts of new rows do. So a column of names vanishes by itself.
/// </summary>
internal static class RareTexts
{
    /// <summary>A column without the features of its rare texts.</summary>
    /// <param name="column">The column with all its texts.</param>
    /// <param name="training">The files of the training rows that are here, each with the place of the column.</param>
    /// <param name="options">What the other nodes have told, and what may leave a site.</param>
    public static TextColumn Pooled(TextColumn column, IEnumerable<(RawData File, int Place)> training, ColumnOptions options)
    {
        IReadOnlyDictionary<string, long>? counts = options.All is { } all
            ? all.Columns.GetValueOrDefault(column.Name)?.Texts
            : Count(training).ExceptBy(column.Hidden, text => text.Key).ToDictionary();
        // A node cannot know yet which of its texts the others have too.
        int least = options.IsPart ? options.LeastAtSite : LeastRowsAmong([.. counts?.Values ?? []]);
        return column with
        {
            Texts = Array.FindAll(column.Texts, text => counts?.GetValueOrDefault(text) >= least),
            GapIsText = options.All is { } told ? column.KeepsGaps && told.HasGaps(column.Name) : column.GapIsText && !column.HidesGaps,
        };
    }

    /// <summary>Whether a column has many rows, and no text in two of them.</summary>
    public static bool AreNames(IEnumerable<(RawData File, int Place)> training) =>
        Count(training) is { Count: > TextColumn.Few } texts && texts.Values.All(rows => rows == 1);

    /// <summary>The note on a column whose many texts are amounts with a unit, so that their sizes are lost.</summary>
    public static IEnumerable<string> NoteOnUnit(TextColumn column)
    {
        if (column.Texts.Length > TextColumn.Few && HaveOneUnit(column.Texts))
            yield return $"column {column.Name} has texts such as '{column.Texts[0]}', which count as names; save amounts as plain numbers";
    }

    /// <summary>Whether texts are numbers with the same unit, as 35 % and $1,200 are. A letter in front makes a code.</summary>
    public static bool HaveOneUnit(string[] texts)
    {
        IEnumerable<string> units = texts.Select(text => string.Concat(text.Where(c => !char.IsAsciiDigit(c) && !".,+- ".Contains(c))));
        return units.Distinct().Take(2).ToArray() is [not ""] && !texts.Any(text => text is [var first, ..] && char.IsLetter(first));
    }

    /// <summary>A text file that is read again, if some features have so many texts among their numbers that all are codes.</summary>
    public static RawData WithMixedAsTexts(RawData data, ColumnOptions options, ReadOptions? reading)
    {
        int[] columns = options.PoolsRareTexts ? [.. data.Mixed.Keys.Except(options.Codes).Where(k => !IsTarget(k) && AreCodes(k))] : [];
        return columns is [] ? data : DataFile.ReadRaw(data.Source, options with { Codes = [.. options.Codes, .. columns] }, reading);

        bool IsTarget(int column) =>
            options.Target?.Names.Any(name => data.Find(name) == column || data.Number(name) == column)
            ?? column == DefaultTarget.Of(data, data.Width - 1, _ => true, options, []);

        // Stray cells are few, and a word for "unknown" among measurements is one text beside many numbers.
        bool AreCodes(int column) =>
            !data.HasOtherMark(column)
            && 20L * data.CellsOf(column).Count(cell => Cells.TextOf(cell) is not null) >= Math.Max(data.Rows, 100)
            && 4 * data.Mixed[column].Length >= data.CellsOf(column).Where(double.IsFinite).Distinct().Count();
    }

    /// <summary>
    /// The fewest rows of a text with a feature. Among few texts, of which most rows have a repeated one, the others return too.
    /// </summary>
    private static int LeastRowsAmong(long[] counts) =>
        counts.Length <= ColumnOptions.MostTexts && 2L * counts.Count(rows => rows == 1) <= counts.Sum() ? 1 : 2;

    private static Dictionary<string, long> Count(IEnumerable<(RawData File, int Place)> training)
    {
        Dictionary<string, long> texts = [];
        foreach ((RawData file, int place) in training)
        {
            string[] words = file.Words.GetValueOrDefault(place) ?? [];
            long[] rows = new long[words.Length];
            double[] cells = file.Values;
            for (int at = place; at < cells.Length; at += file.Width)
                if (!double.IsNaN(cells[at]))
                    rows[(int)cells[at]]++;
            foreach ((string word, long count) in words.Zip(rows))
                texts[word] = texts.GetValueOrDefault(word) + count;
        }
        return texts;
    }
}
