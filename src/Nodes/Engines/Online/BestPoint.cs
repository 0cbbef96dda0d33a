using Gossip.Core;
using Gossip.Methods.Online;
using Gossip.Methods.Online.Domains;
using Gossip.Objectives.Programs;

namespace Gossip.Nodes.Engines.Online;

/// <summary>The point of a domain that would have been best over some rounds of a stream, found by looking at them again.</summary>
internal static class BestPoint
{
    /// <summary>The largest dimension in which Hessians cost less than the steps that they save.</summary>
    public const int MostCurved = 200;

    private const int MostSteps = 100;
    private const double Tolerance = 1e-14, Noise = 1e-9, Shortest = 1e-10;

    /// <summary>
    /// argmin over X of Σ f_t, t from <paramref name="first"/> to <paramref name="last"/>: Newton's method, each step to the least point in X of the
    /// second-order model, shortened where the sum falls too little; in high dimensions by gradients alone. Null where rounds do not come twice. The
    /// stream is back at its start afterwards.
    /// </summary>
    /// <param name="stream">The losses.</param>
    /// <param name="domain">X.</param>
    /// <param name="first">The first round.</param>
    /// <param name="last">The last round.</param>
    /// <param name="near">A point of X from where it may not be far; the domain's centre where it is null.</param>
    /// <param name="looked">Told before each look at a round; what it throws ends the search.</param>
    public static double[]? Of(LossStream stream, Domain domain, long first, long last, double[]? near = null, Action? looked = null)
    {
        if (!stream.TryReturn(0)) return null;
        double[] x = new double[Padding.Of(stream.Dimension)];
        if (near is null) domain.Centre(x, stream.Dimension);
        else near.CopyTo(x, 0);
        MeanLoss loss = new(stream, first, last, looked);
        if (stream.Dimension > MostCurved || !TryCurved(loss, domain, x)) AcceleratedGradients.Minimise(loss, domain, x);
        stream.TryReturn(0);
        return x;
    }

    /// <summary>Moves x to the minimiser; false where it did not get there.</summary>
    private static bool TryCurved(MeanLoss loss, Domain domain, double[] x)
    {
        int d = loss.Dimension;
        double[] g = new double[x.Length], h = new double[d * d], linear = new double[d], move = new double[x.Length], trial = new double[x.Length];
        for (int step = 0; step < MostSteps; step++)
        {
            if (!loss.TryDerive(x, g, h, out double value)) return false;
            for (int i = 0; i < d; i++)
            {
                linear[i] = g[i];
                for (int j = 0; j < d; j++) linear[i] -= h[i * d + j] * x[j];
            }
            double[] next = QuadraticProgram.Minimise(h, linear, domain, d);
            double gain = 0;
            for (int i = 0; i < d; i++) move[i] = next[i] - x[i];
            for (int i = 0; i < d; i++)
            {
                double bend = 0;
                for (int j = 0; j < d; j++) bend += h[i * d + j] * move[j];
                gain -= move[i] * (g[i] + bend / 2);
            }
            if (!(gain > Tolerance * Math.Abs(value)))
            {
                if (double.IsFinite(gain)) next.CopyTo(x, 0);
                return double.IsFinite(gain);
            }
            double size = 2;
            do
            {
                if ((size /= 2) < Shortest) return gain <= Noise * Math.Abs(value);
                for (int i = 0; i < d; i++) trial[i] = x[i] + size * move[i];
            }
            while (!(loss.Value(trial) <= value - 0.1 * size * gain));
            trial.CopyTo(x, 0);
        }
        return false;
    }
}
