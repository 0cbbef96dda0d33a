namespace Gossip.Core;

/// <summary>Orders names as people count: site-2 comes before site-10. The order is total and the same on every machine.</summary>
internal sealed class NaturalOrder : IComparer<string>
{
    private NaturalOrder() { }

    /// <summary>Compares runs of digits by their values and all other characters by their codes. Only equal strings compare as equal.</summary>
    public static NaturalOrder Comparer { get; } = new();

    /// <inheritdoc/>
    public int Compare(string? x, string? y)
    {
        ReadOnlySpan<char> left = x;
        ReadOnlySpan<char> right = y;
        while (!left.IsEmpty && !right.IsEmpty)
        {
            bool areNumbers = char.IsAsciiDigit(left[0]) && char.IsAsciiDigit(right[0]);
            int leftLength = areNumbers ? CountDigits(left) : 1;
            int rightLength = areNumbers ? CountDigits(right) : 1;
            int order = areNumbers ? CompareNumbers(left[..leftLength], right[..rightLength]) : left[0].CompareTo(right[0]);
            if (order != 0)
                return order;
            left = left[leftLength..];
            right = right[rightLength..];
        }
        return left.Length != right.Length ? left.Length.CompareTo(right.Length) : string.CompareOrdinal(x, y);
    }

    private static int CountDigits(ReadOnlySpan<char> text) =>
        text.IndexOfAnyExceptInRange('0', '9') is >= 0 and var end ? end : text.Length;

    private static int CompareNumbers(ReadOnlySpan<char> left, ReadOnlySpan<char> right)
    {
        left = left.TrimStart('0');
        right = right.TrimStart('0');
        return left.Length != right.Length ? left.Length.CompareTo(right.Length) : left.SequenceCompareTo(right);
    }
}
