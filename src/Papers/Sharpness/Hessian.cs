using Gossip.Core;
using Gossip.Methods;
using Gossip.Objectives;
using MathNet.Numerics.LinearAlgebra;
using MathNet.Numerics.LinearAlgebra.Factorization;

namespace Gossip.Papers.Sharpness;

/// <summary>H = ∇²F(x) on the rows of all nodes, known by exact products alone. Vectors are padded; all numbers are NaN where there are no such products.</summary>
/// <param name="problem">F.</param>
/// <param name="x">The point.</param>
internal sealed class Hessian(Problem problem, double[] x)
{
    internal const string Needs = "a loss with second derivatives: a linear model, or a network without attention";
    private const int Probes = 32, MostSteps = 100;

    /// <summary>Hv.</summary>
    public double[] Times(double[] v)
    {
        double[] product = new double[v.Length];
        foreach ((int i, IObjective f) in problem.Objectives.Select(Minibatch.WholeOf).Index())
            if (f is ITwiceDifferentiable twice) twice.AddHessianProduct(x, v, problem.Weight(i), product);
            else if (f is not IHessianProducts network || !network.TryAddHessianProduct(x, v, problem.Weight(i), product)) return [.. v.Select(_ => double.NaN)];
        return product;
    }

    /// <summary>
    /// tr H ≈ the mean of vᵀHv over 32 vectors of signs (Hutchinson, 1989). They are the rows of a Hadamard matrix, repeated to length d, with a random sign
    /// for each column. That is without bias, and exact for d ≤ 32. The signs are always the same, so a curve shows the changes of H alone.
    /// </summary>
    public double Trace()
    {
        CounterStream signs = new(0, RandomStreamId.Solver);
        return Enumerable.Range(0, Probes).Select(j => Vector(k => int.PopCount(j & k) % 2 == 0 == signs.Uniform(k) < 0.5 ? 1 : -1)).Average(v => Vectors.Dot(v, Times(v)));
    }

    /// <summary>λ₁ from below, by Lanczos's method: until the residual is 10⁻⁴ of it, or for 100 products.</summary>
    public double Top()
    {
        CounterStream start = new(0, RandomStreamId.Solver);
        double[] q = Vector(k => start.Uniform(k) - 0.5), before = new double[q.Length];
        List<double> α = [], β = [Vectors.Norm(q)];
        for (int m = 1; ; m++)
        {
            Vectors.Scale(1 / β[^1], q);
            double[] r = Times(q);
            α.Add(Vectors.Dot(q, r));
            Vectors.Add(-α[^1], q, r);
            Vectors.Add(-β[^1], before, r);
            β.Add(Vectors.Norm(r));
            if (!double.IsFinite(β[^1])) return double.NaN;
            Evd<double> t = Matrix<double>.Build.Dense(m, m, (i, j) => i == j ? α[i] : Math.Abs(i - j) == 1 ? β[Math.Max(i, j)] : 0).Evd(Symmetricity.Symmetric);
            double λ = t.EigenValues[m - 1].Real;
            if (m == MostSteps || β[^1] * Math.Abs(t.EigenVectors[m - 1, m - 1]) <= 1e-4 * Math.Abs(λ)) return λ;
            (before, q) = (q, r);
        }
    }

    private double[] Vector(Func<int, double> entry) => Padding.Copy([.. Enumerable.Range(0, problem.Dimension).Select(entry)]);
}
