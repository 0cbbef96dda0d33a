using Gossip.Core;
using Gossip.Topology;

namespace Gossip.Serving;

/// <summary>The Poisson clocks at whose ticks the nodes of a service send their changes. Each direction of a link has its own.</summary>
/// <param name="Rates">The ticks of each edge in a unit of time.</param>
/// <param name="Unit">The seconds of that unit.</param>
/// <param name="Seed">The experiment's seed.</param>
internal sealed record LinkClocks(RatedGraph Rates, double Unit, ulong Seed)
{
    /// <summary>The clock of a link, as a function that draws the seconds until its next tick.</summary>
    public Func<double> Of(int from, int to)
    {
        CounterStream stream = new(Seed, RandomStreamId.Clock, (long)from << 32 | (uint)to);
        double meanWait = Unit / RateOf(from, to);
        long draws = 0;
        return () => -meanWait * Math.Log(stream.Uniform(draws++));
    }

    /// <summary>Replicas, and the neighbours of an absent node, also have links that are no edges. These take the mean rate.</summary>
    private double RateOf(int from, int to)
    {
        int edge = Math.Max(from, to) < Rates.Graph.Nodes ? Rates.Graph.IndexOf(from, to) : -1;
        return edge >= 0 ? Rates.Rates[edge] : Rates.TotalRate / Rates.Rates.Length;
    }
}
