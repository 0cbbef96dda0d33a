namespace Gossip.Objectives;

/// <summary>What a node tells the others of a column instead of its rows.</summary>
/// <param name="Count">How many rows have a value.</param>
/// <param name="Mean">The mean of numbers.</param>
/// <param name="Squares">Σ (number − mean)².</param>
/// <param name="Texts">How many rows have each text; null for numbers.</param>
public sealed record ColumnSums(long Count, double Mean, double Squares, IReadOnlyDictionary<string, long>? Texts)
{
    /// <summary>Of numbers, without those that are NaN.</summary>
    internal static ColumnSums Of(IEnumerable<double> numbers)
    {
        (long count, double mean, double squares) = (0, 0, 0);
        foreach (double x in numbers)
        {
            if (double.IsNaN(x)) continue;
            double from = x - mean;
            mean += from / ++count;
            squares += from * (x - mean);
        }
        return new(count, mean, squares, null);
    }

    /// <summary>Of the rows of both (Chan, Golub and LeVeque, 1979).</summary>
    public ColumnSums With(ColumnSums other)
    {
        if (Texts is not null || other.Texts is not null) return new(Count + other.Count, 0, 0, (Texts ?? new Dictionary<string, long>()).Concat(other.Texts ?? new Dictionary<string, long>()).GroupBy(pair => pair.Key).ToDictionary(texts => texts.Key, texts => texts.Sum(pair => pair.Value)));
        if (Count == 0 || other.Count == 0) return Count == 0 ? other : this;
        long all = Count + other.Count;
        double apart = other.Mean - Mean;
        return new(all, Mean + apart * other.Count / all, Squares + other.Squares + apart * apart * Count * other.Count / all, null);
    }
}
