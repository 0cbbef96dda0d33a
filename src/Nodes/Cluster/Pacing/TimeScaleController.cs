using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Globalization;
using Akka.Actor;
using Gossip.Methods.Linear;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Engines.Machines;

namespace Gossip.Nodes.Live;

/// <summary>
/// Sets the unit of time. Gradients ask for the unit of the <see cref="UnitRule"/>, over all nodes. Each process also needs a unit in which its
/// links deliver (<see cref="LinkWatch"/>), and one that is long against the lateness of its clocks and mailboxes. Every message carries its sender's
/// need, so neighbours follow at once; a need that lasts reaches all through the <see cref="PaceTable"/>.
/// Without <see cref="Overlap"/>, a process needs a gradient and the exchanges of its busiest node, one after another.
/// </summary>
internal sealed class TimeScaleController : IDisposable
{
    /// <summary>The seconds of a unit while a node is at rest.</summary>
    private const double AtRest = 2;

    /// <summary>The unit adapts once in a unit, but within these seconds.</summary>
    private const double ShortestPeriod = 0.01, LongestPeriod = 0.25;
    private const double PerLateness = 3, Longest = 3600;
    private readonly MethodClock _clock;
    private readonly Ticker _clocks;
    private readonly HostOptions _options;
    private readonly Action<string> _notice;
    private readonly StragglerNotices _stragglers;
    private readonly ConcurrentDictionary<int, Work> _work = [];
    private readonly TrimmedMean _waiting = new();
    private readonly ITimer _timer;
    private double _heard, _period = LongestPeriod;
    private bool _hasExplained;

