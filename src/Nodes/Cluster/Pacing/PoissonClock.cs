using Akka.Actor;
using Gossip.Core;
using Gossip.Topology;

namespace Gossip.Nodes.Live;

/// <summary>A node's gradient clock has ticked.</summary>
internal sealed class GradientTick
{
    public static readonly GradientTick Now = new();
}

/// <summary>The clock of the edge to a higher-numbered peer has ticked.</summary>
internal sealed record EdgeTick(int Peer);

/// <summary>A Poisson clock: whom it tells what, and how often.</summary>
/// <param name="stream">Its random numbers, drawn in order from <paramref name="position"/> on.</param>
/// <param name="position">How many of them have been used.</param>
/// <param name="rate">Ticks per unit of time, &gt; 0.</param>
/// <param name="node">The node's actor.</param>
/// <param name="tick">What it is told.</param>
internal sealed class PoissonClock(CounterStream stream, long position, double rate, ICanTell node, object tick)
{
    private Draws _draws = stream.From(position);

    public ICanTell Node { get; } = node;

    public object Tick { get; } = tick;

    /// <summary>The clocks that live at a node in an epoch: its gradient clock, and one for each edge to a higher-numbered node.</summary>
    public static IEnumerable<PoissonClock> Of(int node, ICanTell actor, MembershipView epoch, ulong rootSeed)
    {
        if (!epoch.Has(node)) yield break;
        ulong seed = CounterStream.Mix(rootSeed + epoch.Id);
        yield return new(new CounterStream(seed, RandomStreamId.Clock, node), 0, 1, actor, GradientTick.Now);
        foreach (Neighbour neighbour in epoch.Rated.Graph.NeighboursOf(node).ToArray())
            if (neighbour.Node > node && epoch.Rated.Rates[neighbour.Edge] > 0)
                yield return new(new CounterStream(seed, RandomStreamId.Clock, (long)(node + 1) << 32 | (uint)neighbour.Node), 0, epoch.Rated.Rates[neighbour.Edge], actor, new EdgeTick(neighbour.Node));
    }

    /// <summary>The tick after <paramref name="time"/>.</summary>
    public double After(double time) => time - Math.Log(_draws.Uniform()) / rate;
}
