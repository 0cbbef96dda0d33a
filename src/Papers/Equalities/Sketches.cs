using Gossip.Core;
using Gossip.Methods;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Papers.Equalities;

/// <summary>The linear algebra of <see cref="SketchedNewton"/>.</summary>
internal static class Sketches
{
    /// <summary>
    /// Δ with |AΔ − b| ≤ δ|b|, where there is one. Δ moves to the nearest point that solves one more random row and all rows before it.
    /// So one pass is enough, however badly A is conditioned.
    /// </summary>
    public static Vector<double> Solve(Matrix<double> a, Vector<double> b, double delta, ref Draws draws)
    {
        List<int> left = [.. Enumerable.Range(0, b.Count)];
        List<double[]> basis = [];
        Vector<double> step = CreateVector.Dense<double>(b.Count);
        while (left.Count > 0 && (a * step - b).L2Norm() > delta * b.L2Norm())
        {
            int i = left[draws.Below(left.Count)];
            left.Remove(i);
            double[] row = a.Row(i).AsArray();
            if (Extend(basis, row))
                Dense.Add((b[i] - Vectors.Dot(row, step.AsArray())) / Vectors.Dot(row, basis[^1]), basis[^1], step.AsArray());
        }
        return step;
    }

    /// <summary>The least uᵀHu among the u of length 1 that are orthogonal to some normals; at most 1 where there are normals.</summary>
    public static double LeastCurvature(Matrix<double> h, double[][] normals)
    {
        List<double[]> basis = [];
        foreach (double[] normal in normals) Extend(basis, normal);
        Matrix<double> across = CreateMatrix.Dense(h.RowCount, h.RowCount, (i, j) => basis.Sum(u => u[i] * u[j])), along = CreateMatrix.DenseIdentity<double>(h.RowCount) - across;
        return (along * h * along + across).Evd(Symmetricity.Symmetric).EigenValues.Min(value => value.Real);
    }

    /// <summary>Adds to an orthonormal basis what it lacks of a row; false where that is nothing. The second pass takes away what the first has rounded.</summary>
    private static bool Extend(List<double[]> basis, double[] row)
    {
        double[] rest = [.. row];
        for (int pass = 0; pass < 2; pass++)
            foreach (double[] u in basis) Dense.Add(-Vectors.Dot(u, rest), u, rest);
        double length = Dense.Length(rest);
        if (!(length > 1e-13 * Dense.Length(row))) return false;
        basis.Add([.. rest.Select(each => each / length)]);
        return true;
    }
}
