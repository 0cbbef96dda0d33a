using System.Collections.Immutable;

namespace Gossip.Methods.Rounds;

/// <summary>
/// A linear combination of a node's rows and of the vectors that a step brings in, written as in the paper:
/// <c>w * (u - c * v) + (1 - w) * p</c>.
/// </summary>
public sealed class Combination
{
    private Combination(ImmutableSortedDictionary<int, double> terms) => Terms = terms;

    /// <summary>Factors by what they multiply: row r ≥ 0, or vector k of the step as −1 − k. None is zero.</summary>
    public ImmutableSortedDictionary<int, double> Terms { get; }

    /// <summary>The number of the row that this is; −1 where it is anything else.</summary>
    public int AsRow => Terms.Count == 1 && Terms.First() is { Key: >= 0 and var row, Value: 1 } ? row : -1;

    /// <summary>Row r alone.</summary>
    public static Combination Row(int row) => new(ImmutableSortedDictionary<int, double>.Empty.Add(row, 1));

    /// <summary>The first <paramref name="count"/> rows, each alone.</summary>
    public static Combination[] AllRows(int count) => [.. Enumerable.Range(0, count).Select(Row)];

    /// <summary>The k-th vector that the step brings in.</summary>
    public static Combination Vector(int k = 0) => new(ImmutableSortedDictionary<int, double>.Empty.Add(-1 - k, 1));

    /// <summary>In a gossip step with one message: that message, as the neighbours receive it.</summary>
    public static Combination Sent => Vector(1);

    /// <summary>The sum.</summary>
    public static Combination operator +(Combination a, Combination b) => Sum(a, 1, b);

    /// <summary>The difference.</summary>
    public static Combination operator -(Combination a, Combination b) => Sum(a, -1, b);

    /// <summary>A multiple.</summary>
    public static Combination operator *(double factor, Combination a) => Sum(new(ImmutableSortedDictionary<int, double>.Empty), factor, a);

    private static Combination Sum(Combination a, double factor, Combination b)
    {
        ImmutableSortedDictionary<int, double>.Builder terms = a.Terms.ToBuilder();
        foreach ((int term, double value) in b.Terms)
        {
            double sum = terms.GetValueOrDefault(term) + factor * value;
            if (sum == 0) terms.Remove(term);
            else terms[term] = sum;
        }
        return new(terms.ToImmutable());
    }
}
