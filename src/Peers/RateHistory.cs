namespace Gossip.Peers;

/// <summary>
/// The recent learning rates of a loop, by the common clock. Another peer's rate is heard late, so it is compared with all rates that
/// this loop has had since then.
/// </summary>
internal sealed class RateHistory
{
    /// <summary>Rates that are further apart than this factor differ widely.</summary>
    private const double Wide = 3;

    private const int MostKept = 4096;

    private readonly Queue<(double Until, double Rate)> _earlier = [];

    /// <summary>The present rate; null where the loop has told none.</summary>
    public double? Rate { get; private set; }

    public void Change(double rate, double clock)
    {
        if (Rate is { } before)
            _earlier.Enqueue((clock, before));
        if (_earlier.Count > MostKept)
            _earlier.Dequeue();
        Rate = rate;
    }

    /// <summary>Whether another loop's rate at a time of the clock is far above, or far below, all of this loop's rates from then on.</summary>
    public bool IsFarFrom(double other, double clock)
    {
        if (Rate is not { } now)
            return false;
        IEnumerable<double> own = _earlier.Where(each => each.Until >= clock).Select(each => each.Rate).Append(now);
        return own.All(rate => other > Wide * rate) || own.All(rate => rate > Wide * other);
    }
}
