using Gossip.Core;

namespace Gossip.Objectives.Models;

/// <summary>
/// Gated features: a row a gets a copy a·1[aᵀg ≥ 0] for each gate g. A linear model of them is a two-layer network of gated ReLUs,
/// whose training is convex (Pilanci and Ergen, 2020; Mishkin, Sahiner and Pilanci, 2022). With a bias, a ends with a 1 in every copy.
/// </summary>
public static class Gates
{
    /// <summary>Standard normal gates of a length, the same at every node.</summary>
    public static double[][] Draw(int count, int length, ulong seed) => [.. Enumerable.Range(0, count).Select(gate =>
    {
        Draws draws = new CounterStream(seed, RandomStreamId.Gates, gate).From();
        return Enumerable.Range(0, length).Select(_ => draws.Normal()).ToArray();
    })];

    /// <summary>Prepared rows without a bias, followed by their copies for the gates of <paramref name="map"/>.</summary>
    public static Table Apply(FeatureMap map, Table rows)
    {
        Table gated = rows.With([.. map.All.Select(feature => feature.Name)], 0);
        double[] a = [.. Enumerable.Repeat(1.0, map.PlainWidth)];
        for (int r = 0; r < rows.Rows; r++)
        {
            rows[r].CopyTo(a);
            foreach ((int p, double[] g) in map.Gates.Index())
            {
                double side = 0;
                for (int k = 0; k < a.Length; k++) side += a[k] * g[k];
                if (side >= 0) a.CopyTo(gated[r][(rows.Width + p * a.Length)..]);
            }
        }
        return gated;
    }
}
