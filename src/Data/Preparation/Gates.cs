using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Models;

namespace Gossip.Data.Preparation;

/// <summary>
/// Gated features: a row a gets a copy a·1[aᵀg ≥ 0] for each gate g. A linear model of them is a two-layer network of gated ReLUs,
/// whose training is convex (Pilanci and Ergen, 2020; Mishkin, Sahiner and Pilanci, 2022). With a bias, a ends with a 1 in every copy.
/// </summary>
internal static class Gates
{
    /// <summary>Standard normal gates of a length, the same at every node.</summary>
    public static double[][] Draw(int count, int length, ulong seed) => [.. Enumerable.Range(0, count).Select(gate =>
    {
        Draws draws = new CounterStream(seed, RandomStreamId.Gates, gate).From();
        return Enumerable.Range(0, length).Select(_ => draws.Normal()).ToArray();
    })];

    /// <summary>The first <paramref name="count"/> rows of a table, as gates of a length.</summary>
    /// <exception cref="InputException">it has fewer rows, or another width</exception>
    public static double[][] Read(string path, int count, int length)
    {
        IReadOnlyList<NumberRow> rows = DataFile.ReadNumbers(path);
        if (rows.Count < count) throw InputException.At(path, $"{rows.Count} rows", $"{count}, one for each gate");
        if (rows[0].Values.Length != length) throw InputException.At(rows[0].Place, $"{rows[0].Values.Length} numbers", $"{length}, one for each feature and any bias");
        return [.. rows.Take(count).Select(row => row.Values)];
    }

    /// <summary>Prepared rows without a bias, followed by their copies for the gates of <paramref name="map"/>.</summary>
    public static Table Apply(FeatureMap map, Table rows)
    {
        Table gated = rows.WidenedTo([.. map.All.Select(feature => feature.Name)]);
        double[] a = [.. Enumerable.Repeat(1.0, map.PlainWidth)];
        for (int r = 0; r < rows.Rows; r++)
        {
            rows.CopyRow(r, a.AsSpan(0, rows.Width));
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
