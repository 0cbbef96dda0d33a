using Akka.Actor;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Engines.Simulated;

namespace Gossip.Nodes.Cluster.Pacing;

/// <summary>
/// Sets the unit of time of a run with servers, whose clocks follow the wall. Each process needs a unit that has room for its local rounds, and
/// that is long against the lateness of its timers and mailboxes. Every message carries its sender's need, so its receiver follows at once;
/// a need that lasts reaches all through the <see cref="PaceTable"/>.
/// </summary>
internal sealed class TimeScaleController(MethodClock clock, Ticker ticker, HostOptions options) : Pacer(clock)
{
    private const double PerLateness = 3, Longest = 3600;

    private readonly TrimmedMean _waiting = new();
    private double _heard, _round, _lag;

    /// <summary>The unit that this process needs, which its messages carry.</summary>
    public double Asked { get; private set; }

    private double Agreed => Math.Min(Longest, Paces.All.Need);

    /// <summary>Of the clients here, in seconds: how long a local round may take, and how long messages wait in the mailbox.</summary>
    public void Learn(double round, double lag) => (_round, _lag) = (round, lag);

    /// <summary>The unit that the sender of a message needs.</summary>
    public void Hear(double unit)
    {
        if (double.IsFinite(unit)) AtomicMax.To(ref _heard, unit);
    }

    /// <summary>A longer unit holds at once: a fast process would spend many units before it has adapted.</summary>
    public override void Hear(Address member, Pace pace)
    {
        base.Hear(member, pace);
        if (Agreed > Clock.Unit) Clock.SetUnit(Agreed);
    }

    protected override void Adapt()
    {
        // while time stands still, nothing happens that could be measured
        if (Clock.IsRunning) SetUnit();
        else if (Asked == 0) Asked = Need();
        Paces.Offer(Pace.None with { Need = Asked }, Now);
    }

    private void SetUnit()
    {
        Clock.CatchUp(Period);
        _waiting.Add(ticker.Waiting);
        Asked = Need();
        double unit = Clock.Unit;
        Margin += (unit / Math.Max(Asked, Agreed) - Margin) * Period;
        // a hiccup lengthens the unit by steps; clients do not say when their first figures are in, so it also shrinks by steps
        Clock.SetUnit(Math.Max(Agreed, Math.Clamp(Math.Min(Longest, Math.Max(Asked, _heard)), unit / 2, 4 * unit)));
        _heard /= 2;
    }

    private double Need()
    {
        double lateness = ticker.Lateness + ticker.CheckSeconds / 2 + Math.Max(_waiting.Value, _lag);
        return Math.Clamp(Math.Max(UnitRule.TypicalGradients * _round, PerLateness * lateness), Math.Min(Longest, options.LeastUnit), Longest);
    }
}
