using System.Runtime.CompilerServices;
using Gossip.Nodes.Engines.Clocks;
using Gossip.Nodes.Engines.Simulated;
using Gossip.Topology;

namespace Gossip.Nodes.Engines.Timing;

/// <summary>
/// Predicts the seconds of a cluster by playing its ordered events without vectors. Node i has got to the second Wᵢ.
/// At an exchange both ends send, and each waits for the other: Wᵢ = max(Wᵢ, Wⱼ + ℓᵢⱼ).
/// At the end of a gradient's span, the node waits for the result: Wᵢ = max(Wᵢ, Wᵢ at its start + gᵢ).
/// </summary>
internal sealed class OrderedTiming
{
    /// <summary>So many events, and some more for each node, give the unit within a few percent.</summary>
    private const int Events = 20_000;
    private const int EventsOfNode = 200;

    private readonly ClusterPace _pace;
    private readonly ClockEnds[] _ends;
    private readonly TimedGradients _events;
    private readonly double[] _oneWay;
    private readonly Progress[] _nodes;
    private readonly double _shortestUnit;
    private readonly double _speedLimit;

    /// <summary>The units that are played. Later ones take as long as these did on average.</summary>
    private readonly double _horizon;

    /// <param name="rated">The edges and their rates.</param>
    /// <param name="oneWay">The seconds of a message on each edge.</param>
    /// <param name="pace">The nodes and their method.</param>
    /// <param name="seed">The seed of the clocks. A cluster with this seed has the same ticks.</param>
    public OrderedTiming(RatedGraph rated, IEnumerable<double> oneWay, ClusterPace pace, ulong seed = 1)
    {
        int n = rated.Graph.Nodes;
        _pace = pace;
        _oneWay = [.. oneWay.Select(seconds => Math.Max(seconds, ClusterPace.ShortestMessage))];
        _nodes = new Progress[n];
        _shortestUnit = pace.ShortestUnit(rated, _oneWay);
        _speedLimit = pace is { AwaitsGradients: true, Overlap: true } ? pace.LeastUnit : _shortestUnit;
        _horizon = (Events + (double)EventsOfNode * n) / (n + rated.TotalRate);
        ClockTable clocks = new(TimeVaryingGraph.Constant(rated), seed, takesGradients: pace.AwaitsGradients);
        _ends = clocks.Ends;
        _events = new TimedGradients(new PoissonSource(clocks, [.. Enumerable.Range(0, clocks.Count)]), SpansAt(_shortestUnit));
    }

    /// <summary>The mean seconds of a unit. It plays all events.</summary>
    public double Unit() => SecondsAt(_horizon) / _horizon;

    /// <summary>The units that each node's gradients last. A gradient that nobody awaits lasts until it comes, so that case plays all events.</summary>
    public double[] Spans() => SpansAt(_pace.AwaitsGradients ? _shortestUnit : Unit());

    /// <summary>The second at which the last node reaches a logical time. The times must not fall from call to call.</summary>
    public double SecondsAt(double time)
    {
        double played = Math.Min(time, _horizon);
        while (_events.Next(played, int.MaxValue) is { IsEmpty: false } events)
            Play(events);
        double latest = played * _speedLimit;
        foreach (Progress node in _nodes)
            latest = Math.Max(latest, node.Wall);
        return time > played ? latest * time / played : latest;
    }

    private double[] SpansAt(double unit) =>
        [.. _pace.Gradients.Select(seconds => seconds > ClusterPace.ShortestMessage ? seconds / unit : 0)];

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Play(ReadOnlySpan<Event> events)
    {
        foreach ((double time, int clock) in events)
        {
            (int i, int j) = _ends[clock];
            ref Progress one = ref MoveTo(i, time);
            if (j >= 0)
            {
                ref Progress other = ref MoveTo(j, time);
                double way = _oneWay[clock - _nodes.Length];
                (one.Wall, other.Wall) = (Math.Max(one.Wall, other.Wall + way), Math.Max(other.Wall, one.Wall + way));
            }
            else if (one.ReadyAt is { } ready)
                (one.Wall, one.ReadyAt) = (Math.Max(one.Wall, ready), null);
            else
                one.ReadyAt = one.Wall + _pace.Gradients[i];
        }
    }

    /// <summary>Lets a node's logical time pass, as fast as the limit of speed allows.</summary>
    private ref Progress MoveTo(int index, double time)
    {
        ref Progress node = ref _nodes[index];
        node.AllowedAt = ClusterPace.AllowedAt(node.AllowedAt, node.Wall, time - node.Time, _speedLimit);
        (node.Time, node.Wall) = (time, Math.Max(node.Wall, node.AllowedAt));
        return ref node;
    }

    /// <summary>A node's logical time, and three seconds: the present one, that of the limit of speed, and the end of its gradient under way.</summary>
    private record struct Progress(double Time, double Wall, double AllowedAt, double? ReadyAt);
}

/// <summary>The predicted seconds of a cluster, counted in gradients of so many seconds.</summary>
internal sealed class ClusterTimingModel(OrderedTiming timing, double gradientSeconds) : TimingModel
{
    public override double At(double time) => timing.SecondsAt(time) / gradientSeconds;
}
