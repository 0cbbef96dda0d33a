namespace Gossip.Core.Tables;

/// <summary>What is known of a table in text before it is read; null leaves a point to detection.</summary>
internal sealed record TableHints
{
    /// <summary>Whether a line names the columns.</summary>
    public bool? HasHeader { get; init; }

    /// <summary>Whether fractions have a decimal comma.</summary>
    public bool? HasComma { get; init; }

    /// <summary>The dialect, where the file's format fixes it.</summary>
    public CsvDialect? Dialect { get; init; }

    /// <summary>Recognises the header by its fields, among several lines of text above the rows.</summary>
    public Func<string[], bool>? IsHeader { get; init; }

    /// <summary>The comments above the first line. The source of the lines fills the list while it is read.</summary>
    public IReadOnlyList<(int Number, string Text)> Comments { get; init; } = [];

    /// <summary>Whether the reader can leave out a first column of <see cref="RowNames"/>.</summary>
    public bool AdmitsRowNames { get; init; }

    /// <summary>Whether the rows are to be predicted, each on a line of its own. A line of bare separators is then a row of gaps.</summary>
    public bool KeepsEmptyRows { get; init; }

    /// <summary>Whether all lines below the first are rows: titles, units and remarks are not looked for.</summary>
    public bool IsBare { get; init; }
}
