using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Diagnostics;
using System.Globalization;
using Akka.Actor;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Engines.Machines;

namespace Gossip.Nodes.Live;

/// <summary>
/// Sets the unit of time. Gradients ask for the unit of the <see cref="UnitRule"/>, over all nodes. Each process also needs ten one-way
/// delays of an exchange, and a unit that is long against the lateness of its clocks and mailboxes. Every message carries its sender's
/// need, so neighbours follow at once; a need that lasts reaches all through the <see cref="PaceTable"/>.
/// Without <see cref="Overlap"/>, a process needs a gradient and the exchanges of its busiest node, one after another.
/// </summary>
internal sealed class TimeScaleController : IDisposable
{
    /// <summary>Seconds of a round trip that are the waking of threads, and no delay of a link.</summary>
    private const double Waking = 0.0005;

    /// <summary>The unit adapts once in a unit, but within these seconds.</summary>
    private const double ShortestPeriod = 0.01, LongestPeriod = 0.25;
    private const double PerLateness = 3, Longest = 3600;
    private readonly MethodClock _clock;
    private readonly ClockThread _clocks;
    private readonly HostOptions _options;
    private readonly Action<string> _notice;
    private readonly StragglerNotices _stragglers;
    private readonly ConcurrentDictionary<int, Work> _work = [];
    private readonly TrimmedMean _waiting = new();
    private readonly Timer _timer;
    private double _heard, _period = LongestPeriod;
    private bool _hasExplained;

    public TimeScaleController(MethodClock clock, ClockThread clocks, HostOptions options, Action<string> notice)
    {
        (_clock, _clocks, _options, _notice) = (clock, clocks, options, notice);
        _stragglers = new(options.NameOf, notice);
        _timer = new Timer(_ => Beat());
        Plan();
    }

    /// <summary>Whether nodes are taken to exchange with all neighbours while they compute.</summary>
    public bool Overlap { get; set; } = true;

    /// <summary>Whether the method needs <see cref="NodeLoad.Stable"/>.</summary>
    public bool IsAccelerated { get; set; }

    /// <summary>Whether a node that drops ticks weighs less in the model.</summary>
    public bool WeighsByGradients { get; set; }

    /// <summary>The unit over the shortest that is safe here, smoothed over a second.</summary>
    public double Margin { get; private set; } = 1;

    /// <summary>The unit that this process needs, which its messages carry.</summary>
    public double Asked { get; private set; }

    /// <summary>The paces of all processes.</summary>
    public PaceTable Paces { get; } = new();

    /// <inheritdoc cref="StragglerNotices.Underweighted"/>
    public IEnumerable<int> Underweighted => _stragglers.Underweighted;

    private static double Now => Stopwatch.GetTimestamp() / (double)Stopwatch.Frequency;

    /// <summary>The unit that a link needs. It has one exchange under way at a time, and should not be busy for more than half of the time.</summary>
    /// <param name="roundTrip">The seconds of an exchange.</param>
    /// <param name="rate">Its exchanges in a unit.</param>
    public static double OfLink(double roundTrip, double rate) => Math.Max(UnitRule.RoundTrips * (roundTrip - Waking), 2 * roundTrip * Math.Max(1, rate));

    /// <summary>Of a server's clients here, in seconds: how long a local round may take, and how long messages wait in the mailbox.</summary>
    public void Learn(double round, double lag) => _work[0] = new(UnitRule.TypicalGradients * round, lag);

    /// <summary>A node's figures, in seconds.</summary>
    /// <param name="node">The node.</param>
    /// <param name="gradient">How long its gradients take, from the tick to the result; 0 for a node that takes no part.</param>
    /// <param name="links">The unit that its links need.</param>
    /// <param name="load">Its exchanges in a unit.</param>
    /// <param name="lag">How long messages wait in its mailbox.</param>
    /// <param name="isUnmeasured">Whether it has exchanges that nobody has timed yet, or that have ceased. They keep the unit of the start.</param>
    public void Learn(int node, double gradient, double links, NodeLoad load, double lag, bool isUnmeasured)
    {
        double inTurn = gradient + load.Sum, stable = IsAccelerated ? load.Stable : 0;
        double own = Overlap ? Math.Max(links, gradient / UnitRule.LongestGradient) : Math.Max(inTurn, UnitRule.TypicalGradients * gradient);
        _work[node] = new(Math.Max(Math.Max(own, stable), isUnmeasured ? _options.Unit : 0), lag, gradient, stable, inTurn);
    }

