using Gossip.Core;

namespace Gossip.Methods.Rounds;

/// <summary>A method in rounds with plain gradient steps, which may rise and fall with time.</summary>
public abstract record DescentOptions : RoundOptions, IScheduled
{
    /// <inheritdoc/>
    [Key(IScheduled.OfDecay, Least = 0, Most = 1)]
    public double? Decay { get; init; }

    /// <inheritdoc/>
    [Key(IScheduled.OfWarmUp, Least = 0, Most = 1)]
    public double? WarmUp { get; init; }

    /// <inheritdoc/>
    [Key(IScheduled.OfShape, Word = "kind")]
    public ScheduleShape? Shape { get; init; }
}
