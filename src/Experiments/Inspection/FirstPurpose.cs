using Gossip.Core;
using Gossip.Objectives.Models;
using Gossip.Objectives.Problems;
using Gossip.Runs.Support;

namespace Gossip.Experiments.Inspection;

/// <summary>What a first experiment is for.</summary>
internal enum ModelUse
{
    /// <summary>Coefficients with tests and intervals, as in R: no penalty, and all complete rows.</summary>
    Estimates,

    /// <summary>A model for new rows, as in scikit-learn: a penalty, filled gaps and test rows.</summary>
    Predictions,
}

/// <summary>The purpose of a first experiment, and the reason for it, as words that follow "since"; null for the user's choice.</summary>
internal sealed record FirstPurpose(ModelUse Use, string? Reason = null)
{
    /// <summary>With a smaller share of complete rows, estimates describe another population than the table.</summary>
    private const double LeastComplete = 0.8;

    /// <summary>With fewer rows for each coefficient, a model without a penalty overfits.</summary>
    private const int RowsPerCoefficient = 5;

    /// <summary>The purpose of somebody who names none.</summary>
    public static FirstPurpose Usual(FirstProblem problem, PreparedTables tables, FirstMethod method)
    {
        if (!method.SuitsEstimates)
            return new(ModelUse.Predictions);
        (long rows, long complete) = problem.Rows;
        if (complete < LeastComplete * rows)
            return new(ModelUse.Predictions, $"only {complete} of {rows} rows are complete");
        // The first level of a text column has no coefficient, nor has the first class.
        int levels = tables.Features.Categories.Values.Sum(texts => texts.Contains(FeatureMap.Gap) ? 2 : 1);
        long coefficients = (long)(tables.Features.Width - levels) * Math.Max(1, tables.Features.Classes.Count - 1);
        string counts = $"{complete} complete rows for {coefficients} coefficients";
        return complete < RowsPerCoefficient * coefficients
            ? new(ModelUse.Predictions, $"there are only {counts}")
            : new(ModelUse.Estimates, $"there are {counts}");
    }

    /// <summary>What the user should know of it, a sentence each.</summary>
    public IEnumerable<string> Notes(FirstProblem problem)
    {
        string since = Reason is null ? "" : $", since {Reason}";
        yield return Use == ModelUse.Estimates
            ? $"the file is for estimates{since}; --purpose predictions adds a penalty, fills gaps and holds out test rows"
            : $"the file is for predictions{since}; --purpose estimates fits the complete rows without a penalty";
        if (problem.Gapped is not [_, ..] gapped)
            yield break;
        (long rows, long complete) = problem.Rows;
        string verb = Use == ModelUse.Estimates && !problem.HasUnmeasured ? "cost" : "would cost estimates";
        yield return $"gaps {verb} {rows - complete} of {rows} rows: {WordList.Of(gapped)}";
    }
}
