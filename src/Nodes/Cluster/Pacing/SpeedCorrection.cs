using Gossip.Nodes.Engines.Simulated;
using Gossip.Nodes.Engines.State;

namespace Gossip.Nodes.Cluster.Pacing;

/// <summary>The pace of the slowest among some nodes.</summary>
/// <param name="Rate">The fewest gradients that one of them takes in a unit.</param>
/// <param name="End">The latest time that one of them needs for its rounds; 0 without rounds.</param>
internal sealed record Slowest(double Rate, double End)
{
    public static Slowest? Of(Slowest? some, Slowest? others) =>
        some is null || others is null ? some ?? others : new(Math.Min(some.Rate, others.Rate), Math.Max(some.End, others.End));
}

/// <summary>Applies the <see cref="SpeedRule"/> at a live node, with rates that it measures.</summary>
/// <param name="learner">The node's learner; null for a node with plain steps.</param>
internal sealed class SpeedCorrection(ILiveState? learner)
{
    /// <summary>The rate is measured over about so many gradients.</summary>
    private const int Memory = 32;

    /// <summary>A learner's step of less weight has next to no effect.</summary>
    private const double Faint = 0.1;

    private double _ticks;
    private double _ticksPerGradient;
    private long _gradients;
    private long _faint;
    private double _credit;
    private double _end = double.PositiveInfinity;
    private double _rate = 1;

    /// <summary>Whether more than a tenth of a learner's rounds have hardly moved the model, because the others had played all of theirs.</summary>
    public bool IsUnderweighted => _faint > Math.Max(10, _gradients / 10);

    /// <summary>The node's own pace, which all others hear.</summary>
    /// <param name="time">The method's time.</param>
    /// <param name="duration">The units that a gradient takes.</param>
    /// <param name="all">The pace of all nodes, if known.</param>
    public Slowest Own(double time, double duration, Slowest? all)
    {
        if (learner?.RoundsLeft is not { } left)
        {
            if (_gradients == 0)
                _ticksPerGradient = Math.Max(1, duration);
            return new(_rate = 1 / Math.Max(1, _ticksPerGradient), 0);
        }
        // A learner holds to its end as long as it can, and never plans for less than a round a unit.
        double earliest = time + left * Math.Max(1 / SpeedRule.MostRounds, duration);
        _end = Math.Clamp(_end, earliest, time + left * Math.Max(1, duration));
        return new(left == 0 ? 0 : RoundRate(left, time, all), _end);
    }

    /// <summary>The node's clock has ticked.</summary>
    public void Count() => _ticks++;

    /// <summary>The gradients that a tick asks for, beside those that the node has queued.</summary>
    public int Due(double time, int queued, Slowest? all)
    {
        if (learner?.RoundsLeft is not (> 0 and var left))
            return 1;
        _rate = RoundRate(left, time, all);
        return SpeedRule.RoundsDue(ref _credit, RoundRate(Math.Max(0, left - queued), time, all));
    }

    /// <summary>The weight of the step that has just been computed.</summary>
    public double Weigh(Slowest? all)
    {
        // After a long stall, the node does not make up for all that it missed.
        double ticks = Math.Min(_ticks, 2 * Methods.Linear.DelayTolerance.Usual.LongestGradient * Math.Max(1, _ticksPerGradient));
        _ticksPerGradient += (ticks - _ticksPerGradient) / Math.Min(Memory, ++_gradients + 4);
        _ticks = 0;
        if (all is null || learner is { TakesWeights: false })
            return 1;
        double weight = SpeedRule.Weight(_rate, all.Rate);
        _faint += weight < Faint ? 1 : 0;
        return weight;
    }

    private double RoundRate(long left, double time, Slowest? all) =>
        double.IsFinite(_end) ? SpeedRule.RoundRate(left, Math.Max(_end, all?.End ?? 0) - time) : 1;
}