    /// <summary>Puts what is known before the start into the table, so that other processes hear it when they come.</summary>
    public void Announce() => Paces.Offer(OwnPace(Asked = Need()), Now);

    /// <summary>The unit that the sender of a message needs.</summary>
    public void Hear(double unit)
    {
        if (double.IsFinite(unit)) AtomicMax.To(ref _heard, unit);
    }

    /// <summary>The pace of another process. A longer unit holds at once: a fast process would spend many units before it has adapted.</summary>
    public void Hear(Address member, Pace pace)
    {
        Paces.Hear(member, pace, Now);
        if (Agreed() is var unit && unit > _clock.Unit) _clock.SetUnit(unit);
    }

    /// <summary>
    /// Members or links have come. Their exchanges are slow at first, over connections that are being made, and nobody has measured
    /// them yet: the unit is at least the one that a run begins with, until the nodes have said what they need.
    /// </summary>
    public void BeginAnew()
    {
        if (_clock.Unit < _options.Unit) _clock.SetUnit(_options.Unit);
    }

    /// <summary>Time goes on: the next look comes after a unit, and not after the long period of a pause.</summary>
    public void Plan()
    {
        _period = _clock.IsRunning && _clocks.HasClocks ? Math.Clamp(_clock.Unit, ShortestPeriod, LongestPeriod) : LongestPeriod;
        _timer.Change(TimeSpan.FromSeconds(_period), Timeout.InfiniteTimeSpan);
    }

    public void Dispose() => _timer.Dispose();

    private void Beat()
    {
        lock (_waiting)
        {
            if (_clock.IsRunning) Adapt(); // else nothing happens that could be measured
            Paces.Offer(OwnPace(Asked), Now);
            Plan();
        }
    }

    private void Adapt()
    {
        _clock.CatchUp(_period);
        _waiting.Add(_clocks.Waiting);
        Asked = Need();
        (double unit, double agreed) = (_clock.Unit, Agreed());
        Margin += (unit / Math.Max(Asked, agreed) - Margin) * _period;
        // a hiccup lengthens the unit by steps; a server's clients do not say when their first figures are in, so their unit shrinks by steps
        double shortest = _clocks.HasClocks ? 0 : unit / 2;
        unit = Math.Max(agreed, Math.Clamp(Math.Min(Longest, Math.Max(Asked, _heard)), shortest, 4 * unit));
        _clock.SetUnit(unit);
        _heard /= 2;
        if (Overlap) _stragglers.Look(Paces.All.Gradients, unit, WeighsByGradients, Now);
        else ExplainExchanges();
    }

    private double Need()
    {
        (double work, double lag) = (0, _waiting.Value);
        foreach ((_, Work one) in _work) (work, lag) = (Math.Max(work, one.Unit), Math.Max(lag, one.Lag));
        return Math.Clamp(Math.Max(work, PerLateness * (_clocks.Lateness + lag)), Math.Min(Longest, _options.LeastUnit), Longest);
    }

    /// <summary>The unit that the table asks for.</summary>
    private double Agreed() => Math.Min(Longest, Math.Max(Paces.All.Need, UnitRule.OfGradients(Paces.All.Gradients.Values)));

    /// <summary>A need below the unit of the gradients changes nothing, and is not worth a message.</summary>
    private Pace OwnPace(double need) => new(
        need > UnitRule.OfGradients(Paces.All.Gradients.Values) ? need : 0,
        _work.Where(node => node.Value.Gradient > 0).ToImmutableSortedDictionary(node => node.Key, node => node.Value.Gradient));

    private void ExplainExchanges()
    {
        if (_hasExplained || _work.IsEmpty) return;
        (double stable, double inTurn) = (_work.Values.Max(node => node.Stable), _work.Values.Max(node => node.InTurn));
        _hasExplained = stable >= Asked && stable > 1.1 * inTurn;
        if (_hasExplained)
            _notice(string.Create(CultureInfo.InvariantCulture, $"exchanges dominate: the method needs a unit of {stable * 1e3:0.##} ms to stay stable, although the busiest node needs only {inTurn * 1e3:0.##} ms"));
    }

    /// <summary>The latest figures of a node, in seconds: the unit that its work needs, the wait in its mailbox, and the parts of that need.</summary>
    private sealed record Work(double Unit, double Lag, double Gradient = 0, double Stable = 0, double InTurn = 0);
}
