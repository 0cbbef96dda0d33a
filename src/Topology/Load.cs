using System.Collections.Immutable;

namespace Gossip.Topology;

/// <summary>
/// The time that a node spends on exchanges for each gradient: Σⱼ ℓᵢⱼλᵢⱼ, where ℓ is the time of an exchange over that of a gradient.
/// The largest load is B. If nodes either compute or exchange, a unit of time lasts 1 + B gradients.
/// </summary>
internal static class Load
{
    /// <summary>The load of each node, for <paramref name="times"/> by edge number; without them it counts exchanges.</summary>
    public static double[] Of(RatedGraph rated, ImmutableArray<double> times = default)
    {
        double[] load = new double[rated.Graph.Nodes];
        for (int e = 0; e < rated.Rates.Length; e++)
        {
            double busy = rated.Rates[e] * (times.IsDefault ? 1 : times[e]);
            load[rated.Graph.Edges[e].I] += busy;
            load[rated.Graph.Edges[e].J] += busy;
        }
        return load;
    }

    /// <summary>
    /// The load of the busiest node where all nodes exchange in step: the mean over the given rounds, or over the graphs that take turns.
    /// </summary>
    /// <param name="schedule">The graphs.</param>
    /// <param name="steps">The gossip steps in a unit of time, given the exchanges of a mean step.</param>
    /// <param name="timeOf">The time of an exchange, by the number of its edge in the union of the graphs.</param>
    internal static double BusiestInStep(TimeVaryingGraph schedule, Func<double, double> steps, Func<int, double> timeOf)
    {
        IEnumerable<Edge>[] turns = schedule.Rounds is { } rounds
            ? [.. Enumerable.Range(0, rounds.Count).Select(rounds.Pairs)]
            : [.. schedule.Graphs.Select(rated => rated.Graph.Edges.AsEnumerable())];
        double[] load = new double[schedule.Nodes];
        double exchanges = 0;
        foreach (Edge edge in turns.SelectMany(edges => edges))
        {
            double time = timeOf(schedule.Union.IndexOf(edge.I, edge.J));
            load[edge.I] += time;
            load[edge.J] += time;
            exchanges++;
        }
        return steps(exchanges / turns.Length) * load.Max() / turns.Length;
    }

    /// <summary>B, the load of the busiest node.</summary>
    public static double Busiest(RatedGraph rated, ImmutableArray<double> times = default) => Of(rated, times).Max();
}
