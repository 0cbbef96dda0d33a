using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Objectives.Tests;

/// <summary>Each table is made of four independent columns Z, as A = ZB. So x is an optimum if Bx is that of Z.</summary>
public sealed class An_optimum_without_a_penalty
{
    private const int Rows = 200,
        Rank = 4;

    public static TheoryData<bool, int> Cases => new MatrixTheoryData<bool, int>([false, true], [1, 2, 3, 4, 5]);

    [Theory, MemberData(nameof(Cases))]
    public void Is_the_shortest_one_where_columns_are_sums_of_others(bool isLogistic, int seed)
    {
        Random random = new(seed);
        Matrix<double> b = Matrix<double>.Build.Dense(Rank, Rank + seed, (_, _) => random.NextDouble() - 0.5);

        (Vector<double> ofZ, Vector<double> found) = Optima(b, isLogistic, seed);

        Vector<double> shortest = b.PseudoInverse() * ofZ;
        (found - shortest).L2Norm().ShouldBeLessThan(1e-8 * shortest.L2Norm());
    }

    [Theory, MemberData(nameof(Cases))]
    public void Is_exact_in_columns_of_any_scale(bool isLogistic, int seed)
    {
        Random random = new(seed);
        Matrix<double> b = Matrix<double>.Build.DenseDiagonal(Rank, Rank, k => Math.Pow(10, 8 - 5 * k + 3 * random.NextDouble()));

        (Vector<double> ofZ, Vector<double> found) = Optima(b, isLogistic, seed);

        (b * found - ofZ).L2Norm().ShouldBeLessThan(1e-8 * ofZ.L2Norm());
    }

    private static (Vector<double> OfZ, Vector<double> OfA) Optima(Matrix<double> b, bool isLogistic, int seed)
    {
        Table table = Some.Table(Rows, Rank, isLogistic ? 2 : 0, (ulong)seed);
        Matrix<double> z = Matrix<double>.Build.Dense(Rows, Rank, (row, column) => table[row][column]);
        return (OptimumOf(z), OptimumOf(z * b));

        Vector<double> OptimumOf(Matrix<double> columns)
        {
            string[] names = [.. Enumerable.Range(0, columns.ColumnCount).Select(k => $"x{k}")];
            Table rows = new("made up", names, columns.ToRowMajorArray(), table.Targets);
            Optimum optimum = new Problem([isLogistic ? new Logistic(rows, 0) : new LeastSquares(rows)]).Optimum;
            optimum.IsReached.ShouldBeTrue();
            return Vector<double>.Build.Dense(optimum.Point[..names.Length]);
        }
    }
}
