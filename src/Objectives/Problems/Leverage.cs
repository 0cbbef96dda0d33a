using Gossip.Core;
using Gossip.Data.Tables;

namespace Gossip.Objectives.Problems;

/// <summary>
/// Finds a row whose leverage is 1. Some combination of the features is then 0 in all other rows, as the difference of two columns that
/// agree elsewhere is. The same combination of a Hessian's lines gives all values of that row.
/// </summary>
internal static class Leverage
{
    /// <summary>Each row costs the square of the features, so wider models go without the check.</summary>
    public const int MostFeatures = 200;

    /// <summary>Earlier features explain one that keeps a smaller share of its variance.</summary>
    private const double Aliased = 1e-9;

    private const double Whole = 1 - 1e-6;

    /// <summary>The feature that singles a row out, together with an intercept and the features before it; null for none.</summary>
    /// <param name="table">The rows. A gap counts as its feature's mean.</param>
    /// <param name="features">The features whose products leave.</param>
    public static int? FirstToReachOne(Table table, int[] features)
    {
        double[][] factor = CholeskyOfProducts(CentredRows(table, features), features.Length);
        foreach (double[] z in CentredRows(table, features))
        {
            double leverage = 1.0 / table.Rows;
            for (int k = 0; k < z.Length; k++)
            {
                Substitute(factor, k, z);
                leverage += z[k] * z[k];
                if (leverage > Whole)
                    return features[k];
            }
        }
        return null;
    }

    /// <summary>The lines of L, where LLᵀ = Σ zzᵀ. An aliased feature has 0 on the diagonal.</summary>
    private static double[][] CholeskyOfProducts(IEnumerable<double[]> rows, int width)
    {
        double[][] factor = [.. Enumerable.Range(1, width).Select(length => new double[length])];
        foreach (double[] z in rows)
            for (int k = 0; k < width; k++)
                Reals.Add(z[k], z.AsSpan(0, k + 1), factor[k]);
        foreach ((int k, double[] line) in factor.Index())
        {
            for (int j = 0; j < k; j++)
                Substitute(factor, j, line);
            double rest = line[k] - InOrder.Dot(line.AsSpan(0, k), line.AsSpan(0, k));
            line[k] = rest > Aliased * line[k] ? Math.Sqrt(rest) : 0;
        }
        return factor;
    }

    /// <summary>Step k of z ← L⁻¹z.</summary>
    private static void Substitute(double[][] factor, int k, double[] z) =>
        z[k] = factor[k][k] > 0 ? (z[k] - InOrder.Dot(factor[k].AsSpan(0, k), z.AsSpan(0, k))) / factor[k][k] : 0;

    /// <summary>The rows less their means. Each is valid until the next is taken.</summary>
    private static IEnumerable<double[]> CentredRows(Table table, int[] features)
    {
        FeatureSums sums = FeatureSums.Of(table);
        double[] means = Array.ConvertAll(features, k => sums[k].Mean);
        double[] row = new double[table.Width];
        double[] z = new double[features.Length];
        for (int r = 0; r < table.Rows; r++)
        {
            table.CopyRow(r, row);
            for (int k = 0; k < z.Length; k++)
                z[k] = double.IsNaN(row[features[k]]) ? 0 : row[features[k]] - means[k];
            yield return z;
        }
    }
}
