namespace Gossip.Runs.Running;

/// <summary>
/// How much virtual time a run advances at once, so that the work of a slice takes about <see cref="Seconds"/>. A slice also has a fixed
/// cost, such as waking every actor, which no shorter slice avoids. Where that cost is high, the work of a slice is several times as long.
/// </summary>
/// <param name="first">The length of the first slice.</param>
internal sealed class SliceLength(double first)
{
    public const double Seconds = 0.2;

    /// <summary>Longer work would keep a user waiting who asks the run to stop.</summary>
    private const double MostSeconds = 1;

    /// <summary>The work of a slice lasts at least about so many times its fixed cost.</summary>
    private const double WorkPerFixedCost = 8;

    /// <summary>The seconds of the quickest slice so far.</summary>
    private double _fixedCost = double.PositiveInfinity;

    /// <summary>The length of the next slice, in units of virtual time.</summary>
    public double Units { get; private set; } = first;

    /// <summary>Takes the seconds of a slice, and whether it had its whole length.</summary>
    public void Adapt(double seconds, bool isWhole)
    {
        _fixedCost = Math.Min(_fixedCost, seconds);
        double work = seconds - _fixedCost;
        double wanted = Math.Clamp(WorkPerFixedCost * _fixedCost, Seconds, MostSeconds);
        if (work > 1.5 * wanted)
            Units /= 2;
        else if (isWhole && work < 0.5 * wanted)
            Units *= 2;
    }
}
