using Gossip.Core;

namespace Gossip.Objectives.Shares;

/// <summary>
/// A site's own limits on what leaves it. They come from its command line, so no invitation can lift them. Each check returns its refusal
/// instead of throwing it: other sites hear of a table's mistakes, but never of a refusal.
/// </summary>
internal sealed record SiteGuards
{
    /// <summary>The count below which a site without <see cref="MinCount"/> is warned.</summary>
    public const int UsualCount = 5;

    /// <summary>A column of ids has more than <see cref="FewLevels"/> levels, and most have at most <see cref="RowsOfId"/> rows.</summary>
    private const int FewLevels = 10,
        RowsOfId = 5;

    /// <summary>The rare levels of a real category, such as countries, have less than this share of the rows, and are not too many.</summary>
    private const double RareShare = 0.1;

    /// <summary>The fewest rows that a sum, or a difference of sums, may rest on; null only warns.</summary>
    public int? MinCount { get; init; }

    /// <summary>The only columns that may leave; null for all.</summary>
    public IReadOnlyList<string>? Columns { get; init; }

    /// <summary>The columns that may leave although they look like ids.</summary>
    public IReadOnlyList<string> AllowedIds { get; init; } = [];

    /// <summary>Whether the study has been set up, so that the names and the sums of the columns have left already.</summary>
    public bool HasToldRows { get; init; }

    public bool MayLeave(string column) =>
        column is Formulas.ModelFormula.SiteColumn or Formulas.ModelFormula.TrialsColumn || Columns?.Contains(column) != false;

    /// <summary>The refusal of a study that uses columns which may not leave; else null.</summary>
    public InputException? CheckColumns(SiteColumns used, string file)
    {
        if (Columns is not null && used.Shape is not null)
            return InputException.At(file, "a sparse file", "a table: --columns needs columns with names");
        string[] others = [.. used.All.Where(column => !MayLeave(column)).Select(column => $"'{column}'")];
        return others.Length == 0
            ? null
            : InputException.At(
                file,
                $"that the study uses {WordList.Of(others, 10)}",
                "only the columns of --columns; --set problem.drop=COLUMN leaves one out"
            );
    }

    /// <summary>The refusal of a column or an outcome whose levels name persons; else null.</summary>
    public InputException? CheckIds(IEnumerable<ColumnTally> columns, string file) =>
        !HasToldRows && columns.FirstOrDefault(column => AreIds(Filled(column)) && !AllowedIds.Contains(column.Name)) is { } ids
            ? InputException.At(
                file,
                $"ids in column '{ids.Name}': most of its {Filled(ids).Length} levels have at most {RowsOfId} rows",
                $"categories, since their names leave the site; --set problem.drop={ids.Name} leaves it out, and --allow-ids {ids.Name} sends it"
            )
            : null;

    /// <summary>The refusal of the first of some <see cref="SmallCells"/>; null for none, and without <see cref="MinCount"/>.</summary>
    public InputException? CheckCells(IEnumerable<string> cells, string file, string cure = "merge categories, or drop the column") =>
        MinCount is not null && cells.FirstOrDefault() is { } cell
            ? InputException.At(file, cell, $"no number that rests on fewer rows than --min-count {MinCount}; {cure}")
            : null;

    /// <summary>The numbers of some columns that would rest on too few rows, a phrase each.</summary>
    public IEnumerable<string> SmallCells(IEnumerable<ColumnTally> columns)
    {
        int least = MinCount ?? UsualCount;
        foreach (ColumnTally column in least > 1 ? columns : [])
        {
            string[] rare = [.. column.Levels.Where(level => level.Value < least).Select(level => $"{level.Key} ({level.Value})")];
            if (rare.Length > 0)
                yield return $"categories of '{column.Name}' with fewer than {least} rows: {WordList.Of(rare, 10)}";
            else if (IsFew(column.Count))
                yield return $"only {column.Count} values in '{column.Name}'";
            else if (IsFew(column.Exceptions))
                yield return $"the same value of '{column.Name}' in all rows but {column.Exceptions}";
            else if (column.IsDominated)
                yield return $"one row that makes up more than half of the mean of '{column.Name}'";
            else if (IsFew(column.MarkedGaps))
                yield return $"an indicator of only {column.MarkedGaps} missing values in '{column.Name}'";
        }

        bool IsFew(long rows) => rows > 0 && rows < least;
    }

    /// <summary>The rows of each level but those for gaps. An invitation can make gaps a level, beside which ids would look like a tail.</summary>
    private static long[] Filled(ColumnTally column) =>
        [.. column.Levels.Where(level => !TextNumbers.IsGap(level.Key)).Select(level => level.Value)];

    private static bool AreIds(long[] levels)
    {
        long[] rare = [.. levels.Where(rows => rows <= RowsOfId)];
        bool isTail = rare.Length <= ColumnOptions.MostTexts && rare.Sum() < RareShare * levels.Sum();
        return levels.Length > FewLevels && 2 * rare.Length > levels.Length && !isTail;
    }
}
