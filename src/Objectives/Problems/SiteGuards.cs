using Gossip.Core;
using Gossip.Core.Tables;
using Gossip.Data.Formulas;

namespace Gossip.Objectives.Problems;

/// <summary>
/// A site's own limits on what leaves it. They come from its command line, so no invitation can lift them. Each check returns its refusal
/// instead of throwing it: other sites hear of a table's mistakes, but never of a refusal.
/// </summary>
internal sealed record SiteGuards
{
    /// <summary>The fewest rows of a group, as in DataSHIELD. Of two rows, each follows from the sum and the other.</summary>
    private const int UsualCount = 3;

    /// <summary>A column of ids has more than <see cref="FewLevels"/> levels, and most have at most <see cref="RowsOfId"/> rows.</summary>
    private const int FewLevels = 10,
        RowsOfId = 5;

    /// <summary>The rare levels of a real category, such as countries, have less than this share of the rows, and are not too many.</summary>
    private const double RareShare = 0.1;

    /// <summary>The <see cref="Least"/> that the site's owner has chosen; null for the default.</summary>
    public int? MinCount { get; init; }

    /// <summary>The fewest rows that a sum, or a difference of sums, may rest on.</summary>
    public int Least => MinCount ?? UsualCount;

    /// <summary>The only columns that may leave; null for all.</summary>
    public IReadOnlyList<string>? Columns { get; init; }

    /// <summary>The columns that may leave although they look like ids.</summary>
    public IReadOnlyList<string> AllowedIds { get; init; } = [];

    /// <summary>Whether the study has been set up, so that the names and the sums of the columns have left already.</summary>
    public bool HasToldRows { get; init; }

    public bool MayLeave(string column) =>
        column is ModelFormula.SiteColumn or ModelFormula.TrialsColumn || Columns?.Contains(column) != false;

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

    /// <summary>The refusal of some groups with too few rows, each given as a phrase; null for none. It names the first five.</summary>
    public InputException? CheckGroups(IEnumerable<string> groups, string file) =>
        groups.Distinct().Take(5).ToArray() is [var group, .. var others]
            ? InputException.At(
                file,
                group,
                $"groups of at least {Least} rows, since sums over fewer reveal them; merge rare levels, complete or remove these rows, "
                    + "ask for a new invitation without the model or with the column in problem.drop, "
                    + "or accept the risk with a lower --min-count"
                    + string.Concat(others.Select(other => $"; also found {other}"))
            )
            : null;

    /// <summary>The numbers of some columns that would rest on too few rows, a phrase each.</summary>
    public IEnumerable<string> SmallCells(IEnumerable<ColumnTally> columns)
    {
        foreach (ColumnTally column in Least > 1 ? columns : [])
        {
            string[] rare = [.. column.Levels.Where(level => IsFew(level.Value)).Select(level => $"{level.Key} ({level.Value})")];
            if (rare.Length > 0)
                yield return $"categories of '{column.Name}' with fewer than {Least} rows: {WordList.Of(rare, 10)}";
            else if (IsFew(column.Count))
                yield return $"only {column.Count} values in '{column.Name}'";
            else if (IsFew(column.Exceptions))
                yield return $"the same value of '{column.Name}' in all rows but {column.Exceptions}";
            else if (column.IsDominated)
                yield return $"one row that makes up more than half of the mean of '{column.Name}'";
            else if (IsFew(column.FilledGaps))
                yield return $"only {column.FilledGaps} missing values in '{column.Name}'";
        }
    }

    public bool IsFew(long rows) => rows > 0 && rows < Least;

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
