using Gossip.Core;
using Gossip.Experiments;
using Gossip.Methods.Fits;
using Gossip.Methods.Proximal;
using Gossip.Runs.Features.Constraints;
using Gossip.Topology;

namespace Gossip.Runs.Families.Fits;

/// <summary>From <c>problem.l2</c>, <c>problem.regulariser</c> and <c>problem.domain</c> to the penalty of each parameter.</summary>
internal static class FitPenalty
{
    /// <summary>A set's bounds are the projections of points so far out.</summary>
    private const double Far = 1e300;

    public static Penalty Of(Experiment experiment, Graph graph, FitColumns columns, int outputs)
    {
        (double l1, double ridge) = experiment.Problem.Regulariser switch
        {
            Lasso lasso => (lasso.Weight, 0),
            ElasticNet net => (net.Weight * net.L1Ratio, net.Weight * (1 - net.L1Ratio)),
            _ => (0.0, 0.0),
        };
        (double l2, int width) = (columns.Features.ChosenL2 ?? experiment.Problem.L2 ?? 0, columns.Kept.Length);
        double[] squares = new double[outputs * width];
        for (int k = 0; k < squares.Length; k++)
            squares[k] =
                !IsIntercept(k) ? l2 + ridge
                : experiment.Problem.FreeIntercept == true ? 0
                : l2;
        int all = outputs * columns.Features.Width;
        if (Terms.Of(experiment, graph, [0], columns.Features, all) is not [{ } term])
            return new(squares);
        (double[] low, double[] high) = (Projected(term, all, -Far), Projected(term, all, Far));
        IEnumerable<int> left = Enumerable.Range(0, all).Except(squares.Select((_, k) => columns.PlaceOf(k)));
        if (experiment.Problem.Domain is Bounds && left.FirstOrDefault(k => low[k] > 0 || high[k] < 0, -1) is >= 0 and var fixedAtZero)
            throw InputException.At(
                experiment.Source.PlaceOf("problem.domain"),
                $"a bound on {columns.Features.Columns[fixedAtZero % columns.Features.Width]}",
                "bounds of fitted coefficients: offsets, row weights and reference levels have none"
            );
        Kink[] kinks = [.. squares.Select((_, k) => new Kink(IsIntercept(k) ? 0 : l1, low[columns.PlaceOf(k)], high[columns.PlaceOf(k)]))];
        return new(squares, Array.TrueForAll(kinks, kink => kink == new Kink(0, -Far, Far)) ? null : kinks);

        bool IsIntercept(int k) => columns.Features.HasBias && k % width == width - 1;
    }

    private static double[] Projected(IProximal term, int dimension, double value)
    {
        double[] point = new double[Padding.Of(dimension)];
        point.AsSpan(0, dimension).Fill(value);
        term.Prox(point, 0);
        return point;
    }
}
