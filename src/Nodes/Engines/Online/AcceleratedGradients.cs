using Gossip.Methods;
using Gossip.Methods.Online;

namespace Gossip.Nodes.Engines.Online;

/// <summary>
/// Accelerated projected gradients with the step found by halving, begun anew where the loss rises (Beck and Teboulle, 2009; O'Donoghue and Candès, 2015).
/// </summary>
internal static class AcceleratedGradients
{
    private const int MostSteps = 500;
    private const double Tolerance = 1e-11, Precision = 1e-9;

    /// <summary>Moves x to the minimiser over a domain, or so near as the steps lead.</summary>
    public static void Minimise(MeanLoss loss, Domain domain, double[] x)
    {
        int d = loss.Dimension;
        double[] y = [.. x], next = new double[x.Length], g = new double[x.Length], far = new double[x.Length];
        double η = 1, momentum = 1, value = loss.Value(x);
        for (int step = 0; step < MostSteps; step++)
        {
            double there = loss.Gradient(y, g), found, square;
            // no point of the domain is better by more (Frank and Wolfe, 1956)
            domain.Minimise(g, far, d);
            bool isBest = Vectors.Dot(g, y) - Vectors.Dot(g, far) <= Precision * Math.Abs(there);
            while (true)
            {
                for (int k = 0; k < d; k++) next[k] = y[k] - η * g[k];
                domain.Project(next, d);
                (double along, square) = (0, 0);
                for (int k = 0; k < d; k++)
                {
                    along += g[k] * (next[k] - y[k]);
                    square += (next[k] - y[k]) * (next[k] - y[k]);
                }
                found = loss.Value(next);
                if (found <= there + along + square / (2 * η) + 1e-13 * Math.Abs(there) || η < 1e-18) break;
                η /= 2;
            }
            bool hasRisen = found > value;
            double after = hasRisen ? 1 : (1 + Math.Sqrt(1 + 4 * momentum * momentum)) / 2, push = hasRisen ? 0 : (momentum - 1) / after;
            for (int k = 0; k < d; k++) y[k] = hasRisen ? x[k] : next[k] + push * (next[k] - x[k]);
            bool isDone = Math.Sqrt(square) <= Tolerance * (1 + Math.Sqrt(x.Sum(each => each * each))) && !hasRisen;
            if (!hasRisen) (value, momentum) = (found, after);
            else momentum = 1;
            if (!hasRisen) next.CopyTo(x, 0);
            if (isDone || isBest) break;
            η *= 1.1;
        }
    }
}
