using Gossip.Core;
using MathNet.Numerics.LinearAlgebra;
using MathNet.Numerics.LinearAlgebra.Factorization;
using static Gossip.Core.InOrder;

namespace Gossip.Objectives.Problems;

/// <summary>
/// Newton's method with steps shortened until F or |∇F| falls; it ends where rounding lets no step do that any more. For quadratics the
/// first step solves Hx = h and the further ones are iterative refinement. For others a factorised Hessian, which costs hundreds of
/// gradients, also leads conjugate gradients at later points, as long as they arrive soon. Where the Hessian says too little, as that of
/// Huber's loss far from all rows, a multiple of the unit matrix is added to it.
/// </summary>
internal sealed class Newton
{
    private const int MaxSteps = 200;

    /// <summary>Beyond this dimension Hessians are not formed: steps come from conjugate gradients. Those of quadratics, which are formed once, may be larger.</summary>
    private const int Dense = 1000, DenseQuadratic = 3000;

    /// <summary>So many products with the Hessian cost less than to factorise it anew.</summary>
    private const int Soon = 50;

    /// <summary>Up to this dimension, a new Hessian costs fewer products than an old one needs, until a step shrinks |∇F| by <see cref="Near"/>.</summary>
    private const int Small = 400, Near = 5;

    /// <summary>The least multiple of L that is added.</summary>
    private const double Damping = 1e-6;

    /// <summary>A diagonal entry below this fraction of the largest would drown in the trace that is added to the others.</summary>
    private const double Faint = 1e-9;

    private readonly Problem _problem;
    private readonly ITwiceDifferentiable[] _objectives;
    private readonly bool _isQuadratic, _isDense;
    private readonly double _first;
    private double[] _x, _g, _trial, _trialGradient;
    private double _residual;

    private Newton(Problem problem, ITwiceDifferentiable[] objectives)
    {
        int padded = Padding.Of(problem.Dimension);
        (_problem, _objectives, _isQuadratic) = (problem, objectives, objectives.All(f => f.IsQuadratic));
        _isDense = problem.Dimension <= (_isQuadratic ? DenseQuadratic : Dense);
        (_x, _g, _trial, _trialGradient) = (new double[padded], new double[padded], new double[padded], new double[padded]);
        problem.Gradient(_x, _g);
        _first = _residual = Norm(_g);
    }

    /// <summary>Whether rounding cannot be what hinders a step.</summary>
    private bool IsFar => _residual > 1e-9 * _first;

    public static Optimum Minimise(Problem problem, ITwiceDifferentiable[] objectives) => new Newton(problem, objectives).Run();

    private Optimum Run()
    {
        Func<double[], double[]>? inverse = null;
        double damping = 0;
        int steps = 0;
        for (double before = _residual; steps < MaxSteps && _residual > 0; steps++)
        {
            bool isStale = _problem.Dimension <= Small && IsFar && Near * _residual > before;
            before = _residual;
            double[]? step = !_isDense ? ConjugateGradients(r => [.. r], 2 * _problem.Dimension, _isQuadratic ? 1e-12 : 1e-3)
                : inverse is null || _isQuadratic || isStale ? null
                : ConjugateGradients(inverse, Soon, 1e-3);
            bool isNewton = step is null;
            if (isNewton && (inverse is null || !_isQuadratic)) inverse = Factorised(damping);
            if (TryMove(step ?? inverse!(_g)))
            {
                damping = damping > Damping ? damping / 10 : 0;
                continue;
            }
            if (_isQuadratic || !_isDense || !IsFar || damping > 1) break;
            if (isNewton) damping = Math.Max(10 * damping, Damping);
            inverse = null;
        }
        if (_isDense && !(_problem.Mu > 0)) Shorten();
        double value = _problem.Value(_x);
        return new Optimum(_x, value, _residual, steps)
        {
            IsReached = _residual <= 1e-6 * _first
                || _residual * _residual <= 1e-12 * (double.IsFinite(_problem.L) ? _problem.L : 1) * Math.Abs(value),
        };
    }

