using System.Globalization;
using Gossip.Data.Formats;
using Gossip.Data.Preparation;
using Gossip.Methods.Fits;
using Gossip.Objectives;
using Gossip.Objectives.Likelihoods;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Problems;

namespace Gossip.Runs.Building;

/// <summary>
/// The l2 of a model for predictions, where the user gives none. It follows from the rows alone, and not from the method.
/// </summary>
internal static class UsualPenalty
{
    /// <summary>With more rows for each coefficient, the penalty hardly matters.</summary>
    private const int RowsPerCoefficient = 30;

    /// <summary>The evidence factorises a matrix of this order in each of its rounds.</summary>
    private const int MostCoefficients = 1000;

    /// <summary>
    /// The l2 of some tables, whose rows have so much weight together. Its penalty weighs as much as one row, or as the evidence says.
    /// </summary>
    public static double Of(ProblemOptions options, PreparedTables tables, double weight)
    {
        RowsLoss loss = options.LossOfRow!;
        ModelShape shape = new(tables.Features.Width, loss is SoftmaxLoss ? tables.Classes : 1, tables.Features.Classes.Count);
        // The curvature of Poisson's loss is the mean count.
        double strength =
            loss.Labels == Labels.Counts && TargetSums.Means(tables.Targets) is [> 0 and var mean] ? mean
            : IsShort(options, tables, shape) ? ByEvidence(options, tables, shape)
            : 1;
        // Machines that round their sums otherwise must come to the same number.
        double l2 = strength / (weight > 0 ? weight : 1);
        return strength == 1 ? l2 : double.Parse(l2.ToString("G3", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);
    }

    /// <summary>Nodes with files of their own, and with rows that stay in a large file, never see all rows.</summary>
    private static bool IsShort(ProblemOptions options, PreparedTables tables, ModelShape shape)
    {
        long rows = tables.Nodes.Sum(table => (long)table.Rows);
        return tables.AreOfOneFile
            && options is { LossOfRow: SquareLoss or LogisticLoss or SoftmaxLoss, Unfitted: [] }
            && shape.Dimension <= MostCoefficients
            && rows <= (long)RowsPerCoefficient * shape.Dimension
            && tables.Nodes[0].InFile is null
            && (rows + (tables.Test?.Rows ?? 0)) * tables.Features.Sources.Count < EmbeddingFiles.LeastNumbers;
    }

    private static double ByEvidence(ProblemOptions options, PreparedTables tables, ModelShape shape)
    {
        GlmFamily family = GlmFamily.Of(options.LossOfRow)!;
        Table all = HeldOut.Joined([.. tables.Nodes]);
        Likelihood rows = new(family, shape, new(Design.Of(all, [.. Enumerable.Range(0, shape.Width)]), all.Targets), test: null);
        bool sparesIntercept = options is { Bias: true, FreeIntercept: true };
        double[] shrunk = [.. Enumerable.Range(1, shape.Dimension).Select(k => sparesIntercept && k % shape.Width == 0 ? 0.0 : 1.0)];
        double strength = new Evidence(family, shrunk, request => rows.Answer(request)).Strength();
        // Where several classes are easy to tell apart, the evidence asks for a penalty that makes the model too unsure.
        return shape.Outputs > 1 ? Math.Min(1, strength) : strength;
    }
}
