using Gossip.Core.Messages;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Engines.Simulated;
using Gossip.Nodes.Engines.State;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.OnGraph;

/// <summary>
/// The behaviour of a node that gossips. After each message, it takes the events of its <see cref="LiveNode"/> in their order, until it must
/// wait: for a neighbour, for its gradient, or for a limit of its speed. It never blocks, so it reports and saves while it waits.
/// </summary>
/// <param name="node">The node.</param>
/// <param name="around">What its process gives it.</param>
/// <param name="compute">Takes its gradients. Each is answered by a <see cref="WorkDone"/>.</param>
internal sealed class PacedNode(LiveNode node, NodeEnvironment around, Action<Work> compute) : NodeBehaviour(around.Arrivals)
{
    private readonly MethodClock _clock = around.Pacer.Clock;
    private readonly LiveGradients _gradients = new(node, around, compute);
    private readonly LinkProbes _probes = new(node);
    private readonly WaitChain _waits = new(node);
    private ulong _era;

    /// <summary>The estimate in the last checkpoint, which its writer may need until it asks for the next.</summary>
    private MessageBuffer _saved = MessageBuffer.Empty;

    /// <summary>The same for the share; null where checkpoints hold none.</summary>
    private readonly double[]? _savedShare = around.SavesShare ? new double[node.Dimension] : null;

    // Seconds of the wall clock: of the present message, at which the limit of speed allowed the node's time, and of its next alarm.
    private double _now;
    private double _allowedAt;
    private double _alarmAt;

    /// <summary>What an objective remembers is whole only between two gradients.</summary>
    protected override bool IsInFlux => _gradients.IsComputing && around.Objective is IStatefulObjective;

    private bool IsAtRest => around.Watch?.IsAtRest == true;

    private WaitKind OwnWait =>
        !_clock.IsRunning || node.State == NodeState.Waiting ? WaitKind.Pause
        : _gradients.IsComputing && (node.IsStarting ? !node.AskedPoint.IsEmpty : _gradients.Due <= node.Time) ? WaitKind.Gradient
        : WaitKind.None;

    public override void Receive(object message)
    {
        _now = _clock.Wall.Seconds();
        base.Receive(message);
        while (_clock.IsRunning && TakeEvent()) { }
    }

    protected override void Hear(Arrival arrival)
    {
        if (arrival.Header.Kind is EdgeMessageKind.Probe or EdgeMessageKind.Echo)
            _probes.Receive(arrival.Header, arrival.Numbers, _now);
        else if (arrival.Header.Kind == EdgeMessageKind.Waiting)
            _waits.Hear(arrival.Header, _now);
        else
            node.Receive(arrival, _now);
    }

    protected override void Handle(object message)
    {
        if (message is SwitchTo to)
            node.Switch(to.Epoch);
        else if (message is ContinueAt at)
            node.ContinueAt(at.Time);
    }

    protected override void Finish(WorkDone done) => _gradients.Finish(done, _now);

    /// <summary>Asks again for what has not come, and tells the process how the node fares.</summary>
    protected override void Check(double lag)
    {
        node.Check(_now);
        if (_clock.IsRunning)
            _probes.SendDue(_now);
        NodeFigures figures = node.IsMember ? TakeFigures() : new(0);
        around.Pacer.Learn(node.Id, figures with { IsHung = _gradients.IsHung(_now), Patience = _gradients.Patience });
    }

    protected override void Write(double[]? mean)
    {
        around.Watch?.Look(node);
        // A start that was saved would count as a model in the next life.
        if (node.IsNewcomer || around.Watch?.HasDiverged == true || around.Checkpoints is not var (writer, incarnation, digest))
            return;
        object version = (incarnation, node.Gradients, node.Exchanges, node.Era, mean);
        writer.WriteLater(node.Id, version, around.Objective.MemoryLength(), State, digest);

        NodeCheckpoint State(double[] memory)
        {
            Interlocked.Exchange(ref _saved, MessageBuffer.Empty).Dispose();
            _saved = mean is null ? node.Rows.CopyEstimate(node.Time) : MessagePool.Shared.Copy(mean, isSingle: false);
            (around.Objective as IStatefulObjective)?.Save(memory);
            return new(node.Id, incarnation, node.Time, node.Gradients, memory)
            {
                Head = _saved,
                Weight = node.Weight,
                Stage = node.Stage,
                Scales = node.Scales,
                Share = _savedShare is null ? null : node.SaveShare(_savedShare),
            };
        }
    }

