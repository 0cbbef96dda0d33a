using Gossip.Core;

namespace Gossip.Methods;

/// <summary>Options with the keys of a <see cref="StepSchedule"/>.</summary>
internal interface IScheduled
{
    internal const string OfDecay =
            "the last fraction of stop.time, in which the step size falls to zero: 1 for convex losses, 0.25 for networks",
        OfWarmUp = "the first fraction of stop.time, in which the step size rises from zero",
        OfShape = "the course of the step size over stop.time, instead of decay and warm-up";

    /// <summary>The last share of a run, in which steps fall; null or 0 where they do not.</summary>
    double? Decay { get; }

    /// <summary>The first share of a run, in which steps rise; null or 0 where they do not.</summary>
    double? WarmUp { get; }

    /// <summary>The course of steps, where it is none of straight lines.</summary>
    ScheduleShape? Shape => null;

    /// <summary>The schedule of a run that ends at a time; null where steps are constant, or there is no such time.</summary>
    StepSchedule? Over(double? horizon) => (Decay > 0 || WarmUp > 0) && horizon is { } end ? new(end, Decay ?? 0, WarmUp ?? 0) : null;

    /// <summary>What is wrong for a run that ends at a time, or at none.</summary>
    IEnumerable<Mistake> Mistakes(double? horizon)
    {
        if (Shape is not null && (Decay > 0 || WarmUp > 0)) yield return new("shape", "decay: 0 and warm-up: 0 as well: a shape replaces both");
        if (Shape is not null && horizon is null) yield return new("shape", "stop.time as well, over which it is spread");
        if (Decay + WarmUp > 1 + 1e-12) yield return new("warm-up", "at most 1 together with decay: both are shares of the run");
        if ((Decay > 0 || WarmUp > 0) && horizon is null) yield return new(Decay > 0 ? "decay" : "warm-up", "stop.time as well, of which this is a share");
    }
}
