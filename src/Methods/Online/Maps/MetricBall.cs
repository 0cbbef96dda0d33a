using Gossip.Core;

namespace Gossip.Methods.Online.Maps;

/// <summary>Writes a matrix's product with x.</summary>
internal delegate void Product(ReadOnlySpan<double> x, Span<double> to);

/// <summary>
/// Projects onto |x| ≤ R in the norm of A, given products with B = A⁻¹: x = (I + νB)⁻¹y with |x| = R. In the Krylov basis of (B, y)
/// B is a tridiagonal T, where the multiplier is found by Newton's method on 1/|x(ν)| (Gould, Lucidi, Roma and Toint, 1999). The
/// basis grows until x solves the whole equation to 10⁻¹³; B's eigenvalues lie close together where it matters, so a few products
/// do, each O(d²). After d of them it is exact in any case.
/// </summary>
internal sealed class MetricBall : IDisposable
{
    private const double Tolerance = 1e-13;
    private const int MostSteps = 100;
    private readonly int _dimension, _stride;
    private readonly AlignedBuffer _basis;
    private readonly double[] _diagonal, _beside, _pivot, _z, _s;

    public MetricBall(int dimension)
    {
        (_dimension, _stride) = (dimension, Padding.Of(dimension));
        _basis = new((dimension + 1L) * _stride);
        (_diagonal, _beside, _pivot) = (new double[dimension], new double[dimension], new double[dimension]);
        (_z, _s) = (new double[dimension], new double[dimension]);
    }

    /// <summary>Projects y, |y| > R, in place.</summary>
    public void Project(Span<double> y, double radius, Product product)
    {
        double length = Vectors.Norm(y);
        y.CopyTo(Basis(0));
        Vectors.Scale(1 / length, Basis(0));
        int size = 0;
        for (bool isDone = false; !isDone; size++)
        {
            Span<double> next = Basis(size + 1);
            product(Basis(size), next);
            _diagonal[size] = Vectors.Dot(Basis(size), next);
            // twice: once is not orthogonal to the last bit
            for (int pass = 0; pass < 2; pass++)
                for (int k = 0; k <= size; k++) Vectors.Add(-Vectors.Dot(Basis(k), next), Basis(k), next);
            double β = Vectors.Norm(next), ν = Multiplier(size + 1, length, radius);
            _beside[size] = β;
            isDone = size + 1 == _dimension || ν * β * Math.Abs(_z[size]) <= Tolerance * radius;
            if (!isDone) Vectors.Scale(1 / β, next);
        }
        y.Clear();
        for (int k = 0; k < size; k++) Vectors.Add(_z[k], Basis(k), y);
        double norm = Vectors.Norm(y);
        if (norm > radius) Vectors.Scale(radius / norm, y);
    }

    public void Dispose() => _basis.Dispose();

    /// <summary>ν with |(I + νT)⁻¹e₁|·length = R, T of the given size; leaves (I + νT)⁻¹e₁·length in z. Comes from the left.</summary>
    private double Multiplier(int size, double length, double radius)
    {
        double ν = 0;
        for (int step = 0; ; step++)
        {
            Array.Clear(_z, 0, size);
            _z[0] = length;
            Factor(size, ν);
            Solve(size, ν, _z);
            double square = 0, slope = 0;
            for (int k = 0; k < size; k++)
            {
                square += _z[k] * _z[k];
                _s[k] = _diagonal[k] * _z[k] + (k > 0 ? _beside[k - 1] * _z[k - 1] : 0) + (k + 1 < size ? _beside[k] * _z[k + 1] : 0);
            }
            double norm = Math.Sqrt(square);
            if (norm <= radius * (1 + 1e-15) || step == MostSteps) return ν;
            Solve(size, ν, _s);
            for (int k = 0; k < size; k++) slope += _z[k] * _s[k];
            double next = ν + square / slope * (norm - radius) / radius;
            if (!(next > ν)) return ν;
            ν = next;
        }
    }

    /// <summary>The pivots of I + νT.</summary>
    private void Factor(int size, double ν)
    {
        for (int k = 0; k < size; k++)
        {
            double off = k > 0 ? ν * _beside[k - 1] : 0;
            _pivot[k] = 1 + ν * _diagonal[k] - (k > 0 ? off * off / _pivot[k - 1] : 0);
        }
    }

    private void Solve(int size, double ν, double[] b)
    {
        for (int k = 1; k < size; k++) b[k] -= ν * _beside[k - 1] / _pivot[k - 1] * b[k - 1];
        for (int k = size - 1; k >= 0; k--) b[k] = (b[k] - (k + 1 < size ? ν * _beside[k] * b[k + 1] : 0)) / _pivot[k];
    }

    private Span<double> Basis(int k) => _basis.Slice((long)k * _stride, _stride);
}
