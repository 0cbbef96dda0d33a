using Gossip.Core;
using Gossip.Sdp.Algebra;
using Gossip.Sdp.FirstOrder;

namespace Gossip.Sdp.Saddle;

/// <summary>The <see cref="DualPoint"/> that belongs to a <see cref="SaddlePoint"/> and its <see cref="Survey"/>, and the bound that it proves.</summary>
internal static class SaddleBound
{
    private const int Sweeps = 30;

    public static (double Bound, DualPoint Dual) Of(RateProgram program, SaddlePoint point, Survey survey) => program.Objective switch
    {
        RateObjective.Connectivity => Connectivity(program, point),
        RateObjective.Resistance => Resistance(program, point, survey),
        _ => AtKappa(program, point, survey),
    };

    private static (double, DualPoint) AtKappa(RateProgram program, SaddlePoint point, Survey survey)
    {
        // with G times s both parts of an edge's worth weigh the same
        double trace = 2 * program.Kappa * point.Omega.Sum(), s = Math.Sqrt(trace * point.Modes.Quotient / survey.Energy);
        double[] rest = [.. survey.Slopes.Select(slope => s * s * slope)], prices = new double[program.Graph.Nodes];
        // for time the prices give way instead
        if (program.Objective != RateObjective.Time) Level(point, trace, rest);
        var z = point.Modes.Rows(trace);
        double[] worth = DualRounding.Forms(program.Graph, z);
        DenseKernels.AddScaled(1, rest, worth);
        double unit = 1 / Highest(program, worth);
        if (program.Objective == RateObjective.Time)
        {
            double level = Reals.Dot(worth, point.Rates) / Reals.Dot(point.Prices, point.Rates);
            prices = NodePrices.Cheapest(new(program.Graph, [.. point.Rates]), program.Costs, worth, [.. point.NodePrices.Select(w => level * w)]);
            unit = 1 / prices.Sum();
        }
        DualPoint dual = Empty(program) with
        {
            Z = DualRounding.Scaled(z, unit),
            Omega = [.. point.Omega.Select(w => unit * w)],
            Budgets = [.. prices.Select(w => unit * w)],
            Rates = [.. point.Rates.Select(rate => rate / s)],
        };
        return (2 * s * survey.Energy * unit, dual);
    }

    private static (double, DualPoint) Connectivity(RateProgram program, SaddlePoint point)
    {
        Level(point, 1, new double[point.Rates.Length]);
        var z = point.Modes.Rows(1);
        double total = Highest(program, DualRounding.Forms(program.Graph, z));
        return (total, Empty(program) with { Z = z, Total = total });
    }

    private static (double, DualPoint) Resistance(RateProgram program, SaddlePoint point, Survey survey) =>
        (program.Graph.Nodes * survey.Energy * survey.Energy / Highest(program, survey.Slopes), Empty(program) with { Total = 1, Rates = [.. point.Rates] });

    /// <summary>Changes Z so that no edge is worth much more than its price; the worth is eᵀZe + rest.</summary>
    private static void Level(SaddlePoint point, double trace, double[] rest)
    {
        double[] worth = new double[rest.Length], limits = new double[rest.Length];
        for (int sweep = 0; sweep < Sweeps; sweep++)
        {
            double highest = 0;
            for (int e = 0; e < worth.Length; e++) highest = Math.Max(highest, (worth[e] = trace * point.Modes.Forms[e] + rest[e]) / point.Prices[e]);
            double mean = Reals.Dot(worth, point.Rates) / Reals.Dot(point.Prices, point.Rates);
            double level = mean + 0.2 * Math.Min(highest - mean, 0.02 * mean);
            for (int e = 0; e < worth.Length; e++) limits[e] = (level * point.Prices[e] - rest[e]) / trace;
            point.Modes.Shorten(limits);
        }
    }

    private static double Highest(RateProgram program, double[] worth) => worth.Select((a, e) => a / program.Costs[e]).Max();

    private static DualPoint Empty(RateProgram program) => new([], [], [.. new double[program.Graph.Edges.Length]], [.. new double[program.Graph.Nodes]], 0);
}
