using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Optimizers;
using Gossip.Methods.Linear;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Engines.Machines;
using Gossip.Nodes.Wire;

namespace Gossip.Nodes.Live;

/// <summary>
/// The behaviour of a node that gossips. It drives the <see cref="LiveNode"/> by the clock of its process, hands out one gradient at a
/// time, and tells the process how long things take.
/// </summary>
internal sealed class PacedNode : NodeBehaviour
{
    /// <summary>A node on a device gathers its ticks until it has exchanged, or until there are so many.</summary>
    private const int MostGathered = 32;

    private readonly LiveNode _node;
    private readonly NodeEnvironment _around;
    private readonly Action<Work> _compute;
    private readonly DeviceSteps? _device;
    private readonly LinkWatch _links;
    private readonly LinkProbes _probes;
    private readonly SpeedCorrection? _correction;
    private readonly double[] _x;
    private readonly double[] _gradient;
    private readonly BusyShare _busy = new();

    /// <summary>The seconds from the point of a gradient to its result, with the wait for a thread.</summary>
    private readonly TrimmedMean _age = new();

    /// <summary>The seconds of a check in the mailbox.</summary>
    private readonly TrimmedMean _lag = new();

    /// <summary>The method's time and the wall's seconds when the present message was taken.</summary>
    private (double Time, double Now) _at;

    private (double At, int Steps, EraStart? Asker, bool IsIdle)? _computing;
    private long _exchangesBefore;
    private int _waiting;
    private double _gradientSeconds;
    private double _skipped;

    /// <summary>A node whose gradients <paramref name="compute"/> takes. Each is answered by a <see cref="WorkDone"/>.</summary>
    public PacedNode(LiveNode node, NodeEnvironment around, Action<Work> compute)
        : base(around.Arrivals)
    {
        (_node, _around, _compute) = (node, around, compute);
        (_links, _probes) = (new(node, around.Units.Delays), new(node));
        _device = node.Term is null ? DeviceSteps.Of(around.Objective, node.Epoch.Kernel.Method) : null;
        _correction = around.CorrectsSpeed ? new(node.Memory) : null;
        _x = new double[Padding.Of(node.Dimension)];
        _gradient = new double[_x.Length];
        _skipped = around.Clock.Read().Skipped;
    }

    private Slowest? Slowest => _around.Units.Paces.All.Slowest;

    /// <summary>What an objective remembers is whole only between two gradients.</summary>
    protected override bool IsInFlux => _computing is not null && _around.Objective is IStatefulObjective;

    public override void Receive(object message)
    {
        (double time, double now) = _at = (FollowClock(), _around.Clock.Wall.Seconds());
        base.Receive(message);
        if (_computing is not null || _waiting == 0 || !_node.WantsGradient)
            return;
        if (_device is null)
            Compute(time, now);
        else if (_node.Exchanges != _exchangesBefore || _waiting == MostGathered)
            Step(_device, time, now);
    }

    protected override void Hear(Arrival arrival)
    {
        if (arrival.Header.Kind is EdgeMessageKind.Probe or EdgeMessageKind.Echo)
            _probes.Receive(arrival.Header, arrival.Vector, _at.Now);
        else
            _node.Receive(arrival.Header, arrival.Vector, _at.Time, _at.Now);
    }

    protected override void Handle(object message)
    {
        switch (message)
        {
            case EdgeTick tick:
                _node.Tick(tick.Peer, _at.Time, _at.Now);
                break;
            case GradientTick when _node.WantsGradient:
                _correction?.Count();
                int room = _device is not null ? MostGathered : UnitRule.MostWaitingTicks + (_computing is null ? 1 : 0);
                _waiting = Math.Min(room, _waiting + (_correction?.Due(_at.Time, _waiting, Slowest) ?? 1));
                break;
            case SwitchTo to:
                _node.Switch(to.Epoch, _at.Time);
                break;
        }
    }

    /// <summary>Returns the method's time, after telling the node of a jump of the clock.</summary>
    private double FollowClock()
    {
        (double time, double skipped) = _around.Clock.Read();
        if (skipped > _skipped)
        {
            _node.Skip(time, skipped - _skipped);
            _skipped = skipped;
        }
        return time;
    }

    private void Compute(double time, double now)
    {
        long draw = _node.Gradients;
        _computing = (now, 1, _node.BeginGradient(time, _x), IsIdle: _node.Memory?.RoundsLeft == 0);
        _waiting--;
        Begin(() => _around.Objective.Gradient(_x, draw, _gradient));
    }

    private void Begin(Action gradient) => _compute(new(WorkKind.Gradient, _node.Id, gradient) { Speed = _around.Speed });