    public TimeScaleController(MethodClock clock, Ticker clocks, HostOptions options, Action<string> notice)
    {
        (_clock, _clocks, _options, _notice) = (clock, clocks, options, notice);
        _stragglers = new(options.NameOf, notice);
        _timer = clock.Wall.CreateTimer(_ => Beat(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        Plan();
    }

    /// <summary>Whether nodes are taken to exchange with all neighbours while they compute.</summary>
    public bool Overlap { get; set; } = true;

    /// <summary>Whether the method needs <see cref="NodeLoad.Stable"/>.</summary>
    public bool IsAccelerated { get; set; }

    /// <summary>The delays that the method bears.</summary>
    public DelayTolerance Delays
    {
        get => _stragglers.Delays;
        set => _stragglers.Delays = value;
    }

    /// <summary>The unit over the shortest that is safe here, smoothed over a second.</summary>
    public double Margin { get; private set; } = 1;

    /// <summary>The unit that this process needs, which its messages carry.</summary>
    public double Asked { get; private set; }

    /// <summary>What keeps the clock near those of its neighbours; null where nothing does.</summary>
    public ClockWindow? Window { get; set; }

    /// <summary>The paces of all processes.</summary>
    public PaceTable Paces { get; } = new();

    /// <summary>The learners here that have played many rounds after the others had ended.</summary>
    public IEnumerable<int> Underweighted => Nodes.Where(node => node.Figures.IsUnderweighted).Select(node => node.Id);

    /// <inheritdoc cref="StragglerNotices.Trouble"/>
    public string? Trouble => _stragglers.Trouble;

    private double Now => _clock.Wall.Seconds();

    private IEnumerable<(int Id, NodeFigures Figures)> Nodes => _work.Where(work => work.Value.Node is not null).Select(work => (work.Key, work.Value.Node!));

    /// <summary>Of a server's clients here, in seconds: how long a local round may take, and how long messages wait in the mailbox.</summary>
    public void Learn(double round, double lag) => _work[0] = new(UnitRule.TypicalGradients * round, lag);

    /// <summary>Takes a node's latest figures.</summary>
    public void Learn(int node, NodeFigures figures) => _work[node] = WorkOf(figures);

    /// <summary>The unit that a node with such figures would need, in seconds.</summary>
    public double NeedOf(NodeFigures figures) => WorkOf(figures).Unit;

    /// <summary>The unit that gradients and threads would need if exchanges took no time, in seconds.</summary>
    public double NeedWithoutLinks() => Math.Max(Math.Max(_options.LeastUnit, OfGradients()), OfLateness());

    private Work WorkOf(NodeFigures figures)
    {
        (double gradient, (double links, NodeLoad load, bool isUnmeasured)) = figures;
        double inTurn = gradient + load.Sum, stable = IsAccelerated ? load.Stable : 0;
        double own = Overlap ? Math.Max(links, gradient / Delays.LongestGradient) : Math.Max(inTurn, UnitRule.TypicalGradients * gradient);
        double least = figures.IsAtRest ? AtRest : isUnmeasured ? _options.Unit : 0;
        return new(Math.Max(Math.Max(own, stable), least), figures.Lag, gradient, stable, inTurn) { Node = figures };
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
        bool hasShrunk = unit < _clock.Unit / 2;
        _clock.SetUnit(unit);
        if (hasShrunk) _clocks.Wake();
        // neighbours on a graph repeat their need all the time; a server's messages may be rare
        _heard = _clocks.HasClocks ? 0 : _heard / 2;
        if (Overlap) _stragglers.Look(Paces.All.Gradients, unit, shortensSteps: Paces.All.Slowest is { End: 0 }, Now);
        else ExplainExchanges();
        double withoutLinks = Math.Max(_options.Unit, NeedWithoutLinks());
        _stragglers.Look(Nodes.ToDictionary(node => node.Id, node => node.Figures.Links), withoutLinks, Window?.Awaited, Now);
    }

    private double Need()
    {
        double work = _work.Aggregate(0.0, (most, one) => Math.Max(most, one.Value.Unit));
        return Math.Clamp(Math.Max(work, OfLateness()), Math.Min(Longest, _options.LeastUnit), Longest);
    }

    private double OfGradients() => UnitRule.OfGradients(Paces.All.Gradients.Values, Delays);

    /// <summary>The unit that is long against the lateness of the clocks and the mailboxes.</summary>
    private double OfLateness() => PerLateness * (_clocks.Lateness + _work.Aggregate(_waiting.Value, (most, one) => Math.Max(most, one.Value.Lag)));

    /// <summary>The unit that the table asks for.</summary>
    private double Agreed() => Math.Min(Longest, Math.Max(Paces.All.Need, OfGradients()));

    /// <summary>A need below the unit of the gradients changes nothing, and is not worth a message.</summary>
    private Pace OwnPace(double need) => new(
        need > OfGradients() ? need : 0,
        _work.Where(node => node.Value.Gradient > 0).ToImmutableSortedDictionary(node => node.Key, node => node.Value.Gradient))
    {
        Slowest = Nodes.Select(node => node.Figures.Pace).Aggregate((Slowest?)null, Slowest.Of),
    };

    private void ExplainExchanges()
    {
        if (_hasExplained || _work.IsEmpty) return;
        (double stable, double inTurn) = (_work.Values.Max(node => node.Stable), _work.Values.Max(node => node.InTurn));
        _hasExplained = stable >= Asked && stable > 1.1 * inTurn;
        if (_hasExplained)
            _notice(string.Create(CultureInfo.InvariantCulture, $"exchanges dominate: the method needs a unit of {stable * 1e3:0.##} ms to stay stable, although the busiest node needs only {inTurn * 1e3:0.##} ms"));
    }

    /// <summary>The latest figures of a node, in seconds: the unit that its work needs, the wait in its mailbox, and the parts of that need.</summary>
    private sealed record Work(double Unit, double Lag, double Gradient = 0, double Stable = 0, double InTurn = 0)
    {
        /// <summary>What a node on a graph has told; null for the clients of a server.</summary>
        public NodeFigures? Node { get; init; }
    }
}
