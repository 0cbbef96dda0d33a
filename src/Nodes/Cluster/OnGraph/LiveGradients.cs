using Gossip.Methods.Linear;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Engines.Simulated;

namespace Gossip.Nodes.Cluster.OnGraph;

/// <summary>
/// The gradients of a live node. It queues the ticks, hands one gradient at a time to the worker, and says when the result is due.
/// An accelerated method applies a result at the end of its span, and waits there if it is late. Other methods apply it when it comes.
/// </summary>
internal sealed class LiveGradients(LiveNode node, NodeEnvironment around, Action<Work> compute)
{
    /// <summary>Any method takes a cheap gradient at its tick, unless the worker's thread needs more than so many seconds to answer.</summary>
    private const double Waking = 0.05;

    /// <summary>A gradient that is late by this factor is taken to last longer, and gets a longer span.</summary>
    private const double Late = 1.25;

    private readonly GraphPacer _pacer = around.Pacer;
    private readonly GradientSpans _spans = new(around.Pacer.Delays, around.ExpectedSeconds);
    private readonly SpeedCorrection? _correction = around.CorrectsSpeed ? new(node.Memory) : null;
    private Begun? _begun;
    private Slowest? _pace;

    /// <summary>The seconds of the worker's computation, once it has answered.</summary>
    private double? _computed;

    /// <summary>The seconds from the point of the gradient to its result: expected until the worker has answered, and then measured.</summary>
    private double _age;
    private int _ticks;
    private double _loggedSpan = double.NaN;

    public BusyShare Busy { get; } = new();

    /// <summary>The seconds of a gradient's computation, smoothed; 0 before the first.</summary>
    public double Seconds { get; private set; }

    public bool IsComputing => _begun is not null && _computed is null;

    /// <summary>The logical time that the node does not pass without the result; +∞ where nothing holds it.</summary>
    public double Due { get; private set; } = double.PositiveInfinity;

    /// <summary>The seconds of the wall clock at which <see cref="Extend"/> may move <see cref="Due"/>; +∞ where it will not.</summary>
    public double LateAt =>
        !_pacer.AwaitsGradients ? _begun!.At + Waking
        : around.FixedSpans is null && Due < _begun!.Time + _spans.Longest ? _begun.At + Late * _age
        : double.PositiveInfinity;

    /// <summary>The seconds of a unit below which a node that does not wait for its gradients would outrun them.</summary>
    public double SpeedLimit => _pacer.AwaitsGradients || _spans.IsCheap ? 0 : _spans.Usual / _pacer.Delays.LongestGradient;

    /// <summary>The seconds after which a gradient hangs.</summary>
    public double Patience => Math.Max(Timeouts.HungGradient.TotalSeconds, AbsencePolicy.HungFactor * Math.Max(_spans.Usual, _spans.Last));

    private Slowest? Slowest => _pacer.Paces.All.Slowest;

    /// <summary>Whether the gradient under way has taken far longer than this node's gradients do.</summary>
    public bool IsHung(double now) => IsComputing && now - _begun!.At > Patience;

    /// <summary>The node's gradient clock has ticked.</summary>
    public void AddTick()
    {
        _correction?.Count();
        int room = UnitRule.MostWaitingTicks + (_begun is null ? 1 : 0);
        _ticks = Math.Min(room, _ticks + (_correction?.Due(node.Time, _ticks, Slowest) ?? 1));
    }

    /// <summary>Begins a gradient if the worker is free, and a tick or the start of the era asks for one.</summary>
    public void BeginNext(double now)
    {
        if (_begun is not null)
            return;
        // The end of the stage would throw such a gradient away, and yet wait for its worker.
        if (_ticks > 0 && node.IsTicking && node.OutlastsStage(_spans.Of(_spans.Last, _pacer.ShortestUnit)))
        {
            node.EndStageIfDue();
            if (node.IsTicking)
                return;
        }
        if (!node.AskedPoint.IsEmpty)
        {
            node.Rows.Store.Write(WorkVector.Point, node.AskedPoint);
            Begin(now);
        }
        else if (_ticks > 0 && node.IsTicking)
        {
            _ticks--;
            node.Rows.AimAt(node.Time);
            Begin(now);
        }
    }

