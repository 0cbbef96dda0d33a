namespace Gossip.Data.Tables;

/// <summary>What a file says of a column beyond its cells: by the type that it declares, or by its way to write them.</summary>
[Flags]
internal enum ColumnType
{
    None = 0,

    /// <summary>Real numbers, among which 1 is written as 1.0.</summary>
    Real = 1,

    /// <summary>Texts, even where they look like numbers.</summary>
    Text = 2,

    /// <summary>The levels of a category, as pandas, polars and R declare them.</summary>
    Category = 4,

    /// <summary>Dates or times.</summary>
    Date = 8,

    /// <summary>Dates that have become numbers of days.</summary>
    Days = 16,

    /// <summary>Dates that were written as 31/12/2024.</summary>
    DayFirst = 32,

    /// <summary>Dates that were written as 12/31/2024.</summary>
    MonthFirst = 64,
}
