using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Preparation;
using Gossip.Data.Tables;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Models;
using Gossip.Objectives.Problems;

namespace Gossip.Objectives.Streams;

/// <summary>A table read for a stream, with its loss and what theory needs.</summary>
/// <param name="Table">The rows.</param>
/// <param name="Loss">Their loss.</param>
/// <param name="Notes">What the reader should know, a sentence each.</param>
/// <param name="Features">What the numbers of a model stand for.</param>
internal sealed record TableReader(Table Table, RowLoss Loss, IReadOnlyList<string> Notes, FeatureMap Features)
{
    /// <summary>The devices that take the learners' gradients; null for the CPU.</summary>
    internal Likelihoods.ILinearDevices? Devices { get; init; }

    private System.Collections.Concurrent.ConcurrentDictionary<(Table, int), Contracts.IGradientsOnDevice?> Held { get; } = new();

    /// <summary>A node's rows on its device; null for the CPU. Its stream and its measurements share one copy.</summary>
    internal Contracts.IGradientsOnDevice? OnDevice(Table part, RowsLoss loss, int node) =>
        Devices is null ? null : Held.GetOrAdd((part, node), _ => Devices.Hold(new(part, loss, Loss.DimensionFor(1)), node));

    /// <summary>Reads a file and prepares it: features are divided by <paramref name="scale"/> first of all.</summary>
    public static TableReader Read(string path, RowsLoss loss, ColumnOptions columns, bool standardise, bool bias, double scale = 1, ReadOptions? reading = null)
    {
        TableSet read = TableSet.Read(path, columns with { HasAmounts = loss.Labels is not (Labels.Classes or Labels.Signs) }, reading);
        FeatureFit fit = new(read, columns, Merge.Alone);
        fit.MakeFeatures();
        fit.FindSpareFills(unfitted: []);
        FeatureMap scaled = fit.Scale(scale, standardise, given: null, unfitted: []);
        LossTargets targets = LossTargets.Of(fit, loss.Labels);
        FeatureMap features = (scaled with { HasBias = bias, Classes = targets.Names, Kinds = read.Kinds }).With(read.Spelling);
        fit.Change(features.Widen);
        if (!bias) fit.Notes.AddRange(Intercept.Note(fit.Tables, loss.Labels, targets.Count));
        return new(fit.Tables[0], loss.OfRow(targets.Count), fit.Notes, features);
    }

    /// <summary>The count, the mean and the squared deviations of each target.</summary>
    internal ColumnSums[] Targets => [.. Enumerable.Range(0, Table.Outputs).Select(output => TargetSums.SumsOf(Table, output))];

    /// <summary>The same rows with targets of the mean 0.</summary>
    internal TableReader Centred()
    {
        double[] means = [.. Targets.Select(target => target.Mean)];
        return this with { Table = Table.WithTargetsLess(means), Features = Features with { TargetShifts = means } };
    }

    /// <summary>G for models of |x| up to <paramref name="reach"/>, over all rows.</summary>
    public double GradientBound(double reach) =>
        RowSizes().Select((size, r) => Loss.GradientBound(size, Size(Table.Target(r)), reach)).Max();

    /// <summary>L of the largest row: of losses that come in an order nobody drew.</summary>
    public double Smoothness => Loss.Smoothness(Math.Pow(LargestSize, 2));

    /// <summary>L of the mean over all rows, or over the rows of the class where it is largest: of losses that are drawn from them.</summary>
    public double ExpectedSmoothness(bool byClass) => Loss.Smoothness(
        Enumerable.Range(0, Table.Rows).GroupBy(r => byClass ? Table.Target(r)[0] : 0).Max(rows => LargestEigenvalue([.. rows])));

    /// <summary>For each number of a model, the size at which it can move a prediction by 1; 1 for a feature that is always 0.</summary>
    internal double[] UnitCoefficients()
    {
        double[] largest = Sizes.Largest([Table], step: 1);
        return [.. Enumerable.Range(0, Loss.DimensionFor(Table.Width)).Select(k => double.IsNormal(1 / largest[k % largest.Length]) ? 1 / largest[k % largest.Length] : 1)];
    }

    /// <summary>α over all rows.</summary>
    public double ExpConcavity(double reach) => Loss.ExpConcavity(LargestSize, Enumerable.Range(0, Table.Rows).Max(r => Size(Table.Target(r))), reach);

    private double LargestSize => RowSizes().Max();

    /// <summary>|a| of each row.</summary>
    private IEnumerable<double> RowSizes()
    {
        Func<int, ReadOnlySpan<double>> entriesOf = Table.EntryReader();
        return Enumerable.Range(0, Table.Rows).Select(r => Size(entriesOf(r)));
    }

    /// <summary>λ_max of the mean of a aᵀ over some rows.</summary>
    private double LargestEigenvalue(int[] rows)
    {
        if (Table.Sparse is { } sparse) return sparse.Take(rows, sparse.Width).GreatestOfGram() / rows.Length;
        double[][] lower = [.. Enumerable.Range(1, Table.Width).Select(length => new double[length])];
        double[] room = new double[Table.Width];
        foreach (int row in rows)
        {
            ReadOnlySpan<double> a = Table.Row(row, room);
            for (int i = 0; i < a.Length; i++)
            {
                double[] sums = lower[i];
                for (int j = 0; j < sums.Length && a[i] != 0; j++) sums[j] += a[i] * a[j] / rows.Length;
            }
        }
        return MathNet.Numerics.LinearAlgebra.Matrix<double>.Build.Dense(Table.Width, Table.Width, (i, j) => lower[Math.Max(i, j)][Math.Min(i, j)])
            .Evd(MathNet.Numerics.LinearAlgebra.Symmetricity.Symmetric).EigenValues.Max(λ => λ.Real);
    }

    private static double Size(ReadOnlySpan<double> numbers)
    {
        double sum = 0;
        foreach (double each in numbers) sum += each * each;
        return Math.Sqrt(sum);
    }
}
