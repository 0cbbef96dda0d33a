using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Experiments;
using Gossip.Objectives;
using Gossip.Objectives.Likelihoods;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Models;
using Gossip.Runs.Building;

namespace Gossip.Runs.Families.Fits;

/// <summary>
/// The role of each prepared feature in a fit. The offset, the row weights and the time are read, held out and split as features, and
/// leave the design only here. So do reference levels, and features that are 0 in all rows.
/// </summary>
internal sealed class FitColumns
{
    /// <summary>The word of <c>problem.reference</c> for the first level of every text column.</summary>
    public const string First = "first";

    private readonly Experiment _experiment;

    /// <param name="experiment">The experiment.</param>
    /// <param name="features">The prepared features.</param>
    /// <param name="entries">The training rows that have each feature; null where that is not known.</param>
    public FitColumns(Experiment experiment, FeatureMap features, long[]? entries)
    {
        (_experiment, Features) = (experiment, features);
        Offset = Find("offset", experiment.Problem.Offset);
        RowWeights = Find("row-weights", experiment.Problem.RowWeights);
        Time = Find("time", experiment.Problem.Time);
        References = [.. FindReferences()];
        Kept = [.. Enumerable.Range(0, features.Width).Where(k => k == features.Columns.Count || IsFitted(k))];
        if (Kept.Length == 0)
            throw InputException.At(experiment.Place("problem", "data"), "no feature to fit", "one that varies, or problem.bias: true");

        bool IsFitted(int k) => HasEstimate(k) && features.Factors[k] != 0 && entries?[k] != 0 && !References.Contains(k);
    }

    public FeatureMap Features { get; }

    /// <summary>The feature that is the offset; −1 for none.</summary>
    public int Offset { get; }

    /// <summary>The feature that has the row weights; −1 for none.</summary>
    public int RowWeights { get; }

    /// <summary>The feature that has the times of Cox's model; −1 for none.</summary>
    public int Time { get; }

    /// <summary>The indicators of reference levels, whose coefficients are 0.</summary>
    public HashSet<int> References { get; }

    /// <summary>The feature of each parameter of an output. The intercept is the last.</summary>
    public int[] Kept { get; }

    /// <summary>Whether a feature has a line in the table of coefficients.</summary>
    public bool HasEstimate(int feature) => feature != Offset && feature != RowWeights && feature != Time;

    /// <exception cref="InputException">A weight is negative.</exception>
    public FitRows RowsOf(Table table)
    {
        double[]? weights = AsInFile(table, RowWeights);
        if (weights is not null && Array.FindIndex(weights, weight => weight < 0) is >= 0 and var row)
            throw InputException.At(
                table.Place(row),
                $"{weights[row]:G6} in column {Features.Columns[RowWeights]}",
                "a weight of 0 or more"
            );
        double[]? times = AsInFile(table, Time);
        if (times is not null)
            times = NearTimes.Tied(times);
        return new(Design.Of(table, Kept), table.Targets)
        {
            Offsets = AsInFile(table, Offset),
            Weights = weights,
            RiskSets = times is null ? null : new(times, weights, table.Keys.Strata),
            Clusters = table.Keys.Clusters,
        };
    }

    /// <summary>Parameters with a zero for each feature that is not fitted.</summary>
    public double[] Spread(double[] x)
    {
        double[] all = new double[x.Length / Kept.Length * Features.Width];
        for (int k = 0; k < x.Length; k++)
            all[PlaceOf(k)] = x[k];
        return all;
    }

    /// <summary>The place of a parameter among those of all features.</summary>
    public int PlaceOf(int parameter) => parameter / Kept.Length * Features.Width + Kept[parameter % Kept.Length];

    /// <summary>The model in the units of the file. The offset has the coefficient 1, and new rows need no weights and no time.</summary>
    public TrainedModel ModelOf(RowsLoss loss, double[] x)
    {
        TrainedModel model = TrainedModel.Of(loss, Features, Spread(x));
        if (Offset < 0 && RowWeights < 0 && Time < 0)
            return model;
        FeatureMap features = Features with
        {
            Columns = Unweighted(Features.Columns),
            Shifts = Unweighted(Features.Shifts.Select((shift, k) => k == Offset ? 0 : shift)),
            Factors = Unweighted(Features.Factors.Select((factor, k) => k == Offset ? 1 : factor)),
            Reading = Features.Reading with { AdmitsProportions = loss is LogisticLoss && RowWeights >= 0 },
        };
        IEnumerable<LinearOutput> terms = model.Terms.Select(term =>
            term with
            {
                Intercept = loss is CoxLoss ? 0 : term.Intercept,
                Coefficients = Unweighted(term.Coefficients.Select((coefficient, k) => k == Offset ? 1 : coefficient)),
            }
        );
        return new(loss is CoxLoss ? new CoxLoss { Time = Features.Columns[Time] } : loss, features, [.. terms]);
    }

