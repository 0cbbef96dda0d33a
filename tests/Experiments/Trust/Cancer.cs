using Gossip.Core;
using Gossip.Objectives;

namespace Gossip.Experiments.Tests;

/// <summary>The reference problem of privacy and robustness: logistic regression on six features, with l2 = 0.1.</summary>
internal static class Cancer
{
    /// <summary>Features, and the label last.</summary>
    private static readonly double[][] s_rows = [.. Rows("data_cancer").Select(row => (double[])[.. Vector(row, "x"), Reference.Number(row["label"])])];

    public static IEnumerable<Dictionary<string, string>> Rows(string file) => Reference.Rows("trust", $"{file}.csv");

    public static double[] Vector(Dictionary<string, string> row, string letter) => [.. Enumerable.Range(1, 6).Where(k => row.ContainsKey($"{letter}{k}")).Select(k => Reference.Number(row[$"{letter}{k}"]))];

    /// <summary>The rows of n clients: dealt out in turn, or sorted by their first feature.</summary>
    public static double[][][] Split(int n, bool isSorted = false) => [.. Enumerable.Range(0, n).Select(i => (isSorted
        ? s_rows.OrderBy(row => row[0]).Skip(569 / n * i + Math.Min(i, 569 % n)).Take((568 - i) / n + 1) : s_rows.Where((_, r) => r % n == i)).ToArray())];

    public static Table Table(double[][] rows) => new("cancer", ["a", "b", "c", "d", "e", "f"], [.. rows.SelectMany(row => row[..6])], [.. rows.Select(row => row[6])]);

    public static Logistic[] Objectives(int n, bool isSorted = false) => [.. Split(n, isSorted).Select(rows => new Logistic(Table(rows), 0.1))];

    public static double[] Gradient(IObjective f, double[] x, long draw = 0)
    {
        double[] g = new double[x.Length];
        f.Gradient(x, draw, g);
        return g;
    }

    /// <summary>The normal numbers and the coins of the reference files.</summary>
    internal sealed class GivenNoise(string coins, Func<long, long> line) : Noise
    {
        public override void Add(long draw, double deviation, Span<double> to)
        {
            double[] z = Vector(Rows("dp_noise").ElementAt((int)line(draw)), "z");
            for (int k = 0; k < to.Length; k++) to[k] += deviation * z[k];
        }

        public override Span<int> Choose(long draw, double q, Span<int> room) =>
            q == 1 ? base.Choose(draw, q, room) : Reference.Numbers(Rows("dp_batches").ElementAt((int)draw % 10)[coins]).Select(k => (int)k).ToArray();

        protected override void Fill(long stream, int first, Span<ulong> bits) => throw new NotSupportedException();
    }
}