    /// <summary>Takes the gathered ticks as steps on the device, with one upload and one download.</summary>
    private void Step(DeviceSteps device, double time, double now)
    {
        double rate = DeviceSteps.RateOf(_node.Epoch.Kernel.Method, time);
        StepPlan plan = new(new Sgd(), _node.Gradients, [.. Enumerable.Repeat(rate, _waiting)]);
        (_computing, _waiting, _exchangesBefore) = ((now, _waiting, null, false), 0, _node.Exchanges);
        _node.Estimate(time, _x);
        Begin(() =>
        {
            // The sum of the steps' gradients is the way that the model has gone, over the step size.
            _x.CopyTo(_gradient, 0);
            device.Take(plan, _gradient);
            Vectors.SubtractFrom(_x, _gradient);
            Vectors.Scale(rate == 0 ? 0 : 1 / rate, _gradient);
        });
    }

    protected override void Finish(WorkDone done)
    {
        (double time, double now) = _at;
        (double begunAt, int steps, EraStart? asker, bool isIdle) = _computing!.Value;
        // A learner that has played all its rounds only keeps its point in the domain, which says nothing of its speed.
        if (!isIdle)
        {
            if (_gradientSeconds == 0)
                _gradientSeconds = _around.ExpectedSeconds;
            _gradientSeconds += (done.Seconds / steps - _gradientSeconds) / (_node.Gradients < 8 ? 2 : 8);
            _age.Add((now - begunAt) / steps);
        }
        _busy.Add(done.Seconds, now);
        _node.Epoch.Pooling.Correct(_x, _gradient, steps);
        double weight = isIdle ? 1 : _correction?.Weigh(steps, Slowest) ?? 1;
        _node.ApplyGradient(time, _gradient.AsSpan(0, _node.Dimension), steps, asker, weight);
        _computing = null;
    }

    /// <summary>Repeats what has had no answer, and tells the process what the node needs.</summary>
    protected override void Check(double lag)
    {
        (double time, double now) = _at;
        _lag.Add(lag);
        _node.Unit = _around.Units.Asked;
        _around.Watch?.Follow(_node);
        bool isMember = _node.Epoch.Has(_node.Id);
        double age = _age.Value > 0 ? _age.Value : _around.ExpectedSeconds;
        NodeFigures figures = new(isMember ? age : 0, _links.Look(_around.Clock, time, now))
        {
            Lag = _lag.Value,
            IsAtRest = _around.Watch?.IsAtRest == true,
            Pace = isMember ? _correction?.Own(time, age / _around.Clock.Unit, Slowest) : null,
            IsUnderweighted = _correction?.IsUnderweighted == true,
        };
        _around.Units.Learn(_node.Id, figures);
        _node.Resend(time, now);
        if (_around.Clock.IsRunning)
            _probes.Look(time, now);
    }

    protected override void Write(double[]? mean)
    {
        _around.Watch?.Look(_node);
        // a start that was saved would count as a model in the next life
        if (_node.IsNewcomer || _around.Watch?.HasDiverged == true)
            return;
        _around.Checkpoints!.Write(
            _node.Id,
            (_around.Incarnation, _node.Gradients, _node.Exchanges, _node.Era, mean),
            State,
            _around.Digest
        );

        NodeCheckpoint State()
        {
            NodeCheckpoint state = NodeCheckpoint.Of(_node, _around.Objective, _around.Incarnation);
            mean?.CopyTo(state.X, 0);
            return state;
        }
    }

    protected override NodesReport Report(Detail detail) => new([ReportAt(_at.Time, _at.Now, detail)]);

    private NodeReport ReportAt(double time, double now, Detail detail)
    {
        double[] rows = detail == Detail.AllRows ? _node.Rows() : LongVectors.New(detail == Detail.Counts ? 0 : _node.Dimension);
        if (detail == Detail.Estimates)
            _node.Estimate(_node.Time, rows);
        EdgeReport[] edges = [.. _node.Links.Where(link => link.Initiates).Select(Edge)];
        double[] state = detail == Detail.Counts ? rows : _around.Objective.Beside(rows);
        return new(_node.Id, time, _node.Gradients, _node.Exchanges, _gradientSeconds, _node.TotalResends, edges, state)
        {
            Staleness = Math.Max(0, time - _node.Time),
            EarlierGradients = _node.EarlierGradients,
            Busy = _busy.At(now),
        };
    }

    private EdgeReport Edge(Link link)
    {
        long finished = link.Sequence - (link.IsInFlight ? 1 : 0);
        return new(link.Peer, _node.Rate(link), finished, finished > 0 || link.IsTimed ? link.Typical : 0, link.Backlog)
        {
            Deadline = link.RoundTrip.Deadline,
            Ping = _probes.RoundTripOf(link) is > 0 and var ping ? ping : 0,
            BitsPerSecond = _probes.BandwidthOf(link) is > 0 and var numbers ? numbers * (_around.Float32 ? 32 : 64) : 0,
            Disagreement = finished > 0 ? link.SizeOfW(_node.Dimension) : double.NaN,
        };
    }
}
