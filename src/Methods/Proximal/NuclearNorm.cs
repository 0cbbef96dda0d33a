using System.Buffers;
using Gossip.Core;

namespace Gossip.Methods.Proximal;

/// <summary>r(X) = c Σ σₖ(X), for X with a row for each of m outputs and p features. A step costs about 30 m²(p + m) operations.</summary>
/// <param name="Weight">c.</param>
[Choice("nuclear", "lowers the rank of a model with several classes or targets")]
internal sealed record NuclearNorm([Key("c, the factor of the sum of singular values", Name = "nuclear", Least = 0)] double Weight)
    : Regulariser
{
    /// <inheritdoc/>
    public override IProximal On(Coefficients coefficients) => coefficients.Outputs > 1
        ? new SingularValues(Weight, coefficients.Outputs, coefficients.Features.Count)
        : throw InputException.At(coefficients.Place, "'nuclear' for one output", "l1 or group: only models with several classes or targets have a rank");

    /// <summary>Rotates the rows of [X | I] until those of X are orthogonal, which gives [ΣVᵀ | Uᵀ] (Hestenes, 1958). A library's SVD would allocate at every event.</summary>
    private sealed class SingularValues(double c, int m, int p) : IProximal
    {
        private const int MostSweeps = 30;
        private readonly int _left = Padding.Of(p), _width = Padding.Of(p) + Padding.Of(m);

        public void Prox(Span<double> x, double t)
        {
            if (t == 0) return;
            double[] rows = Decomposed(x);
            x.Clear();
            for (int k = 0; k < m; k++)
            {
                Span<double> row = Row(rows, k);
                double σ = Vectors.Norm(row[.._left]), kept = 1 - t * c / σ;
                if (σ <= t * c) continue;
                for (int i = 0; i < m; i++)
                    for (int j = 0; j < p; j++) x[i * p + j] += kept * row[_left + i] * row[j];
            }
            ArrayPool<double>.Shared.Return(rows);
        }

        public double Value(ReadOnlySpan<double> x)
        {
            double[] rows = Decomposed(x);
            double sum = Enumerable.Range(0, m).Sum(k => Vectors.Norm(Row(rows, k)[.._left]));
            ArrayPool<double>.Shared.Return(rows);
            return c * sum;
        }

        private Span<double> Row(double[] rows, int k) => rows.AsSpan(k * _width, _width);

        private double[] Decomposed(ReadOnlySpan<double> x)
        {
            double[] rows = ArrayPool<double>.Shared.Rent(m * _width);
            Array.Clear(rows);
            for (int k = 0; k < m; k++)
            {
                x.Slice(k * p, p).CopyTo(Row(rows, k));
                Row(rows, k)[_left + k] = 1;
            }
            double nothing = 1e-30 * Vectors.Dot(x, x);
            bool hasTurned = true;
            for (int sweep = 0; hasTurned && sweep < MostSweeps; sweep++)
            {
                hasTurned = false;
                for (int i = 0; i < m; i++)
                    for (int j = 0; j < i; j++) hasTurned |= Rotate(Row(rows, i), Row(rows, j), nothing);
            }
            return rows;
        }

        private bool Rotate(Span<double> a, Span<double> b, double nothing)
        {
            double α = Vectors.Dot(a[.._left], a), β = Vectors.Dot(b[.._left], b), γ = Vectors.Dot(a[.._left], b);
            if (!(γ * γ > 1e-30 * α * β) || Math.Min(α, β) <= nothing) return false;
            double ζ = (β - α) / (2 * γ), tan = Math.CopySign(1, ζ) / (Math.Abs(ζ) + Math.Sqrt(1 + ζ * ζ)), cos = 1 / Math.Sqrt(1 + tan * tan), sin = cos * tan;
            // three shears are a rotation, in place
            Vectors.Add(-sin / (1 + cos), b, a);
            Vectors.Add(sin, a, b);
            Vectors.Add(-sin / (1 + cos), b, a);
            return true;
        }
    }
}
