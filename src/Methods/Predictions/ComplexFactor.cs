using System.Numerics;

namespace Gossip.Methods.Predictions;

/// <summary>A complex matrix, eliminated with pivots. Real and imaginary parts are kept apart, row by row.</summary>
internal sealed class ComplexFactor
{
    private readonly double[][] _real, _imaginary;
    private readonly int[] _order;

    /// <summary>Eliminates a square matrix in place.</summary>
    public ComplexFactor(double[][] real, double[][] imaginary)
    {
        (_real, _imaginary) = (real, imaginary);
        int n = real.Length;
        _order = [.. Enumerable.Range(0, n)];
        bool isReal = imaginary.All(row => row.All(value => value == 0));
        for (int k = 0; k < n; k++)
        {
            int pivot = k;
            for (int r = k + 1; r < n; r++)
                if (Size(r, k) > Size(pivot, k)) pivot = r;
            if (Size(pivot, k) == 0) throw new ArithmeticException("the shift is an eigenvalue");
            (real[k], real[pivot], imaginary[k], imaginary[pivot], _order[k], _order[pivot]) = (real[pivot], real[k], imaginary[pivot], imaginary[k], _order[pivot], _order[k]);
            Complex inverse = 1 / this[k, k];
            for (int r = k + 1; r < n; r++)
            {
                Complex factor = this[r, k] * inverse;
                (real[r][k], imaginary[r][k]) = (factor.Real, factor.Imaginary);
                if (isReal) Spans.Add(-factor.Real, real[k].AsSpan(k + 1), real[r].AsSpan(k + 1));
                else Spans.Add(-factor, real[k].AsSpan(k + 1), imaginary[k].AsSpan(k + 1), real[r].AsSpan(k + 1), imaginary[r].AsSpan(k + 1));
            }
        }
    }

    private Complex this[int r, int c] => new(_real[r][c], _imaginary[r][c]);

    /// <summary>The x with Ax = b.</summary>
    public Complex[] Solve(Complex[] b)
    {
        int n = b.Length;
        double[] real = [.. _order.Select(r => b[r].Real)], imaginary = [.. _order.Select(r => b[r].Imaginary)];
        for (int k = 0; k < n; k++) Take(k, 0, k);
        for (int k = n - 1; k >= 0; k--)
        {
            Take(k, k + 1, n);
            Complex value = new Complex(real[k], imaginary[k]) / this[k, k];
            (real[k], imaginary[k]) = (value.Real, value.Imaginary);
        }
        return [.. real.Zip(imaginary, (x, y) => new Complex(x, y))];

        void Take(int row, int from, int to)
        {
            ReadOnlySpan<double> r = _real[row].AsSpan(from..to), i = _imaginary[row].AsSpan(from..to), x = real.AsSpan(from..to), y = imaginary.AsSpan(from..to);
            real[row] -= Spans.Dot(r, x) - Spans.Dot(i, y);
            imaginary[row] -= Spans.Dot(r, y) + Spans.Dot(i, x);
        }
    }

    private double Size(int r, int c) => Math.Abs(_real[r][c]) + Math.Abs(_imaginary[r][c]);
}
