using System.Numerics;

namespace Gossip.Nodes.Tests;

/// <summary>Compressors by their formulas, in 64 bits and with a dense matrix.</summary>
internal static class PlainCompressors
{
    private static readonly Dictionary<int, double[]> Levels = new()
    {
        [2] = [0.4527800398860679, 1.5104176087114887],
        [3] = [0.2450941760, 0.7560052512, 1.3439092613, 2.1519457045],
        [4] = [0.1283950280, 0.3880482869, 0.6567591038, 0.9423403374, 1.2562311512, 1.6180464073, 2.0690172265, 2.7326368477],
    };

    public static double[] Of(string kind, int parameter, double[] w, Func<int, bool> flips)
    {
        double step = w.Max(Math.Abs) / parameter, size = Math.Sqrt(w.Average(v => v * v));
        return size == 0 ? w : kind switch
        {
            "none" => w,
            "round" => [.. w.Select(v => step * Math.Round(v / step))],
            "top" => [.. w.Select(v => w.Count(other => Math.Abs(other) > Math.Abs(v)) < parameter ? v : 0)],
            "sign" => [.. w.Select(v => (v < 0 ? -1 : 1) * w.Average(Math.Abs))],
            "lloyd" => [.. w.Select(v => (v < 0 ? -size : size) * Levels[parameter].MinBy(level => Math.Abs(level - Math.Abs(v) / size)))],
            _ => Rotated(parameter, w, flips),
        };
    }

    private static double[] Rotated(int bits, double[] w, Func<int, bool> flips)
    {
        int n = (int)BitOperations.RoundUpToPowerOf2((uint)w.Length);
        double[] a = [.. Enumerable.Range(0, n).Select(r => w.Select((v, k) => Entry(r, k) * v).Sum())], c = Of("lloyd", bits, a, flips);
        double scale = a.Sum(v => v * v) / a.Zip(c, (x, y) => x * y).Sum();
        return [.. w.Select((_, k) => scale * c.Select((v, r) => Entry(r, k) * v).Sum())];

        double Entry(int r, int k) => (int.IsOddInteger(int.PopCount(r & k)) == flips(k) ? 1 : -1) / Math.Sqrt(n);
    }
}
