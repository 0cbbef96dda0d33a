using Gossip.Data.Tables;

namespace Gossip.Data.Formats;

/// <summary>What the cells of a column are, if it is one number for the model.</summary>
internal enum CellKind
{
    Number,

    /// <summary>False and true, which are 0 and 1.</summary>
    Truth,

    /// <summary>Days since 1970, from dates that did not show whether 01/02/2024 begins with the day.</summary>
    Date,

    DateDayFirst,

    DateMonthFirst,
}

/// <summary>Finds the kinds of the columns that a model is trained on.</summary>
internal static class CellKinds
{
    /// <summary>The kinds by column, without those of plain numbers.</summary>
    public static SortedDictionary<string, CellKind> Of(IReadOnlyList<RawData> files, IReadOnlyList<ColumnRoles> roles)
    {
        IEnumerable<(RawData File, int Column)> features =
            from each in files.Zip(roles)
            where each.First.Content is not SparseRows
            from column in each.Second.Features
            select (each.First, column);
        // A wide table of plain numbers needs no name for each column.
        HashSet<string> others =
        [
            .. files.SelectMany(file => file.Types.Keys.Union(file.Truths).Union(file.Words.Keys).Select(file.FeatureOf)),
        ];
        return Together(
            from each in features
            where others.Count > 0 && others.Contains(each.File.FeatureOf(each.Column))
            select (each.File.FeatureOf(each.Column), KindOf(each.File, each.Column))
        );
    }

    /// <summary>The same from the kind that each column has in each file.</summary>
    public static SortedDictionary<string, CellKind> Together(IEnumerable<(string Column, CellKind Kind)> found)
    {
        SortedDictionary<string, CellKind> kinds = new(StringComparer.Ordinal);
        foreach (IGrouping<string, CellKind> column in found.GroupBy(each => each.Column, each => each.Kind))
        {
            if (Common([.. column.Distinct().Order()]) is not CellKind.Number and var kind)
                kinds[column.Key] = kind;
        }
        return kinds;
    }

    /// <summary>The kind of a column of which several files say different things.</summary>
    private static CellKind Common(CellKind[] kinds) =>
        kinds switch
        {
            [.., CellKind.DateDayFirst, CellKind.DateMonthFirst] => CellKind.Date,
            [CellKind.Number, CellKind.Truth] => CellKind.Number,
            _ => kinds[^1],
        };

    private static CellKind KindOf(RawData file, int column) =>
        file.Is(column, ColumnType.DayFirst) ? CellKind.DateDayFirst
        : file.Is(column, ColumnType.MonthFirst) ? CellKind.DateMonthFirst
        : file.Is(column, ColumnType.Days) ? CellKind.Date
        : file.HasTruths(column) ? CellKind.Truth
        : CellKind.Number;
}