    /// <summary>The parameters that predict as an earlier model does, whichever reference levels it had.</summary>
    /// <param name="model">The model.</param>
    /// <param name="outputs">The number of outputs.</param>
    /// <param name="centre">What the fit has subtracted from a prepared feature.</param>
    public double[] ParametersOf(ModelStart model, int outputs, Func<int, double> centre)
    {
        // The offset enters as the file has it.
        double[] shifts =
        [
            .. Features.Shifts.Select(
                (shift, k) =>
                    k == Offset ? 0
                    : centre(k) == 0 ? shift
                    : shift + centre(k) / Features.Factors[k]
            ),
        ];
        double[] all = model.For(Features with { Shifts = shifts }, outputs * Features.Width);
        IReadOnlyList<(string Column, string? Text)> origins = Features.Origins;
        for (int first = 0; Features.HasBias && first < all.Length; first += Features.Width)
            foreach (int reference in References)
            {
                // The indicators of a column add up to 1, so the intercept can take over what all its levels share.
                double shared = all[first + reference] * Features.Factors[reference];
                all[first + Features.Width - 1] += shared;
                foreach (int k in Enumerable.Range(0, origins.Count).Where(k => origins[k].Column == origins[reference].Column))
                {
                    all[first + k] -= Features.Factors[k] == 0 ? 0 : shared / Features.Factors[k];
                    all[first + Features.Width - 1] -= shared * shifts[k];
                }
            }
        return [.. Enumerable.Range(0, outputs * Kept.Length).Select(k => all[PlaceOf(k)])];
    }

    /// <summary>Numbers by feature, without those of the row weights and the time.</summary>
    private T[] Unweighted<T>(IEnumerable<T> byFeature) => [.. byFeature.Where((_, k) => k != RowWeights && k != Time)];

    private int Find(string key, string? column)
    {
        if (column is null)
            return -1;
        int found = Features.Columns.ToList().IndexOf(column);
        if (Features.Categories.ContainsKey(column))
            throw _experiment.Refusal($"problem.{key}", "a column of numbers");
        if (found < 0)
            throw _experiment.Refusal(
                $"problem.{key}",
                $"a column that problem.columns and problem.drop keep: {WordList.Of(Features.Sources)}{Nearest.Hint(column, Features.Sources)}"
            );
        if (Features.Matrix?.Fills.ContainsKey(column) == true)
            throw _experiment.Refusal("problem.missing", $"drop: column {column} has gaps, and as problem.{key} it cannot be filled");
        if (Features.Fills.ContainsKey(column))
            throw _experiment.Refusal($"problem.{key}", "a column without gaps; problem.missing: drop leaves such rows out");
        return found;
    }

    private IEnumerable<int> FindReferences()
    {
        if (_experiment.Problem.Reference is not { } given)
            yield break;
        List<string> names = [.. Features.Columns];
        string[] levels = [.. Features.Categories.SelectMany(column => column.Value.Select(text => $"{column.Key}={text}"))];
        if (given.Except([First, .. levels]).FirstOrDefault() is { } unknown)
            throw InputException.At(
                _experiment.Place("problem", "reference"),
                $"'{unknown}'",
                levels.Length == 0
                    ? "no reference: the table has no text column"
                    : $"{First}, or levels such as {levels[0]}{Nearest.Hint(unknown, levels)}"
            );
        foreach ((string column, IReadOnlyList<string> texts) in Features.Categories)
        {
            string[] chosen = [.. texts.Select(text => $"{column}={text}").Intersect(given)];
            if (chosen.Length > 1)
                throw InputException.At(
                    _experiment.Place("problem", "reference"),
                    string.Join(" and ", chosen),
                    "one level of each column"
                );
            yield return names.IndexOf(chosen.FirstOrDefault() ?? $"{column}={texts[0]}");
        }
    }

    /// <summary>Undoes the standardisation of a feature. A 0 that comes back as a rounding error becomes 0 again.</summary>
    private double[]? AsInFile(Table table, int feature)
    {
        if (feature < 0)
            return null;
        (double shift, double factor) = (Features.Shifts[feature], Features.Factors[feature]);
        double[] values = new double[table.Rows];
        for (int r = 0; r < values.Length; r++)
        {
            double value = shift + (factor == 0 ? 0 : table.At(r, feature) / factor);
            values[r] = Math.Abs(value) < 1e-14 * Math.Abs(shift) ? 0 : value;
        }
        return values;
    }
}