    /// <summary>Goes along −step, half as far each time until F has fallen, or near the optimum, where F has no digits left for that, |∇F|; whether there is such a point.</summary>
    private bool TryMove(double[] step)
    {
        double slope = Dot(_g, step), size = 1, value = _isQuadratic ? 0 : _problem.Value(_x);
        bool falls = !_isQuadratic && slope > 1e-9 * Math.Abs(value);
        for (int halvings = 0; halvings < 40; halvings++, size /= 2)
        {
            for (int k = 0; k < _problem.Dimension; k++) _trial[k] = _x[k] - size * step[k];
            if (_trial.AsSpan().SequenceEqual(_x)) break;
            if (falls && !(_problem.Value(_trial) < value - 1e-4 * size * slope)) continue;
            _problem.Gradient(_trial, _trialGradient);
            double next = Norm(_trialGradient);
            if (!falls && !(next <= (1 - 0.1 * size) * _residual)) continue;
            (_x, _trial, _g, _trialGradient, _residual) = (_trial, _x, _trialGradient, _g, next);
            return true;
        }
        return false;
    }

    /// <summary>Goes to the shortest optimum, from which rounding has led the steps away. A loss may also be flat only nearby.</summary>
    private void Shorten()
    {
        if (FlatDirections.RemoveFrom(_x, Hessian()) is not { } shortest) return;
        double value = _problem.Value(_x);
        double rounding = 1e-13 * (Math.Abs(value) + Math.Abs(_problem.Value(new double[_x.Length])));
        if (!(_problem.Value(shortest) <= value + rounding)) return;
        _x = shortest;
        _problem.Gradient(_x, _g);
        _residual = Norm(_g);
    }

    private Matrix<double> Hessian()
    {
        Matrix<double> h = Matrix<double>.Build.Dense(_problem.Dimension, _problem.Dimension);
        for (int i = 0; i < _objectives.Length; i++)
            if (_problem.Weight(i) > 0) _objectives[i].AddHessian(_x, _problem.Weight(i), h);
        return h;
    }

    private Func<double[], double[]> Factorised(double damping)
    {
        int d = _problem.Dimension;
        Matrix<double> h = Hessian();
        // a trace of the unit matrix keeps a singular Hessian (mu = 0) factorisable
        double most = h.Diagonal().Maximum(), damped = damping * (double.IsFinite(_problem.L) ? _problem.L : most);
        for (int k = 0; k < d; k++) h[k, k] += (h[k, k] > 0 && h[k, k] < Faint * most ? h[k, k] : most) * 1e-15 + damped;
        ISolver<double> factor;
        try
        {
            factor = h.Cholesky();
        }
        catch (ArgumentException)
        {
            factor = h.QR();
        }
        return g => Padded(factor.Solve(Vector<double>.Build.Dense(d, k => g[k])));
    }

    /// <summary>
    /// Conjugate gradients on Hs = g, led by something near H⁻¹, until the residual has fallen to <paramref name="goal"/>·|g|. Null where
    /// this takes more than <paramref name="most"/> steps and another way is left.
    /// </summary>
    private double[]? ConjugateGradients(Func<double[], double[]> inverse, int most, double goal)
    {
        int d = _problem.Dimension;
        double[] s = new double[_g.Length], r = [.. _g], z = inverse(r), p = [.. z], hp = new double[_g.Length];
        double zr = Dot(z, r), enough = goal * _residual;
        for (int k = 0; k < most && Norm(r) > enough; k++)
        {
            Array.Clear(hp);
            for (int i = 0; i < _objectives.Length; i++)
                if (_problem.Weight(i) > 0) _objectives[i].AddHessianProduct(_x, p, _problem.Weight(i), hp);
            double curvature = Dot(p, hp);
            if (!(curvature > 0)) break;
            double length = zr / curvature;
            for (int i = 0; i < d; i++)
            {
                s[i] += length * p[i];
                r[i] -= length * hp[i];
            }
            z = inverse(r);
            double next = Dot(z, r), ratio = next / zr;
            zr = next;
            for (int i = 0; i < d; i++) p[i] = z[i] + ratio * p[i];
        }
        return !_isDense || Norm(r) <= enough ? s : null;
    }

    private static double[] Padded(Vector<double> v)
    {
        var padded = new double[Padding.Of(v.Count)];
        for (int k = 0; k < v.Count; k++) padded[k] = v[k];
        return padded;
    }

    private static double Norm(double[] a) => Math.Sqrt(Dot(a, a));
}
