namespace Gossip.Data.Tables;

/// <summary>Consecutive columns that are copied at once, from their place in a row to their place among some features.</summary>
internal readonly record struct ColumnRun(int From, int To, int Length)
{
    /// <summary>The runs of some features, given the column of each; −1 for one that is no copy.</summary>
    public static ColumnRun[] Of(int[] columns)
    {
        List<ColumnRun> runs = [];
        for (int start = 0, end = 1; end <= columns.Length; end++)
        {
            if (end < columns.Length && columns[start] >= 0 && columns[end] == columns[end - 1] + 1)
                continue;
            if (columns[start] >= 0)
                runs.Add(new(columns[start], start, end - start));
            start = end;
        }
        return [.. runs];
    }

    public void Copy(ReadOnlySpan<double> row, Span<double> features) => row.Slice(From, Length).CopyTo(features[To..]);
}
