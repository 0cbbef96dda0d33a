using Gossip.Core;
using Gossip.Methods;
using Gossip.Objectives;

namespace Gossip.Papers.Fields;

/// <summary>
/// The squared error of a field y = mean + vec(W)ᵀ(U¹(t₁) ⊗ … ⊗ Uᴷ(t_K)), where a row's K features are its coordinates t.
/// Each Uᵏ is R functions of one coordinate. They are stored as values and slopes on an even grid, which all nodes share.
/// </summary>
[Choice("functional-tucker", "the squared error of a smooth field of low rank, whose coordinates are the features")]
internal sealed record FunctionalTucker(
    [Key("R: the functions of each coordinate", Least = 1, Most = 16)] int Rank = 3,
    [Key("the grid points of each coordinate", Least = 2, Most = 1000)] int Points = 32,
    [Key("the least value of each coordinate; default 0")] IReadOnlyList<double>? Low = null,
    [Key("the largest value of each coordinate; default 1")] IReadOnlyList<double>? High = null
) : NonlinearLoss
{
    private const int LargestCore = 256;

    /// <inheritdoc/>
    public override bool HasCoordinates => true;

    /// <inheritdoc/>
    public override IFiniteSum Of(Table data, double l2, int classes)
    {
        TuckerShape shape = ShapeOf(data.Width);
        double[] positions = new double[data.Rows * data.Width];
        for (int k = 0; k < data.Width; k++)
        {
            double low = Bound("problem.low", Low, data.Width, k) ?? 0;
            double high = Bound("problem.high", High, data.Width, k) ?? 1;
            if (!(low < high))
                throw InputException.At("problem.high", $"{Key.Text(high)} for '{data.Columns[k]}'", $"more than {Key.Text(low)}");
            for (int row = 0; row < data.Rows; row++)
            {
                double t = data[row][k];
                if (t < low || t > high)
                    throw InputException.At(
                        data.Place(row),
                        $"{Key.Text(t)} for '{data.Columns[k]}'",
                        $"a coordinate from {Key.Text(low)} to {Key.Text(high)}; problem.low and problem.high set this range"
                    );
                positions[row * data.Width + k] = (t - low) / (high - low) * (Points - 1);
            }
        }
        return new Readings(shape, positions, data.Targets, l2);
    }

    /// <inheritdoc/>
    public override double[] Start(int features, ulong seed) => ShapeOf(features).Cosines();

    private TuckerShape ShapeOf(int coordinates) =>
        Math.Pow(Rank, coordinates) <= LargestCore
            ? new(coordinates, Rank, Points)
            : throw InputException.At(
                "problem.rank",
                $"{Rank} with {coordinates} coordinates",
                $"a core of at most {LargestCore} numbers: lower the rank, or choose the coordinates with problem.columns"
            );

    private static double? Bound(string key, IReadOnlyList<double>? bounds, int coordinates, int k) =>
        bounds is null || bounds.Count == coordinates
            ? bounds?[k]
            : throw InputException.At(key, $"a list of {bounds.Count}", $"a number for each of the {coordinates} coordinates");

    /// <summary>A node's rows. Their positions are coordinates in steps of the grid.</summary>
    internal sealed class Readings(TuckerShape shape, double[] positions, double[] y, double l2) : IRegression, INamedParameters
    {
        private readonly int[] _all = [.. Enumerable.Range(0, y.Length)];

        public TuckerShape Shape => shape;

        public int Dimension => shape.Dimension;

        public int Rows => y.Length;

        public double L2 => l2;

        public double Mu => 0;

        public double L => double.PositiveInfinity;

        public IReadOnlyList<NamedArray> Parameters =>
            [
                new("mean", [1]),
                new("core", [.. Enumerable.Repeat(shape.Rank, shape.Modes)]),
                new("functions", [shape.Modes, shape.Points, 2, shape.Rank]),
            ];

        public bool IsSingle => false;

        /// <summary>The grid point nearest to a row, and the offset δ from it. There, U = values + δ·slopes.</summary>
        public (int Point, double Offset) Place(int row, int mode)
        {
            double position = positions[row * shape.Modes + mode];
            int point = (int)Math.Round(position);
            return (point, position - point);
        }

        public double Target(int row, int output) => y[row];

        public double Predict(int row, int output, ReadOnlySpan<double> x)
        {
            double sum = x[0];
            for (int entry = 0; entry < shape.CoreSize; entry++)
                sum += x[1 + entry] * Product(row, entry, x);
            return sum;
        }

        public double Value(ReadOnlySpan<double> x)
        {
            double sum = 0;
            for (int row = 0; row < Rows; row++)
                sum += Math.Pow(Predict(row, 0, x) - y[row], 2);
            return sum / Rows + l2 / 2 * Vectors.Dot(x, x);
        }

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            gradient.Clear();
            Dense.Add(l2, x, gradient);
            AddRowGradients(x, _all, 1.0 / Rows, gradient);
        }

        public void AddRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> gradient)
        {
            foreach (int row in rows)
            {
                double slope = 2 * scale * (Predict(row, 0, x) - y[row]);
                gradient[0] += slope;
                for (int entry = 0; entry < shape.CoreSize; entry++)
                {
                    gradient[1 + entry] += slope * Product(row, entry, x);
                    for (int k = 0; k < shape.Modes; k++)
                    {
                        (int point, double δ) = Place(row, k);
                        int value = shape.State(k, point) + shape.Function(entry, k);
                        double others = slope * x[1 + entry] * Product(row, entry, x, without: k);
                        gradient[value] += others;
                        gradient[value + shape.Rank] += δ * others;
                    }
                }
            }
        }

        /// <summary>The product of the functions that belong to an entry of the core.</summary>
        private double Product(int row, int entry, ReadOnlySpan<double> x, int without = -1)
        {
            double product = 1;
            for (int k = 0; k < shape.Modes; k++)
            {
                (int point, double δ) = Place(row, k);
                int value = shape.State(k, point) + shape.Function(entry, k);
                product *= k == without ? 1 : x[value] + δ * x[value + shape.Rank];
            }
            return product;
        }
    }
}

/// <summary>Where the parts of a field lie in x: the mean, the core, and for each mode and grid point R values and R slopes.</summary>
internal sealed record TuckerShape(int Modes, int Rank, int Points)
{
    public int CoreSize { get; } = (int)Math.Pow(Rank, Modes);

    public int Dimension => State(Modes, 0);

    /// <summary>The index of the first value at a grid point.</summary>
    public int State(int mode, int point) => 1 + CoreSize + (mode * Points + point) * 2 * Rank;

    /// <summary>
    /// The x whose functions are the first cosines, and whose field is zero.
    /// A single function is a quarter wave: a constant explains nothing of centred readings, and would never change.
    /// </summary>
    public double[] Cosines()
    {
        double[] x = new double[Dimension];
        for (int k = 0; k < Modes; k++)
        {
            for (int point = 0; point < Points; point++)
            {
                for (int r = 0; r < Rank; r++)
                {
                    double ω = Math.PI * (Rank == 1 ? 0.5 : r) / (Points - 1);
                    x[State(k, point) + r] = Math.Cos(ω * point);
                    x[State(k, point) + Rank + r] = -ω * Math.Sin(ω * point);
                }
            }
        }
        return x;
    }

    /// <summary>Which function of a mode an entry of the core multiplies. The last mode changes fastest.</summary>
    public int Function(int entry, int mode)
    {
        for (int k = Modes - 1; k > mode; k--)
            entry /= Rank;
        return entry % Rank;
    }
}
