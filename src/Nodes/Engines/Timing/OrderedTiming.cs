using Gossip.Nodes.Clocks;
using Gossip.Topology;

namespace Gossip.Nodes.Engines.Timing;

/// <summary>Predicts the seconds of ordered events by playing them without vectors.</summary>
internal static class OrderedTiming
{
    /// <summary>So many exchanges, and a hundred more for each node, give the unit within a few percent.</summary>
    private const int Exchanges = 20_000;

    /// <summary>The seconds of a unit. Both ends send, and each goes on when the other's message has come.</summary>
    /// <param name="rated">The edges and their rates.</param>
    /// <param name="oneWay">The seconds of a message on each edge.</param>
    /// <param name="computing">The seconds that gradients need for a unit. They go on for about one unit while their node waits.</param>
    public static double UnitOf(RatedGraph rated, IReadOnlyList<double> oneWay, double computing)
    {
        ClockTable clocks = new(TimeVaryingGraph.Constant(rated), seed: 1, takesGradients: false);
        PoissonSource source = new(clocks, [.. Enumerable.Range(0, clocks.Count)]);
        double units = (Exchanges + 100.0 * clocks.Nodes) / rated.TotalRate;
        double[] wall = new double[clocks.Nodes];
        (double Time, double Wall)[] computed = new (double, double)[clocks.Nodes];
        while (source.Next(units, int.MaxValue) is { IsEmpty: false } ticks)
        {
            foreach (Event tick in ticks)
            {
                (int i, int j) = clocks.Ends[tick.Clock];
                double way = oneWay[tick.Clock - clocks.Nodes];
                (double sentI, double sentJ) = (Reach(i, tick.Time), Reach(j, tick.Time));
                (wall[i], wall[j]) = (Math.Max(sentI, sentJ + way), Math.Max(sentJ, sentI + way));
            }
        }
        return wall.Max() / units;

        double Reach(int node, double time)
        {
            double from = Math.Max(computed[node].Wall, wall[node] - computing);
            computed[node] = (time, from + (time - computed[node].Time) * computing);
            return Math.Max(wall[node], computed[node].Wall);
        }
    }
}
