using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Cluster.Tests;

/// <summary>
/// Rows of unlike sites for a regression. Column c is scale·(offset + z), where z is about standard, and the last column is the intercept.
/// Newton's method finds the optimum in the coordinates of z, where no scale or offset can disturb it.
/// </summary>
internal sealed class DrawnRows
{
    public const int Columns = 3;

    private const int RowsOfSite = 30;

    private readonly double[][][] _z;
    private readonly double[][] _y;
    private readonly double[] _scales;
    private readonly double[] _offsets;

    /// <param name="random">Draws all.</param>
    /// <param name="sites">How many sites there are.</param>
    /// <param name="decades">The scales lie within so many powers of ten of 1, and the offsets are up to half as many.</param>
    public DrawnRows(Random random, int sites, double decades)
    {
        IsLogistic = random.Next(2) == 0;
        _scales = Draw(Columns, _ => Math.Pow(10, decades * (2 * random.NextDouble() - 1)));
        _offsets = Draw(Columns, _ => random.Next(2) * Math.Pow(10, decades / 2 * random.NextDouble()));
        _z = Draw(sites, site => Draw(RowsOfSite, _ => Draw(Columns, c => Normal() + (site + c) % 3 / 3.0)));
        double[] common = Draw(Columns, _ => Normal());
        double[][] slopes = Draw(sites, _ => Draw(Columns, c => common[c] + Normal()));
        _y = Draw(sites, site => Draw(RowsOfSite, row => TargetOf(slopes[site].Zip(_z[site][row], (a, b) => a * b).Sum())));

        double Normal() => MathNet.Numerics.Distributions.Normal.Sample(random, 0, 1);

        double TargetOf(double signal) =>
            !IsLogistic ? signal + Normal()
            : signal + 3 * Normal() > 0 ? 1
            : 0;
    }

    public bool IsLogistic { get; }

    public IEnumerable<int> Sites => Enumerable.Range(0, _z.Length);

    /// <summary>The features of a site's rows, each followed by its target.</summary>
    public double[][] Of(int site) =>
        [.. _z[site].Zip(_y[site], (z, y) => (double[])[.. z.Select((each, c) => _scales[c] * (_offsets[c] + each)), y])];

    /// <summary>Writes a file for each site into a folder.</summary>
    public void Write(string folder)
    {
        Directory.CreateDirectory(folder);
        foreach (int site in Sites)
        {
            IEnumerable<string> lines = Of(site).Select(row => string.Join(',', row.Select(cell => Core.Key.Text(cell))));
            File.WriteAllLines(Path.Combine(folder, $"site-{site}.csv"), lines.Prepend("a,b,c,y"));
        }
    }

    /// <summary>The coefficients of a saved model, and last its intercept.</summary>
    public static double[] ModelIn(string folder)
    {
        System.Text.Json.Nodes.JsonNode output = System.Text.Json.Nodes.JsonNode.Parse(
            File.ReadAllText(Path.Combine(folder, "model.json"))
        )!["outputs"]![0]!;
        return [.. "abc".Select(name => (double)output["coefficients"]![$"{name}"]!), (double)output["intercept"]!];
    }

    /// <summary>The deviation of each column over all rows.</summary>
    public double[] Deviations() =>
        Draw(Columns, c =>
            _scales[c] * MathNet.Numerics.Statistics.Statistics.PopulationStandardDeviation(_z.SelectMany(rows => rows).Select(z => z[c]))
        );

    /// <summary>The loss of a row, and its first two derivatives by the score t.</summary>
    public (double Value, double Slope, double Curvature) Loss(double t, double y)
    {
        double p = 1 / (1 + Math.Exp(-t));
        double softplus = Math.Max(t, 0) + Math.Log(1 + Math.Exp(-Math.Abs(t)));
        return IsLogistic ? (softplus - y * t, p - y, p * (1 - p)) : ((t - y) * (t - y), 2 * (t - y), 2);
    }

    /// <summary>The excess loss of a model on the rows of some sites, as a fraction of that of the model 0.</summary>
    /// <param name="model">The coefficients of the columns as they are, and the intercept.</param>
    /// <param name="sites">The sites.</param>
    /// <param name="penalties">The factor of half the square of each coefficient.</param>
    public double FractionLeft(double[] model, IEnumerable<int> sites, double[] penalties)
    {
        Matrix<double> a = Matrix<double>.Build.DenseOfRowArrays(sites.SelectMany(site => _z[site]).Select(z => (double[])[.. z, 1]));
        double[] y = [.. sites.SelectMany(site => _y[site])];
        Vector<double> ridge = Vector<double>.Build.Dense(Columns + 1, c => c < Columns ? penalties[c] / _scales[c] / _scales[c] : 0);
        Vector<double> best = 0 * ridge;
        for (int step = 0; step < 30; step++)
        {
            Vector<double> t = a * best;
            Vector<double> gradient =
                a.TransposeThisAndMultiply(t.MapIndexed((r, score) => Loss(score, y[r]).Slope, Zeros.Include)) / y.Length;
            Matrix<double> weighted = a.MapIndexed((r, _, entry) => entry * Loss(t[r], y[r]).Curvature, Zeros.Include);
            Matrix<double> hessian = a.TransposeThisAndMultiply(weighted) / y.Length + Matrix<double>.Build.DenseOfDiagonalVector(ridge);
            best -= hessian.Cholesky().Solve(gradient + ridge.PointwiseMultiply(best));
        }
        Vector<double> found = Vector<double>.Build.Dense(Columns + 1, c => c < Columns ? model[c] * _scales[c] : model[c]);
        found[Columns] += _offsets.Select((offset, c) => offset * found[c]).Sum();
        return (Pooled(found) - Pooled(best)) / (Pooled(0 * best) - Pooled(best));

        double Pooled(Vector<double> u) => (a * u).Select((t, r) => Loss(t, y[r]).Value).Average() + ridge.PointwiseMultiply(u) * u / 2;
    }

    public override string ToString() =>
        $"{(IsLogistic ? "logistic" : "least squares")}, scales {string.Join(' ', _scales)}, offsets {string.Join(' ', _offsets)}";

    private static T[] Draw<T>(int count, Func<int, T> one) => [.. Enumerable.Range(0, count).Select(one)];
}
