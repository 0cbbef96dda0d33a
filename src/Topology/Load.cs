using System.Collections.Immutable;

namespace Gossip.Topology;

/// <summary>
/// The time that a node spends on exchanges for each gradient: Σⱼ ℓᵢⱼλᵢⱼ, where ℓ is the time of an exchange over that of a gradient.
/// The largest load is B. If nodes either compute or exchange, a unit of time lasts 1 + B gradients.
/// </summary>
public static class Load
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

    /// <summary>B, the load of the busiest node.</summary>
    public static double Busiest(RatedGraph rated, ImmutableArray<double> times = default) => Of(rated, times).Max();
}
