namespace Gossip.Methods;

/// <summary>
/// A factor on step sizes: s(u) = min(1, (1 − u)/decay, u/warm-up) with u = t/T, and 0 after T where it decays (Defazio et al., "Optimal linear decay
/// learning rate schedules", 2023). t is the time of the event, not a count of gradients: counts differ between nodes, which would bias the end.
/// </summary>
/// <param name="Horizon">T, in units of time.</param>
/// <param name="Decay">The last share of T, in which steps fall to zero; 0 for none.</param>
/// <param name="WarmUp">The first share of T, in which they rise from zero; 0 for none.</param>
public sealed record StepSchedule(double Horizon, double Decay, double WarmUp)
{
    /// <summary>s in equal parts of T, in the place of the formula; the last one holds after T.</summary>
    public IReadOnlyList<double>? Factors { get; init; }

    /// <summary>s at a time, from 0 to 1.</summary>
    public double At(double time) => Over(time, 0);

    /// <summary>s for work that begins at a time and has a duration. It has risen as at its end, or the first round would do nothing.</summary>
    public double Over(double time, double duration)
    {
        double u = time / Horizon;
        // a time at the border of two parts belongs to the later one, however it was rounded
        if (Factors is { } parts) return parts[(int)Math.Clamp(u * parts.Count + 1e-9, 0, parts.Count - 1)];
        return Math.Clamp(Math.Min(Decay > 0 ? (1 - u) / Decay : 1, WarmUp > 0 ? (time + duration) / Horizon / WarmUp : 1), 0, 1);
    }
}
