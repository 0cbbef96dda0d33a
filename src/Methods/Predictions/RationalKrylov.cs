using System.Numerics;
using MathNet.Numerics.LinearAlgebra;
using MathNet.Numerics.LinearAlgebra.Factorization;

namespace Gossip.Methods.Predictions;

/// <summary>
/// The eigenvalue of a <see cref="MeanOperator"/> that lies furthest to the right, from a space that is closed under its inverses at a few shifts
/// (Ruhe, Linear Algebra Appl. 283, 1998). The first shifts are where nodes that share one curvature would have it, real or as a pair; each further one is
/// where the space itself places it, until the residual is small.
/// </summary>
internal sealed class RationalKrylov(MeanOperator mean, GraphSpectrum graph)
{
    private const int Shifts = 12, Each = 8, Curvatures = 9;

    /// <summary>
    /// The relative residual that must do where many eigenvalues lie close together, as with tuned DADAO. The space then also has Ritz values
    /// further right, which their large residuals show to be no eigenvalues.
    /// </summary>
    private const double OfCluster = 0.01;

    private readonly List<double[]> _basis = [], _images = [];
    private readonly double[] _point = new double[mean.Stack], _message = new double[mean.Stack];

    /// <summary>The eigenvalue. Throws <see cref="ArithmeticException"/> where the residual does not become small.</summary>
    /// <param name="least">The least curvature of the mean Hessian.</param>
    /// <param name="greatest">The greatest.</param>
    /// <param name="precision">Relative.</param>
    public Complex Rightmost(double least, double greatest, double precision)
    {
        Queue<Complex> guesses = new(Guesses(least, greatest));
        double[] start = [.. Enumerable.Range(0, mean.Size).Select(k => 1 + Math.Sqrt(2 + k) % 1)];
        mean.Project(start, 1);
        for (int spent = 0; spent < Shifts; spent++)
        {
            Extend(start, guesses.Dequeue());
            (Complex first, double residual) = FromTheRight(start).First();
            if (guesses.Count > 0) continue;
            if (residual <= precision * Math.Abs(first.Real)) return first;
            guesses.Enqueue(first + 0.01 * Math.Abs(first.Real));
        }
        foreach ((Complex value, double residual) in FromTheRight(start))
            if (residual <= OfCluster * Math.Abs(value.Real)) return value;
        throw new ArithmeticException("the search for the slowest mode did not converge");
    }

    private IEnumerable<Complex> Guesses(double least, double greatest)
    {
        double low = Math.Max(least, 1e-12 * greatest);
        Complex[] all = [.. from k in Enumerable.Range(0, Curvatures)
                            let h = low * Math.Pow(greatest / low, k / (Curvatures - 1.0))
                            from l in graph.Values
                            from z in (l == 0 ? mean.System.MeanOfAll(h) : mean.System.Mean(h, l)).Evd(Symmetricity.Asymmetric).EigenValues
                            where z.Imaginary >= 0
                            orderby z.Real descending
                            select z];
        Complex[] real = [.. all.Where(z => z.Imaginary == 0).Take(1)], pair = [.. all.Where(z => z.Imaginary > 0).Take(1)];
        foreach (Complex z in real) yield return z + 0.5 * Math.Abs(z.Real);
        foreach (Complex z in pair)
            if (real is not [{ Real: < 0 and var first }] || z.Real > 2 * first) yield return z + 0.3 * Math.Abs(z.Real);
    }

    private void Extend(double[] start, Complex shift)
    {
        Resolvent inverse = new(mean, graph, shift);
        Complex[] x = [.. start.Select(v => new Complex(v, 0))];
        for (int k = 0; k < Each; k++)
        {
            x = inverse.Solve(x);
            double size = Math.Sqrt(x.Sum(z => z.Real * z.Real + z.Imaginary * z.Imaginary));
            if (!double.IsFinite(size)) throw new ArithmeticException("the search for the slowest mode overflowed");
            for (int i = 0; i < x.Length; i++) x[i] /= size;
            bool grows = Add([.. x.Select(z => z.Real)]);
            if (shift.Imaginary != 0) grows |= Add([.. x.Select(z => z.Imaginary)]);
            if (!grows) return;
            if (shift.Imaginary == 0) x = [.. _basis[^1].Select(v => new Complex(v, 0))];
        }
    }

    /// <summary>One more vector, orthonormal to the others; false where it lies in their span.</summary>
    private bool Add(double[] next)
    {
        mean.Project(next, 1);
        double size = Spans.Norm(next);
        for (int pass = 0; pass < 2; pass++)
            foreach (double[] one in _basis) Spans.Add(-Spans.Dot(one, next), one, next);
        double left = Spans.Norm(next);
        if (!(left > 1e-10 * size)) return false;
        Spans.Divide(next, left, next);
        double[] image = new double[next.Length];
        mean.Apply(next, image, 1, _point, _message);
        mean.Project(image, 1);
        _basis.Add(next);
        _images.Add(image);
        return true;
    }

    /// <summary>The Ritz values from the right, each as <see cref="Pair"/> gives it.</summary>
    private IEnumerable<(Complex Value, double Residual)> FromTheRight(double[] vector)
    {
        int held = _basis.Count;
        Evd<double> ritz = Matrix<double>.Build.Dense(held, held, (r, c) => Spans.Dot(_basis[r], _images[c])).Evd(Symmetricity.Asymmetric);
        return Enumerable.Range(0, held).Where(k => ritz.EigenValues[k].Imaginary >= 0).OrderByDescending(k => ritz.EigenValues[k].Real).Select(k => Pair(ritz, k, vector));
    }

    /// <summary>A Ritz value θ and |Mv − θv|; writes the real part of v.</summary>
    private (Complex Value, double Residual) Pair(Evd<double> ritz, int column, double[] vector)
    {
        Complex value = ritz.EigenValues[column];
        // of a pair the next column holds the imaginary part
        double[] other = new double[vector.Length], residual = new double[vector.Length], otherResidual = new double[vector.Length];
        Array.Clear(vector);
        for (int k = 0; k < _basis.Count; k++)
        {
            double real = ritz.EigenVectors[k, column], imaginary = value.Imaginary > 0 ? ritz.EigenVectors[k, column + 1] : 0;
            Spans.Add(real, _basis[k], vector);
            Spans.Add(imaginary, _basis[k], other);
            Spans.Add(real, _images[k], residual);
            Spans.Add(imaginary, _images[k], otherResidual);
        }
        Spans.Add(-value, vector, other, residual, otherResidual);
        return (value, Size(residual, otherResidual) / Size(vector, other));
    }

    private static double Size(double[] x, double[] y) => Math.Sqrt(Spans.Dot(x, x) + Spans.Dot(y, y));
}