    protected override NodesReport Report(Detail detail)
    {
        double[] state = detail switch
        {
            Detail.AllRows => around.Objective.Beside(node.Rows.ToArray()),
            Detail.Estimates => around.Objective.Beside(node.Rows.EstimateAt(node.Rows.Time)),
            _ => [],
        };
        EdgeReport[] edges = [.. node.Links.Where(link => link.Initiates).Select(ReportOf)];
        NodeReport report = new(node.Id, node.Time, node.Gradients, node.Exchanges, _gradients.Seconds, node.TotalResends, edges, state)
        {
            Staleness = node.Time - node.Rows.Time,
            EarlierGradients = node.EarlierGradients,
            Busy = _gradients.Busy.At(_now),
            IsStarting = !node.HasStarted,
            TimeWithAll = node.TimeWithAll,
            Epoch = node.Epoch.Id,
            ExcessLoss = node.ExcessLoss,
            GradientsInAbsences = node.InAbsences.Gradients,
            ExchangesInAbsences = node.InAbsences.Exchanges,
        };
        return new([report]);
    }

    /// <summary>Goes on to the node's next event; false where it must wait.</summary>
    private bool TakeEvent()
    {
        _gradients.ApplyIfDue();
        _gradients.BeginNext(_now);
        if (!node.IsTicking || node.Awaited is not null)
            return false;
        if (_era != node.Era)
            EnterEra();
        if (_gradients.Due <= node.Time)
            return TryExtendSpan();

        double next = Math.Min(_gradients.Due, node.NextTick.Time);
        if (!TryMoveTo(next))
            return false;
        if (next < _gradients.Due && node.TakeTick(_now))
            _gradients.AddTick();
        return true;
    }

    private void EnterEra()
    {
        (_era, _allowedAt) = (node.Era, _now);
        around.Watch?.Follow(node);
        around.Log?.Invoke(FormattableString.Invariant($"node {node.Id}: era {_era} begins at time {node.EraTime:0.###}"));
    }

    private bool TryExtendSpan()
    {
        if (_now >= _gradients.LateAt)
            _gradients.Extend(_now);
        if (_gradients.Due > node.Time)
            return true;
        WakeAt(_gradients.LateAt);
        return false;
    }

    /// <summary>Lets the node's time pass towards an event, as far as the end of the run and the limits of speed allow.</summary>
    private bool TryMoveTo(double next)
    {
        double unit = Math.Max(IsAtRest ? GraphPacer.AtRest : _gradients.SpeedLimit, around.Pacer.SpeedLimit);
        double goal = Math.Clamp(_clock.Limit, node.Time, next);
        double allowedAt = ClusterPace.AllowedAt(_allowedAt, _now, goal - node.Time, unit);
        _allowedAt = Math.Min(allowedAt, _now);
        if (allowedAt > _now)
        {
            node.MoveTo(Math.Max(node.Time, goal - (allowedAt - _now) / unit));
            WakeAt(allowedAt);
            return false;
        }
        node.MoveTo(goal);
        return goal == next;
    }

    private void WakeAt(double seconds)
    {
        // An earlier alarm wakes the node anyway.
        if (double.IsFinite(seconds) && (_alarmAt <= _now || seconds < _alarmAt - 1e-6))
            around.SetAlarm(_alarmAt = seconds);
    }

    private NodeFigures TakeFigures()
    {
        TimedLink[] links =
        [
            .. node.Links.Where(link => link.IsTimed).Select(link => new TimedLink(link.Peer, node.Rate(link), link.Typical)),
        ];
        return _gradients.TakeFigures() with { Links = links, Wait = _waits.PassOn(OwnWait, _now), IsAtRest = IsAtRest };
    }

    private EdgeReport ReportOf(Link link) =>
        new(link.Peer, node.Rate(link), link.Sequence, link.Sequence > 0 || link.IsTimed ? link.Typical : 0, link.IsInFlight ? 1 : 0)
        {
            Deadline = link.Deadline,
            Ping = _probes.RoundTripOf(link) is > 0 and var ping ? ping : 0,
            BitsPerSecond = _probes.BandwidthOf(link) is > 0 and var numbers ? numbers * (node.SendsSingle ? 32 : 64) : 0,
            Disagreement = link.Sequence > 0 ? link.Disagreement : double.NaN,
        };
}
