using System.Globalization;
using Gossip.Core;
using Gossip.Methods;

namespace Gossip.Papers;

/// <summary>
/// A refined schedule (Defazio, Cutkosky, Mehta and Mishchenko, "When, why and how much?", 2023): s_t ∝ w_t Σ_{p>t} w_p with w_t = Ĝ_t^−power,
/// where Ĝ is the running median of the gradient norms of an earlier run. The largest factor is 1 and the last is 0.
/// </summary>
/// <param name="Norms">A table with the column gradient_norm. With a column time, its last row is the end of the run and belongs to no step.</param>
/// <param name="Power">2 for SGD, 1 for Adam.</param>
/// <param name="Smoothing">τ, the width of the median as a share of the run.</param>
[Choice("refined", "step sizes from the gradient norms of an earlier run (Defazio et al., 2023)")]
internal sealed record RefinedSchedule(
    [Key("the metrics.csv of a run with record.measures: [gradient-norm], or any table with a column gradient_norm")] string Norms,
    [Key("weights are the norms to minus this power: 2 for sgd, 1 for adam", Least = 1, Most = 2)] int Power = 2,
    [Key("the width of the running median of the norms, as a fraction of the run", Least = 0, Most = 1)]
    double Smoothing = 0.1) : ScheduleShape
{
    private const int MostRows = 20_000;

    /// <inheritdoc/>
    public override IReadOnlyList<double> Factors(Func<string, string> locate)
    {
        double[] g = Read(locate(Norms)), s = new double[g.Length];
        int half = (int)(Smoothing * g.Length) / 2;
        // the first norm goes on to the left, and the right end is mirrored
        double Median(int t) => Enumerable.Range(t - half, 2 * half + 1).Select(p => g[p < g.Length ? Math.Max(p, 0) : 2 * g.Length - 2 - p]).Order().ElementAt(half);
        double later = 0;
        for (int t = g.Length - 1; t >= 0; t--)
        {
            double norm = Median(t) / g[0], w = 1 / (Power == 2 ? norm * norm : norm);
            s[t] = w * later;
            later += w;
        }
        double largest = s.Max();
        return double.IsNormal(largest) ? [.. s.Select(each => each / largest)] : throw InputException.At(locate(Norms), "norms too far apart for their weights", "a run that neither diverges nor reaches the optimum");
    }

    private static double[] Read(string path)
    {
        const string Expected = "a column gradient_norm with three or more rows: run with record.measures: [gradient-norm]";
        string[][] lines = [.. InputFile.Lines(path, "the metrics.csv of an earlier run").Where(line => line.Trim() != "" && line[0] != '#').Select(line => line.Split(',', StringSplitOptions.TrimEntries))];
        if (lines.Length < 4 || !lines[0].Contains("gradient_norm")) throw InputException.At(path, "no gradient norms, or too few", Expected);
        if (lines.Length > MostRows) throw InputException.At(path, $"{lines.Length} lines", $"at most {MostRows}: a larger record.every");
        double[] Column(string name) => [.. lines.Skip(1).Select(cells => double.TryParse(cells.ElementAtOrDefault(Array.IndexOf(lines[0], name)), CultureInfo.InvariantCulture, out double x) ? x : double.NaN)];
        double[] norms = Column("gradient_norm");
        if (lines[0].Contains("time"))
        {
            double[] times = Column("time")[..^1];
            if (!times.Index().All(row => Math.Abs(row.Item - row.Index * times[1]) < 1e-3 * times[1]))
                throw InputException.At(path, "times at unequal distances", "a run with record.every and without record.at");
            norms = norms[..^1];
        }
        int wrong = Array.FindIndex(norms, norm => !(norm > 0 && double.IsFinite(norm)));
        return wrong < 0 ? norms : throw InputException.At($"{path}, row {wrong + 1}", $"the norm {norms[wrong].ToString(CultureInfo.InvariantCulture)}", "a number > 0");
    }
}
