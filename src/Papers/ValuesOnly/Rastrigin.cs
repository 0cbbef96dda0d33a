using Gossip.Core;
using Gossip.Objectives;

namespace Gossip.Papers.ValuesOnly;

/// <summary>A test function with a local minimum near every whole step from a centre (Rastrigin, 1974). A row holds a centre c, and as its target the height y of the ripples.</summary>
[Choice("rastrigin", "a test function with many minima: Σ (x − c)² + y(1 − cos 2π(x − c)) for each row c1..cd,y")]
internal sealed record Rastrigin : NonlinearLoss
{
    /// <inheritdoc/>
    public override IFiniteSum Of(Table data, double l2, int classes) => new Ripples(data.Features, data.Targets, l2);

    private sealed class Ripples(double[] c, double[] y, double l2) : IFiniteSum, INamedParameters
    {
        private readonly int[] _all = [.. Enumerable.Range(0, y.Length)];

        public int Dimension { get; } = c.Length / y.Length;

        public int Rows => y.Length;

        public double L2 => l2;

        public double Mu => 0;

        public double L { get; } = 2 + Math.Tau * Math.Tau * y.Average(Math.Abs) + l2;

        public IReadOnlyList<NamedArray> Parameters => [new("x", [Dimension])];

        public bool IsSingle => false;

        public double Value(ReadOnlySpan<double> x)
        {
            double sum = 0;
            for (int r = 0; r < Rows; r++)
                for (int k = 0; k < Dimension; k++)
                {
                    double z = x[k] - c[r * Dimension + k];
                    sum += z * z + y[r] * (1 - Math.Cos(Math.Tau * z)) + l2 / 2 * x[k] * x[k];
                }
            return sum / Rows;
        }

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            for (int k = 0; k < x.Length; k++) gradient[k] = l2 * x[k];
            AddRowGradients(x, _all, 1.0 / Rows, gradient);
        }

        public void AddRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> gradient)
        {
            foreach (int r in rows)
                for (int k = 0; k < Dimension; k++)
                {
                    double z = x[k] - c[r * Dimension + k];
                    gradient[k] += scale * (2 * z + Math.Tau * y[r] * Math.Sin(Math.Tau * z));
                }
        }
    }
}
