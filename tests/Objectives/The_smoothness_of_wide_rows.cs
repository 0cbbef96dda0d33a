using Gossip.Data.Tables;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Objectives.Tests;

/// <summary>Lanczos' method ends early for the greatest eigenvalue of a large table, and still finds it to rounding.</summary>
public sealed class The_smoothness_of_wide_rows
{
    [Theory]
    [InlineData(400, 120, 0)]
    [InlineData(400, 120, 3)]
    [InlineData(130, 260, 0)]
    [InlineData(330, 310, 0)]
    public void Is_that_of_a_singular_value_decomposition(int rows, int width, double mean)
    {
        Random random = new(rows + width);
        double[] features = [.. Enumerable.Range(0, rows * width).Select(_ => mean + random.NextDouble() - 0.5)];
        Table table = new("made up", new NumberedNames(width), features, [.. Enumerable.Repeat(1.0, rows)]);
        double norm = Matrix<double>.Build.DenseOfRowMajor(rows, width, features).L2Norm();
        double expected = norm * norm / 4 / rows;

        new Logistic(table, 0).L.ShouldBe(expected, 1e-12 * expected);
    }
}
