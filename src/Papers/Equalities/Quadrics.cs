using Gossip.Core;
using Gossip.Methods.Proximal;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Papers.Equalities;

/// <summary>Equations xᵀQx + aᵀx = b, such as a sphere or a fixed variance. A node projects onto them with <see cref="SketchedNewton"/>.</summary>
/// <param name="File">A table with a row per equation: Q row by row or only its diagonal, then a, then b.</param>
[Choice("quadrics", "quadratic equations xᵀQx + aᵀx = b, by Newton steps with sketching (Hong, Na, Mahoney and Kolar, 2023)")]
internal sealed record Quadrics(
    [Key("a table without a header, with a row per equation: Q row by row or its diagonal, then a, then b", Name = "quadrics")] string File)
    : ConvexSet
{
    private const int Most = 100;

    /// <inheritdoc/>
    public override bool IsConvex => false;

    /// <inheritdoc/>
    public override IProximal On(Coefficients coefficients)
    {
        int d = coefficients.Count;
        if (d > Most) throw InputException.At(coefficients.Place, $"quadrics for {d} coefficients", $"at most {Most}: every Newton step takes dense matrices");
        IReadOnlyList<NumberRow> rows = coefficients.Read(File);
        if (rows.Count == 0 || rows.Count >= d) throw InputException.At(coefficients.Place, $"{rows.Count} equations", $"at least one, and fewer than the {d} coefficients");
        return new SketchedNewton([.. rows.Select(Equation)], coefficients.Place);

        (Matrix<double>, Vector<double>, double) Equation(NumberRow row)
        {
            double[] v = row.Values;
            if (row.Names is not null) throw InputException.At(row.Place, "named columns", "no header: the numbers count by their places");
            Matrix<double> q = v.Length == 2 * d + 1 ? CreateMatrix.DenseOfDiagonalArray(v[..d])
                : v.Length == (long)d * d + d + 1 ? CreateMatrix.Dense(d, d, v[..(d * d)])
                : throw InputException.At(row.Place, $"{v.Length} numbers", $"{2 * d + 1} or {(long)d * d + d + 1}: the diagonal of Q or all of it, then a and b, without the intercept");
            return (q + q.Transpose(), CreateVector.Dense(v[^(d + 1)..^1]), v[^1]);
        }
    }
}
