using Gossip.Objectives.Likelihoods;

namespace Gossip.Methods.Fits;

/// <summary>
/// Chooses the λ of F(x) = Σφ + λ|x|²/2 under which the rows are likeliest (MacKay, 1992). That is the fixed point of λ ← τγ/|x|²,
/// where γ = Σⱼ(1 − λH⁻¹ⱼⱼ) counts the coefficients that the rows determine. Each round also takes one of Newton's steps in x.
/// </summary>
/// <param name="family">The loss: squares, or the likelihood of classes.</param>
/// <param name="shrunk">For each parameter 1 if λ acts on it, and else 0.</param>
/// <param name="sum">Answers a request with the total of all rows.</param>
internal sealed class Evidence(GlmFamily family, double[] shrunk, Func<SumRequest, RowTotals> sum)
{
    private const int MostRounds = 40;

    /// <summary>The range of λ. Rows without noise would take it to 0, and rows without a signal to infinity.</summary>
    private const double Least = 1e-4,
        Most = 1e6;

    /// <summary>The loss of new rows hardly notices a relative change of λ below this.</summary>
    private const double Accuracy = 0.03;

    /// <summary>The λ of the fixed point.</summary>
    public double Strength()
    {
        double λ = 1;
        double[] x = new double[shrunk.Length];
        RowTotals at = sum(new(x, Wanted.Gradient | Wanted.Hessian));
        RowTotals first = at;
        for (int round = 0; round < MostRounds; round++)
        {
            Symmetric hessian = new(x.Length, (family.IsQuadratic ? first : at).Hessian);
            Factor h = new(hessian.AddDiagonal(λ, shrunk), [.. Enumerable.Range(0, x.Length)], least: 1e-11);
            double before = ValueOf(at, x, λ);
            (x, at) = Step(x, at, h, λ);
            double γ = h.InverseDiagonal(x.Length).Zip(shrunk, (variance, each) => each * (1 - λ * variance)).Sum();
            double τ = family.IsQuadratic ? 2 * at.Loss / Math.Max(1, at.Rows - γ - 1) : 1;
            double next = Math.Clamp(τ * γ / SquareOf(x), Math.Max(Least, λ / 10), Math.Min(Most, 10 * λ));
            bool isAtOptimum = family.IsQuadratic || before - ValueOf(at, x, λ) < 0.5;
            if (double.IsNaN(next) || (isAtOptimum && Math.Abs(next / λ - 1) < Accuracy))
                break;
            λ = next;
        }
        return λ;
    }

    /// <summary>Newton's step, which is halved until F falls.</summary>
    private (double[] X, RowTotals At) Step(double[] x, RowTotals at, Factor h, double λ)
    {
        double[] step = h.Solve(FitVectors.Along(at.Gradient.ToArray(), λ, Shrunk(x)));
        for (double size = 1; size > 1e-3; size /= 2)
        {
            double[] trial = FitVectors.Along(x, -size, step);
            RowTotals there = sum(new(trial, family.IsQuadratic ? Wanted.Gradient : Wanted.Gradient | Wanted.Hessian));
            if (family.IsQuadratic || ValueOf(there, trial, λ) <= ValueOf(at, x, λ))
                return (trial, there);
        }
        return (x, at);
    }

    private double ValueOf(RowTotals at, double[] x, double λ) => at.Loss + λ * SquareOf(x) / 2;

    private double SquareOf(double[] x) => FitVectors.Dot(x, Shrunk(x));

    private double[] Shrunk(double[] x) => [.. x.Zip(shrunk, (each, factor) => each * factor)];
}
