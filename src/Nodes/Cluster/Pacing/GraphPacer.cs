using System.Collections.Concurrent;
using System.Collections.Immutable;
using Akka.Actor;
using Gossip.Methods.Linear;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Engines.Simulated;

namespace Gossip.Nodes.Cluster.Pacing;

/// <summary>What a node tells the <see cref="GraphPacer"/> of its process. Figures are in seconds.</summary>
/// <param name="Gradient">The duration of its gradients; 0 for a node that takes no part.</param>
internal sealed record NodeFigures(double Gradient)
{
    /// <summary>Its links that have been timed.</summary>
    public IReadOnlyList<TimedLink> Links { get; init; } = [];

    /// <summary>The sum of the round trips of its exchanges in a unit.</summary>
    public double Load => Links.Sum(link => link.Load);

    /// <summary>The link with the largest part of that sum; null before one is timed.</summary>
    public TimedLink? Slowest => Links.MaxBy(link => link.Load);

    /// <summary>What it waits for, and for how long it has stood still; null where it does not wait.</summary>
    public (WaitCause Cause, double Seconds)? Wait { get; init; }

    /// <summary>Whether its run has converged to rounding, so that it needs hardly any events.</summary>
    public bool IsAtRest { get; init; }

    /// <summary>Whether its gradient has taken far longer than usual, and still runs.</summary>
    public bool IsHung { get; init; }

    /// <summary>The seconds after which its gradient counts as hung.</summary>
    public double Patience { get; init; } = double.PositiveInfinity;

    /// <summary>Its pace, where speeds are corrected for; else null.</summary>
    public Slowest? Pace { get; init; }

    /// <inheritdoc cref="SpeedCorrection.IsUnderweighted"/>
    public bool IsUnderweighted { get; init; }
}

/// <summary>The link to a peer, with its exchanges in a unit and the seconds of its round trip.</summary>
internal sealed record TimedLink(int Peer, double Rate, double Seconds)
{
    public double Load => Rate * Seconds;
}

/// <summary>
/// The pace of nodes that gossip. They take their events as fast as they can, so the seconds of a unit are observed, and not set.
/// From the figures of all nodes, it finds the shortest unit that gradients and links allow, which the <see cref="GradientSpans"/> follow.
/// That figure never depends on the observed unit, which itself depends on the spans.
/// </summary>
internal sealed class GraphPacer(MethodClock clock, Ticker ticker, IReadOnlyList<LiveNode> nodes, HostOptions options) : Pacer(clock)
{
    /// <summary>The seconds of a unit while a node is at rest.</summary>
    public const double AtRest = 2;

    /// <summary>The unit is observed over a second, or over so many units if they take longer.</summary>
    private const double ObservedUnits = 32;

    /// <summary>After so many units together, most nodes have timed their gradients. Before, a new node passes for a fast one.</summary>
    private const double TimingUnits = 12;

    private readonly ConcurrentDictionary<int, NodeFigures> _figures = [];
    private readonly StragglerNotices _stragglers = new(options.NameOf, options.Notice)
    {
        NamesGradients = !options.Ownership.TellsOfMembers,
    };
    private readonly DeviceWatch _devices = new(nodes, ticker);
    private readonly List<(double Seconds, double Time)> _marks = [];
    private double _need;

    /// <summary>The epoch whose nodes are being timed, and its first time.</summary>
    private (ulong Epoch, double Since)? _timed;

    /// <summary>Whether nodes wait for a gradient at the end of its span. Methods without momentum in their exchanges do not.</summary>
    public bool AwaitsGradients { get; init; }

    /// <summary>Whether nodes may exchange while they compute. Else a unit lasts a gradient and the exchanges of the busiest node.</summary>
    public bool Overlap { get; init; } = true;

    public DelayTolerance Delays { get; set; } = nodes[0].Epoch.Kernel.Method.Delays;

    /// <summary>The seconds that a unit would take if exchanges took no time.</summary>
    public double UnitWithoutLinks { get; private set; }

    /// <summary>The least seconds of a unit that gradients and links allow.</summary>
    public double ShortestUnit => Math.Max(UnitWithoutLinks, Math.Max(_need, Paces.All.Need));

    /// <summary>The limit of the nodes' speed, in seconds of a unit. Nodes that wait for no gradient would otherwise outrun them.</summary>
    public double SpeedLimit => AwaitsGradients && Overlap ? options.LeastUnit : ShortestUnit;