    /// <summary>Takes the worker's answer.</summary>
    public void Finish(WorkDone done, double now)
    {
        (_computed, _age) = (done.Seconds, now - _begun!.At);
        Busy.Add(done.Seconds, now);
        Due = Math.Min(Due, EndOfSpan());
        ApplyIfDue();
    }

    /// <summary>Applies a result that has come, unless its span is still running. A new era ends every span.</summary>
    public void ApplyIfDue()
    {
        if (_computed is not { } seconds || _begun is not var (era, time, _, isIdle))
            return;
        bool hasSpan = _pacer.AwaitsGradients && era == node.Era && node.IsTicking;
        if (hasSpan && (node.Time < Due || node.Awaited is not null))
            return;
        double span = hasSpan ? node.Time - time : 0;
        Invariants.Assert(!hasSpan || node.Time == Due, "a gradient is applied at the end of its span");
        // A learner that has played all its rounds only keeps its point in the domain, which says nothing of its speed.
        if (!isIdle)
        {
            double before = Seconds > 0 ? Seconds : around.ExpectedSeconds;
            Seconds = before + (seconds - before) / (node.Gradients < 8 ? 2 : 8);
            _spans.Add(around.IsLight ? 0 : seconds, _age, span, _pacer.ShortestUnit);
        }
        double weight = isIdle ? 1 : _correction?.Weigh(Slowest) ?? 1;
        (_begun, _computed, Due) = (null, null, double.PositiveInfinity);
        node.ApplyGradient(era, weight, hadSpan: span > 0);
        around.Watch?.Follow(node);
    }

    /// <summary>Gives a late gradient more time, so that the neighbours go on.</summary>
    public void Extend(double now)
    {
        _age = Late * (now - _begun!.At);
        Due = _pacer.AwaitsGradients ? EndOfSpan() : double.PositiveInfinity;
    }

    /// <summary>Returns what the node tells its process about its gradients, and logs a span that has changed.</summary>
    public NodeFigures TakeFigures()
    {
        double span = _spans.Of(_spans.Usual, _pacer.ShortestUnit);
        if (_pacer.AwaitsGradients && !(Math.Abs(span - _loggedSpan) <= 0.1 + _loggedSpan / 4))
            around.Log?.Invoke(
                FormattableString.Invariant($"node {node.Id}: its gradients have a span of {_loggedSpan = span:0.##} units")
            );
        // The time is unknown while an era starts. A learner that has ended keeps its pace, which one that returns must hear at once.
        if (node.IsTicking)
            _pace = _correction?.Own(node.Time, span, Slowest);
        else if (node.Memory?.RoundsLeft != 0)
            _pace = null;
        return new(_spans.Usual) { Pace = _pace, IsUnderweighted = _correction?.IsUnderweighted == true };
    }

    private double EndOfSpan()
    {
        double span = around.FixedSpans?.Invoke(node.Gradients) ?? _spans.Of(_age, _pacer.ShortestUnit);
        return Math.Max(node.Time, _begun!.Time + span);
    }

    private void Begin(double now)
    {
        _spans.Delays = _pacer.Delays;
        (_begun, _age) = (new(node.Era, node.Time, now, IsIdle: node.Memory?.RoundsLeft == 0), _spans.Last);
        Due = _pacer.AwaitsGradients || _spans.IsCheap ? EndOfSpan() : double.PositiveInfinity;
        compute(new(WorkKind.Gradient, node.Id, node.NextGradient()) { Speed = around.Speed });
    }

    /// <summary>A gradient under way: the era and the logical time of its point, and the seconds of the wall clock then.</summary>
    private sealed record Begun(ulong Era, double Time, double At, bool IsIdle);
}
