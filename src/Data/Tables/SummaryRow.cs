using Gossip.Core.Tables;

namespace Gossip.Data.Tables;

/// <summary>Recognises a row of totals or means at the end of a table.</summary>
internal static class SummaryRow
{
    /// <summary>How many of the last rows are examined.</summary>
    public const int Most = 3;

    /// <summary>Fewer rows may add up to the next one by chance.</summary>
    private const int FewRows = 5;

    /// <summary>A labelled total may be rounded for display; an unlabelled one must be exact to count.</summary>
    private const double Rounded = 0.01,
        Exact = 1e-9;

    /// <summary>Whether some fields sum up the rows above them.</summary>
    public static bool Is(string[] fields, Cells above, CsvDialect dialect)
    {
        if (fields.Length != above.Width || above.Rows < 2)
            return false;
        int label = Array.FindIndex(fields, SummaryWords.Contains);
        bool isLabelled = label >= 0 && !above.HasText(label, fields[label]);
        if (isLabelled && !above.HasTexts(label))
            return true;
        if (!isLabelled && above.Rows < FewRows)
            return false;
        int sums = 0;
        for (int k = 0; k < fields.Length; k++)
        {
            if (above.HasTexts(k) || TextNumbers.IsGap(fields[k]) || !TextNumbers.TryRead(fields[k], dialect.HasComma, out double value))
                continue;
            double sum = above.Sum(k);
            if (isLabelled && value != 0 && (IsNear(value, sum, Rounded) || IsNear(value, sum / above.Rows, Rounded)))
                return true;
            if (!isLabelled && !IsNear(value, sum, Exact))
                return false;
            // In a sparse table, a row may equal the only other row with numbers.
            sums += !isLabelled && above.CountNonzero(k) >= FewRows && value != 0 ? 1 : 0;
        }
        return sums >= 2;
    }

    private static bool IsNear(double value, double sum, double tolerance) => Math.Abs(value - sum) <= tolerance * Math.Abs(sum);
}