    /// <summary>The time that all its members have reached.</summary>
    public override double Time => nodes.Where(node => node.IsMember).DefaultIfEmpty(nodes[0]).Min(node => node.Time);

    public override string? Trouble => Clock.IsRunning ? _stragglers.Trouble : null;

    /// <summary>The learners here that have played many rounds after the others had ended.</summary>
    public IEnumerable<int> Underweighted => _figures.Where(node => node.Value.IsUnderweighted).Select(node => node.Key);

    /// <summary>A process checks on a thousand nodes a second at most, and seldom where units are long.</summary>
    protected override double Period => Math.Clamp(Math.Max(1e-3 * nodes.Count, Clock.Unit / 8), 0.025, Ticker.Idle);

    /// <summary>Whether a node is one of this process, and its gradient or its device hangs.</summary>
    public bool IsHung(int node) =>
        _figures.GetValueOrDefault(node) is { } figures && (figures.IsHung || _devices.BlockedFor(node) > figures.Patience);

    /// <summary>Takes a node's latest figures.</summary>
    public void Learn(int node, NodeFigures figures) => _figures[node] = figures;

    public override void Hear(Address member, Pace pace)
    {
        base.Hear(member, pace);
        FollowGradients();
    }

    /// <summary>The rules of this cluster, for gradients of so many seconds.</summary>
    public ClusterPace PaceOf(IEnumerable<double> gradients) =>
        new([.. gradients], Delays)
        {
            AwaitsGradients = AwaitsGradients,
            Overlap = Overlap,
            LeastUnit = options.LeastUnit,
        };

    protected override void Adapt()
    {
        Dictionary<int, NodeFigures> members = _figures.Where(node => node.Value.Gradient > 0).ToDictionary();
        _need = members.Values.Select(node => ClusterPace.NeedOf(node.Gradient, node.Load, Overlap)).DefaultIfEmpty().Max();
        // A need that changes no span is not worth a message.
        bool counts = _need > UnitWithoutLinks && Paces.All.Gradients.Values.Any(seconds => seconds > GradientSpans.Cheap);
        Pace own = new(counts ? _need : 0, members.ToImmutableSortedDictionary(node => node.Key, node => node.Value.Gradient))
        {
            Slowest = members.Values.Select(node => node.Pace).Aggregate((Slowest?)null, Slowest.Of),
        };
        Paces.Offer(own, Now);
        FollowGradients();
        ticker.CheckSeconds = Period;
        if (!Clock.IsRunning)
            return;
        _devices.TellNeighbours(Now);
        bool isAtRest = members.Values.Any(node => node.IsAtRest);
        Clock.SetUnit(isAtRest ? AtRest : ObserveUnit());
        if (nodes[0].HasStarted && nodes[0].Epoch.Id != _timed?.Epoch)
            _timed = (nodes[0].Epoch.Id, nodes[0].Time);
        if (Overlap && nodes[0].Epoch.Id == _timed?.Epoch && Time >= _timed.Value.Since + TimingUnits)
            _stragglers.NameNodes(Paces.All.Gradients, ShortestUnit, Delays, shortensSteps: Paces.All.Slowest is { End: 0 }, Now);
        _stragglers.NameWaits(members, Clock.Unit, Math.Max(isAtRest ? AtRest : options.Unit, UnitWithoutLinks), Now);
    }

    private void FollowGradients() => UnitWithoutLinks = PaceOf(Paces.All.Gradients.Values).UnitWithoutLinks();

    private double ObserveUnit()
    {
        (double seconds, double time) = (Clock.Seconds, Time);
        // Time may jump at a census. Marks outlast the end of a stage, since a stage may be too short for two of them.
        _marks.RemoveAll(mark => mark.Time <= nodes[0].CensusTime && nodes[0].CensusTime > 0);
        if (_marks is [.., var last] && last.Time >= time)
            return Clock.Unit;
        _marks.Add((seconds, time));
        while (_marks is [_, var second, ..] && seconds - second.Seconds >= 1 && time - second.Time >= ObservedUnits)
            _marks.RemoveAt(0);
        return time >= _marks[0].Time + 1 ? (seconds - _marks[0].Seconds) / (time - _marks[0].Time) : Clock.Unit;
    }
}
