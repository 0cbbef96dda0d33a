using Gossip.Core;
using Gossip.Experiments.Tests.Drawn;
using Gossip.Objectives.Models;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Experiments.Tests;

/// <summary>
/// The tables of four unlike sites, and their pooled fit by plain linear algebra. Two columns have units and zeros of any size, and a third
/// has texts, of which the small site knows only one. The target is a number, or a class of which the last is rare.
/// </summary>
internal sealed class DrawnTable
{
    private static readonly string[] s_features = ["a", "b", "ward=east", "ward=north", "ward=west"];

    private readonly int _classes;
    private readonly Dictionary<int, Vector<double>[]> _pooled = [];

    /// <param name="seed">Decides all but the arguments.</param>
    /// <param name="classes">The number of classes; 0 for a numeric target.</param>
    public DrawnTable(int seed, int classes)
    {
        (Dice dice, _classes) = (new(seed), classes);
        double[] units = [dice.Scale(1e-3, 1e3), dice.Scale(1e-3, 1e3)];
        double[] zeros = [dice.Scale(1, 1e3), -dice.Scale(1, 1e3)];
        int[] sizes = [dice.Between(15, 25), dice.Between(60, 100), dice.Between(100, 150), dice.Between(200, 300)];
        foreach ((int site, int size) in sizes.Index())
            for (int line = 2; line < size + 2; line++)
            {
                (double a, double b) = (dice.Normal() + site / 3.0, dice.Normal());
                int ward = site == 0 ? 0 : dice.Between(0, 2);
                // The small site has a slope of its own, so the weights of the sites matter.
                double score = (site == 0 ? -2 : 1) * a - b / 2 + ward / 2.0 + dice.Normal();
                double target =
                    classes == 0 ? score
                    : score > 3.2 ? classes - 1
                    : score > 1 ? classes - 2
                    : 0;
                double[] indicators = [.. Enumerable.Range(0, 3).Select(level => level == ward ? 1.0 : 0)];
                Rows.Add(new($"site-{site}.csv", line, [(a + zeros[0]) * units[0], (b + zeros[1]) * units[1], .. indicators], target));
            }
    }

    public List<Row> Rows { get; private set; } = [];

    /// <summary>Gives a numeric target another unit and another zero.</summary>
    public DrawnTable InUnits(double unit, double zero)
    {
        Rows = Rows.ConvertAll(row => row with { Target = zero + unit * row.Target });
        return this;
    }

    /// <summary>Writes the folder sites, and all rows as rows.csv.</summary>
    public void Write(Bench bench)
    {
        foreach (IGrouping<string, Row> site in Rows.GroupBy(row => row.File))
            bench.Write($"sites/{site.Key}", Csv(site));
        bench.Write("rows.csv", Csv(Rows));
    }

    /// <summary>How far a model's predictions are from those of the pooled fit of some rows, which their number identifies.</summary>
    public double Distance(TrainedModel model, Row[] rows)
    {
        if (!_pooled.TryGetValue(rows.Length, out Vector<double>[]? pooled))
            _pooled[rows.Length] = pooled = PooledScores(rows);
        return Distance(Scores(model, rows), pooled);
    }

    /// <summary>The scores that a saved model gives to some rows, one output after another.</summary>
    public static Vector<double>[] Scores(TrainedModel model, Row[] rows)
    {
        int[] places = [.. model.Features.Columns.Select(name => Array.IndexOf(s_features, name))];
        return [.. model.Terms.Select(term => Vector<double>.Build.Dense(rows.Length, r => Score(term, rows[r])))];

        double Score(LinearOutput term, Row row) => term.Intercept + places.Zip(term.Coefficients, (k, c) => c * row.Features[k]).Sum();
    }

    /// <summary>
    /// The scores of the pooled fit with the penalty 1/N on standardised numbers and plain indicators, and free intercepts.
    /// </summary>
    public Vector<double>[] PooledScores(Row[] rows)
    {
        Matrix<double> a = Matrix<double>.Build.DenseOfRowArrays(rows.Select(row => row.Features));
        foreach ((int k, Vector<double> column) in a.Clone().EnumerateColumnsIndexed().Where(each => !s_features[each.Item1].Contains('=')))
            a.SetColumn(k, (column - column.Average()).Normalize(2) * Math.Sqrt(rows.Length));
        a = a.InsertColumn(a.ColumnCount, Vector<double>.Build.Dense(rows.Length, 1));
        Matrix<double> penalty = Matrix<double>.Build.DenseDiagonal(a.ColumnCount, a.ColumnCount, k => k < s_features.Length ? 1 : 0);
        // Each step minimises a quadratic above the summed loss, whose curvature is 2 for squares, and at most 1/2 for classes.
        Matrix<double> inverse = ((_classes == 0 ? 2 : 0.5) * a.TransposeThisAndMultiply(a) + penalty).Inverse();
        Vector<double>[] x = [.. Enumerable.Range(0, _classes > 2 ? _classes : 1).Select(_ => Vector<double>.Build.Dense(a.ColumnCount))];
        for (int step = 0; step < (_classes == 0 ? 2 : 2000); step++)
        {
            Vector<double>[] predicted = Predictions([.. x.Select(a.Multiply)]);
            for (int output = 0; output < x.Length; output++)
            {
                Vector<double> slopes = (_classes == 0 ? 2 : 1) * (predicted[output] - Wanted(rows, output));
                x[output] -= inverse * (a.TransposeThisAndMultiply(slopes) + penalty * x[output]);
            }
        }
        return [.. x.Select(a.Multiply)];
    }

    /// <summary>The root of the mean squared difference of two models' probabilities, or of their numbers in deviations of the target.</summary>
    public double Distance(Vector<double>[] scores, Vector<double>[] others)
    {
        double mean = Rows.Average(row => row.Target);
        double variance = _classes == 0 ? Rows.Average(row => Math.Pow(row.Target - mean, 2)) : 1;
        return Predictions(scores).Zip(Predictions(others), (p, q) => (p - q).L2Norm() / Math.Sqrt(p.Count * variance)).Max();
    }

    private Vector<double> Wanted(Row[] rows, int output) =>
        Vector<double>.Build.Dense(rows.Length, r => _classes <= 2 ? rows[r].Target : Convert.ToDouble(rows[r].Target == output));

    private Vector<double>[] Predictions(Vector<double>[] scores)
    {
        if (_classes <= 2)
            return _classes == 0 ? scores : [scores[0].Map(score => 1 / (1 + Math.Exp(-score)))];
        Vector<double>[] odds = [.. scores.Select(score => score.PointwiseExp())];
        Vector<double> total = odds.Aggregate((sum, more) => sum + more);
        return [.. odds.Select(each => each.PointwiseDivide(total))];
    }

    private static string Csv(IEnumerable<Row> rows) => "a,b,ward,y\n" + string.Concat(rows.Select(row => $"{row}\n"));

    /// <summary>A row, with its place in the files of the sites.</summary>
    internal sealed record Row(string File, int Line, double[] Features, double Target)
    {
        public override string ToString()
        {
            string ward = s_features[Array.LastIndexOf(Features, 1.0)]["ward=".Length..];
            return $"{Key.Text(Features[0])},{Key.Text(Features[1])},{ward},{Key.Text(Target)}";
        }
    }
}
