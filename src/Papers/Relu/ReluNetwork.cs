using Gossip.Core;
using Gossip.Methods;
using Gossip.Objectives;

namespace Gossip.Papers.Relu;

/// <summary>The squared error of a two-layer network Σⱼ αⱼ max(0, ⟨a, Uⱼ⟩). x holds the H rows Uⱼ and then α; <c>l2</c> is its weight decay.</summary>
[Choice("relu-network", "the squared error of a network with one hidden layer of ReLUs")]
internal sealed record ReluNetwork([Key("H: the hidden units", Least = 1, Most = 100_000)] int Units = 16) : NonlinearLoss
{
    /// <inheritdoc/>
    public override IFiniteSum Of(Table data, double l2, int classes) => new Fit(data.Features, data.Targets, Units, l2);

    /// <summary>Normal, with variance 1 over the inputs of each layer.</summary>
    public override double[] Start(int features, ulong seed)
    {
        Draws draws = new CounterStream(seed, RandomStreamId.Parameters).From();
        return [.. Enumerable.Range(0, Units * (features + 1)).Select(k => draws.Normal() / Math.Sqrt(k < Units * features ? features : Units))];
    }

    internal sealed class Fit(double[] a, double[] y, int H, double l2) : IRegression, INamedParameters
    {
        private readonly int[] _all = [.. Enumerable.Range(0, y.Length)];

        public int Units => H;

        public int Width { get; } = a.Length / y.Length;

        public int Dimension => H * (Width + 1);

        public int Rows => y.Length;

        public double L2 => l2;

        public double Mu => 0;

        public double L => double.PositiveInfinity;

        public IReadOnlyList<NamedArray> Parameters => [new("hidden", [H, Width]), new("output", [H])];

        public bool IsSingle => false;

        public ReadOnlySpan<double> this[int row] => a.AsSpan(row * Width, Width);

        public double Target(int row, int output) => y[row];

        public double Predict(int row, int output, ReadOnlySpan<double> x)
        {
            double sum = 0;
            for (int j = 0; j < H; j++) sum += x[H * Width + j] * Math.Max(0, Input(row, j, x));
            return sum;
        }

        public double Value(ReadOnlySpan<double> x)
        {
            double sum = 0;
            for (int r = 0; r < Rows; r++) sum += Math.Pow(Predict(r, 0, x) - y[r], 2);
            return sum / Rows + l2 / 2 * Methods.Vectors.Dot(x, x);
        }

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            for (int k = 0; k < x.Length; k++) gradient[k] = l2 * x[k];
            AddRowGradients(x, _all, 1.0 / Rows, gradient);
        }

        public void AddRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> gradient)
        {
            foreach (int r in rows)
            {
                double slope = 2 * scale * (Predict(r, 0, x) - y[r]);
                for (int j = 0; j < H; j++)
                {
                    if (Input(r, j, x) is not (> 0 and var input)) continue;
                    gradient[H * Width + j] += slope * input;
                    for (int c = 0; c < Width; c++) gradient[j * Width + c] += slope * x[H * Width + j] * this[r][c];
                }
            }
        }

        /// <summary>⟨a, Uⱼ⟩.</summary>
        public double Input(int row, int j, ReadOnlySpan<double> x) => Vectors.Dot(this[row], x[(j * Width)..]);
    }
}
