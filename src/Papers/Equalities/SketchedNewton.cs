using Gossip.Core;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Papers.Equalities;

/// <summary>
/// AdaSketch-Newton (Hong, Na, Mahoney and Kolar, ICML 2023) for min |x − v|²/2 with cⱼ(x) = xᵀHⱼx/2 + aⱼᵀx − bⱼ = 0. With ℒ = |x − v|²/2 + λᵀc and G = ∇c,
/// <code>
/// [B Gᵀ; G 0] Δ = −∇ℒ,  by random rows until the residual is below δ|∇ℒ|;      merit = ℒ + η₁|c|²/2 + η₂|∇ₓℒ|²/2.
/// </code>
/// While the merit falls along Δ by less than η₂|∇ℒ|²/2: η₁ ← ν²η₁, η₂ ← η₂/ν, δ ← δ/ν⁴. Armijo's rule gives the step. Every call draws the same rows.
/// A point is the nearest of all if ℒ is convex where the linear equations hold. With one curved equation the nearest point always passes that test (Moré, 1993).
/// </summary>
internal sealed class SketchedNewton((Matrix<double> H, Vector<double> A, double B)[] equations, string place) : IProximal
{
    private const double Nu = 1.5, Beta = 0.1, Xi = 0.1, Flat = 1e-7;
    private const int Starts = 20, Steps = 100;
    private readonly int _d = equations[0].A.Count, _m = equations.Length;
    private readonly double[][] _linear = [.. equations.Where(e => e.H.FrobeniusNorm() == 0).Select(e => e.A.ToArray())];

    /// <exception cref="InputException">No start leads to the nearest point, or to a locally nearest one where several equations are curved.</exception>
    public void Prox(Span<double> x, double t)
    {
        Vector<double> v = CreateVector.Dense(x[.._d].ToArray());
        if (!double.IsFinite(v * v)) return;
        Draws draws = new CounterStream(0).From();
        Vector<double>? best = null;
        double distance = double.PositiveInfinity;
        bool isNearest = false;
        for (int attempt = 0; attempt < Starts && !isNearest; attempt++)
        {
            // from v the steps may end at a farther point, or find no direction, as at the centre of a sphere
            Vector<double> start = v.Clone();
            for (int k = 0; k < _d && attempt > 0; k++) start[k] += (double.IsFinite(distance) ? distance : attempt * attempt) * draws.Normal();
            if (Solve(v, start, ref draws) is not var (found, h, g)) continue;
            isNearest = Sketches.LeastCurvature(h, _linear) > -Flat;
            if (!isNearest && (found - v).L2Norm() >= distance) continue;
            distance = (found - v).L2Norm();
            if (isNearest || _m - _linear.Length > 1 && Sketches.LeastCurvature(h, g.ToRowArrays()) > -Flat) best = found;
        }
        (best ?? throw InputException.At(place, "equations of which Newton's steps find no solution that is nearest to the model",
            "equations that can all hold, with independent gradients; or a smaller method.step-size")).AsArray().CopyTo(x);
    }

    /// <summary>A point with ∇ℒ = 0, and ∇ₓ²ℒ and G there; null where the steps reach none.</summary>
    private (Vector<double> X, Matrix<double> H, Matrix<double> G)? Solve(Vector<double> v, Vector<double> x, ref Draws draws)
    {
        Vector<double> lambda = CreateVector.Dense<double>(_m), unit = lambda + 1;
        Matrix<double> one = CreateMatrix.DenseIdentity<double>(_d);
        double eta1 = 1, eta2 = 0.1, delta = 0.1, before = double.PositiveInfinity;
        for (int k = 0; k < Steps; k++)
        {
            // gradients of length 1 make each cⱼ a distance
            Vector<double> lengths = At(x, lambda).G.RowNorms(2);
            (unit, lambda) = (unit.PointwiseDivide(lengths), lambda.PointwiseMultiply(lengths));
            (Vector<double> c, Matrix<double> g, Vector<double> slope, double merit) = At(x, lambda);
            Vector<double> kkt = CreateVector.Dense([.. slope, .. c]);
            Matrix<double> h = Enumerable.Range(0, _m).Aggregate(one, (sum, j) => sum + lambda[j] * unit[j] * equations[j].H);
            double error = kkt.L2Norm(), size = v.L2Norm() + x.L2Norm();
            if (!double.IsFinite(merit + h.FrobeniusNorm())) return null;
            // rounding may end the progress before the last digits
            if (error <= (error < before ? 1e-15 : 1e-11) * size) return (x, h, g);
            double least = Sketches.LeastCurvature(h, g.ToRowArrays());
            Matrix<double> system = (least > Flat ? h : h + (Xi - least) * one).Append(g.Transpose()).Stack(g.Append(CreateMatrix.Dense<double>(_m, _m)));
            Vector<double> step = Sketches.Solve(system, -kkt, delta * Math.Min(1, error / size), ref draws), dx = step.SubVector(0, _d), dl = step.SubVector(_d, _m);
            double descent = (slope + eta2 * h * slope + eta1 * c * g) * dx + (c + eta2 * g * slope) * dl, alpha = 1;
            if (!(descent <= -eta2 / 2 * error * error)) (eta1, eta2, delta) = (eta1 * Nu * Nu, eta2 / Nu, delta / Math.Pow(Nu, 4));
            else
            {
                // near the end, the merit changes by less than it is rounded
                while (alpha > 1e-12 && !(At(x + alpha * dx, lambda + alpha * dl).Merit <= merit + alpha * Beta * descent + 1e-14 * size * size)) alpha /= 2;
                (x, lambda, before) = (x + alpha * dx, lambda + alpha * dl, error);
            }
        }
        return null;

        (Vector<double> C, Matrix<double> G, Vector<double> Slope, double Merit) At(Vector<double> y, Vector<double> l)
        {
            Vector<double> c = CreateVector.Dense([.. equations.Select((e, j) => unit[j] * ((e.H * y / 2 + e.A) * y - e.B))]);
            Matrix<double> g = CreateMatrix.DenseOfRowVectors(equations.Select((e, j) => unit[j] * (e.H * y + e.A)));
            Vector<double> slope = y - v + l * g;
            return (c, g, slope, (y - v) * (y - v) / 2 + l * c + eta1 / 2 * (c * c) + eta2 / 2 * (slope * slope));
        }
    }
}
