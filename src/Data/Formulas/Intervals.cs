using System.Globalization;
using Gossip.Objectives;

namespace Gossip.Data.Formulas;

/// <summary>The levels of R's <c>cut</c>: the intervals between given breaks.</summary>
/// <param name="Breaks">The breaks, ascending. The first and the last may be infinite.</param>
/// <param name="IsRightClosed">Whether an interval has its upper end, as (0,30] does, or its lower one.</param>
/// <param name="HasBothEnds">Whether the outer break that no interval would have belongs to its interval too: R's <c>include.lowest</c>.</param>
internal sealed record Intervals(double[] Breaks, bool IsRightClosed, bool HasBothEnds)
{
    /// <summary>The name of each interval, as in R.</summary>
    public string[] Labels => [.. Enumerable.Range(0, Breaks.Length - 1).Select(LabelOf)];

    /// <summary>The number of the interval that has a value, from 0; −1 for none.</summary>
    public int Find(double value)
    {
        int found = Array.BinarySearch(Breaks, value);
        int interval =
            found < 0 ? ~found - 1
            : IsRightClosed ? found - 1
            : found;
        if (found >= 0 && HasBothEnds)
            interval = Math.Clamp(interval, 0, Breaks.Length - 2);
        return interval < Breaks.Length - 1 ? interval : -1;
    }

    private static string Text(double number) =>
        number.ToString(CultureInfo.InvariantCulture).Replace("Infinity", "Inf", StringComparison.Ordinal);

    private string LabelOf(int interval)
    {
        bool hasLower = !IsRightClosed || (HasBothEnds && interval == 0);
        bool hasUpper = IsRightClosed || (HasBothEnds && interval == Breaks.Length - 2);
        return $"{(hasLower ? '[' : '(')}{Text(Breaks[interval])},{Text(Breaks[interval + 1])}{(hasUpper ? ']' : ')')}";
    }
}
