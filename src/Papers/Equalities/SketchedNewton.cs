using Gossip.Core;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Papers;

/// <summary>
/// AdaSketch-Newton (Hong, Na, Mahoney and Kolar, ICML 2023) for min |x − v|²/2 with cⱼ(x) = xᵀHⱼx/2 + aⱼᵀx − bⱼ = 0. With ℒ = |x − v|²/2 + λᵀc and G = ∇c,
/// <code>
/// [B Gᵀ; G 0] Δ = −∇ℒ,  by random rows until the residual is below δ|∇ℒ|;      merit = ℒ + η₁|c|²/2 + η₂|∇ₓℒ|²/2.
/// </code>
/// While the merit falls along Δ by less than η₂|∇ℒ|²/2: η₁ ← ν²η₁, η₂ ← η₂/ν, δ ← δ/ν⁴. Armijo's rule gives the step. Every call draws the same rows.
/// </summary>
internal sealed class SketchedNewton((Matrix<double> H, Vector<double> A, double B)[] equations, string place) : IProximal
{
    private const double Nu = 1.5, Beta = 0.1, Xi = 0.1;
    private readonly int _d = equations[0].A.Count, _m = equations.Length;

    public void Prox(Span<double> x, double t)
    {
        Vector<double> v = CreateVector.Dense(x[.._d].ToArray());
        if (!double.IsFinite(v.L2Norm())) return;
        Draws draws = new CounterStream(0).From();
        // G may have no full rank at v, as at the centre of a sphere: later attempts begin beside it
        for (int attempt = 0; attempt < 4; attempt++)
        {
            Vector<double> start = v.Clone();
            for (int k = 0; k < _d && attempt > 0; k++) start[k] += attempt * draws.Normal();
            if (Solve(v, start, ref draws) is not { } nearest) continue;
            nearest.AsArray().CopyTo(x);
            return;
        }
        throw InputException.At(place, "equations of which Newton's steps find no solution", "equations that can all hold, with independent gradients; or a smaller method.step-size");
    }

    private Vector<double>? Solve(Vector<double> v, Vector<double> x, ref Draws draws)
    {
        double[] unit = [.. equations.Select(e => 1 / (e.H * x + e.A).L2Norm())];
        if (!unit.All(double.IsFinite)) return null;
        Vector<double> lambda = CreateVector.Dense<double>(_m);
        double eta1 = 1, eta2 = 0.1, delta = 0.1;
        for (int k = 0; k < 200 && eta1 < 1e12; k++)
        {
            (Vector<double> c, Matrix<double> g, Vector<double> slope, double merit) = At(x, lambda);
            Vector<double> kkt = CreateVector.DenseOfEnumerable(slope.Concat(c)), step = 0 * kkt;
            if (kkt.L2Norm() <= 1e-14 * (v.L2Norm() + x.L2Norm())) return x;
            Matrix<double> one = CreateMatrix.DenseIdentity<double>(_d), h = Enumerable.Range(0, _m).Aggregate(one, (sum, j) => sum + lambda[j] * unit[j] * equations[j].H);
            Matrix<double> tangent = g.Transpose().QR(MathNet.Numerics.LinearAlgebra.Factorization.QRMethod.Full).Q.SubMatrix(0, _d, _m, _d - _m);
            bool isCurved = tangent.TransposeThisAndMultiply(h * tangent).Evd(Symmetricity.Symmetric).EigenValues.All(value => value.Real > 1e-6);
            Matrix<double> system = (isCurved ? h : h + (Xi + h.FrobeniusNorm()) * one).Append(g.Transpose()).Stack(g.Append(CreateMatrix.Dense<double>(_m, _m)));
            Sketch(system, kkt, delta, step, ref draws);
            Vector<double> dx = step.SubVector(0, _d), dl = step.SubVector(_d, _m);
            double descent = (slope + eta2 * h * slope + eta1 * c * g) * dx + (c + eta2 * g * slope) * dl, alpha = 1;
            if (!double.IsFinite(descent)) return null;
            if (descent > -eta2 / 2 * (kkt * kkt)) (eta1, eta2, delta) = (eta1 * Nu * Nu, eta2 / Nu, Math.Max(1e-6, delta / Math.Pow(Nu, 4)));
            else
            {
                // near the end, the merit changes by less than it is rounded
                while (alpha > 1e-12 && !(At(x + alpha * dx, lambda + alpha * dl).Merit <= merit + alpha * Beta * descent + 1e-14 * (x * x + v * v))) alpha /= 2;
                (x, lambda) = (x + alpha * dx, lambda + alpha * dl);
            }
        }
        return null;

        (Vector<double> C, Matrix<double> G, Vector<double> Slope, double Merit) At(Vector<double> y, Vector<double> l)
        {
            Vector<double> c = CreateVector.DenseOfEnumerable(equations.Select((e, j) => unit[j] * ((e.H * y / 2 + e.A) * y - e.B)));
            Matrix<double> g = CreateMatrix.DenseOfRowVectors(equations.Select((e, j) => unit[j] * (e.H * y + e.A)));
            Vector<double> slope = y - v + l * g;
            return (c, g, slope, (y - v) * (y - v) / 2 + l * c + eta1 / 2 * (c * c) + eta2 / 2 * (slope * slope));
        }
    }

    /// <summary>Kaczmarz's steps: Δ moves to the nearest point that solves one random row.</summary>
    private static void Sketch(Matrix<double> system, Vector<double> kkt, double delta, Vector<double> step, ref Draws draws)
    {
        double[][] rows = system.ToRowArrays();
        for (int sweep = 0; sweep < 5000 && (system * step + kkt).L2Norm() > delta * kkt.L2Norm(); sweep++)
            for (int k = 0; k < rows.Length; k++)
            {
                int i = draws.Below(rows.Length);
                Dense.Add(-(Dense.Dot(rows[i], step.AsArray()) + kkt[i]) / Dense.Dot(rows[i], rows[i]), rows[i], step.AsArray());
            }
    }
}
