using System.Text.Json.Serialization;

namespace Gossip.Data.Tables;

/// <summary>What a node tells the others of a column instead of its rows.</summary>
/// <param name="Count">How many rows have a value.</param>
/// <param name="Mean">The mean of numbers.</param>
/// <param name="Squares">Σ (number − mean)².</param>
/// <param name="Texts">How many rows have each text; null for numbers.</param>
internal sealed record ColumnSums(long Count, double Mean, double Squares, IReadOnlyDictionary<string, long>? Texts)
{
    /// <summary>The weight of the rows that have a value; null where rows have none. With it, the mean and the squares are weighted.</summary>
    [JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal double? Weight { get; init; }

    /// <summary>The weight of the rows with each text; null for numbers, and where rows have no weights.</summary>
    [JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyDictionary<string, double>? TextWeights { get; init; }

    /// <summary>The weight of the rows, or else their number.</summary>
    internal double Size => Weight ?? Count;

    /// <summary>The standard deviation. Weights are frequencies, unless their mean is below 1: then they are scaled to that mean.</summary>
    internal double Deviation => Math.Sqrt(Squares / (Size - Math.Min(1, Size / Count)));

    /// <summary>The weight of the rows with a text, or else their number.</summary>
    internal double SizeOf(string text) => TextWeights?.GetValueOrDefault(text) ?? Texts?.GetValueOrDefault(text) ?? 0;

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

    /// <summary>The weighted sums of one number of each row (West, 1979). A weight that is missing or negative counts as 0.</summary>
    internal static ColumnSums Weighted(Func<int, double> valueOf, double[] weights)
    {
        (long count, double total, double mean, double squares) = (0, 0, 0, 0);
        for (int row = 0; row < weights.Length; row++)
        {
            double value = valueOf(row);
            count += double.IsNaN(value) ? 0 : 1;
            if (double.IsNaN(value) || !(weights[row] > 0)) continue;
            double from = value - mean;
            total += weights[row];
            mean += from * weights[row] / total;
            squares += weights[row] * from * (value - mean);
        }
        return new(count, mean, squares, null) { Weight = total };
    }

    /// <summary>Of a feature that is 1 in some rows, and 0 in the others.</summary>
    internal static ColumnSums OfIndicator(long ones, long rows) =>
        new(rows, (double)ones / rows, (double)ones * (rows - ones) / rows, null);

    /// <summary>The total of each column that some nodes name, in the order of the nodes.</summary>
    internal static Dictionary<string, ColumnSums> Together(IEnumerable<IReadOnlyDictionary<string, ColumnSums>?> nodes)
    {
        Dictionary<string, ColumnSums> total = [];
        foreach ((string name, ColumnSums sums) in nodes.OfType<IReadOnlyDictionary<string, ColumnSums>>().SelectMany(node => node))
            total[name] = total.TryGetValue(name, out ColumnSums? before) ? before.With(sums) : sums;
        return total;
    }

    /// <summary>Of (number − shift)·factor.</summary>
    internal ColumnSums Scaled(double shift, double factor) =>
        this with { Mean = (Mean - shift) * factor, Squares = Squares * factor * factor };

    /// <summary>Of the rows of both (Chan, Golub and LeVeque, 1979).</summary>
    public ColumnSums With(ColumnSums other)
    {
        double? weight = (Weight ?? other.Weight) is null ? null : Size + other.Size;
        if (Texts is not null || other.Texts is not null)
        {
            Dictionary<string, long> texts = (Texts ?? new Dictionary<string, long>()).Concat(other.Texts ?? new Dictionary<string, long>()).GroupBy(pair => pair.Key).ToDictionary(same => same.Key, same => same.Sum(pair => pair.Value));
            return new(Count + other.Count, 0, 0, texts) { Weight = weight, TextWeights = weight is null ? null : texts.Keys.ToDictionary(text => text, text => SizeOf(text) + other.SizeOf(text)) };
        }
        if (Size == 0 || other.Size == 0) return (Size == 0 ? other : this) with { Count = Count + other.Count, Weight = weight };
        (double all, double apart) = (Size + other.Size, other.Mean - Mean);
        return new(Count + other.Count, Mean + apart * other.Size / all, Squares + other.Squares + apart * apart * Size * other.Size / all, null) { Weight = weight };
    }
}
