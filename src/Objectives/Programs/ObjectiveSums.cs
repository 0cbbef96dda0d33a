using Gossip.Core;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Likelihoods;

namespace Gossip.Objectives.Programs;

/// <summary>
/// A user's objective as one row of a fit, with the weight 1. Its <see cref="RowTotals.Curvatures"/> are its μ, and its
/// <see cref="RowTotals.Diagonal"/> has the size of each coordinate of its gradient.
/// </summary>
/// <param name="f">The objective.</param>
/// <param name="mu">Its μ; 0 where that is not known.</param>
/// <param name="start">A point at which its code works.</param>
internal sealed class ObjectiveSums(IUserObjective f, double mu, double[] start)
{
    /// <summary>What a program measures beside the loss.</summary>
    public IReadOnlyList<string> MeasureNames { get; } = (f as IMeasured)?.MeasureNames ?? [];

    public ModelShape Shape => new(f.Dimension, Outputs: 1, Classes: 0) { Measures = MeasureNames.Count };

    /// <summary>The sums of a request. A line search may try points at which the code fails, and the loss is NaN there.</summary>
    public RowTotals Answer(SumRequest request)
    {
        try
        {
            return At(request.X, request.Wanted);
        }
        catch (RunFailedException) when (f is not ProgramObjective { Program.IsRunning: false } && !request.X.SequenceEqual(start))
        {
            // Code that fails at the start too is broken, wherever it is asked.
            At(start, Wanted.Gradient);
            return new(Shape, request.Wanted) { Weight = 1, Loss = double.NaN };
        }
    }

    private RowTotals At(double[] point, Wanted wanted)
    {
        double[] x = Padding.Copy(point);
        double[] measured = new double[MeasureNames.Count];
        RowTotals totals = new(Shape, wanted) { Weight = 1, Curvatures = mu };
        totals.Loss = f is IMeasured measures ? measures.Measure(x, measured) : f.Value(x);
        if (!double.IsFinite(totals.Loss))
            return totals;
        double[] gradient = new double[x.Length];
        f.Gradient(x, draw: 0, gradient);
        gradient.AsSpan(0, f.Dimension).CopyTo(totals.Gradient);
        for (int c = 0; c < totals.Diagonal.Length; c++)
            totals.Diagonal[c] = Math.Abs(gradient[c]);
        foreach ((int k, double value) in measured.Index().Where(each => double.IsFinite(each.Item)))
            (totals.Measured[k], totals.MeasuredWeights[k]) = (value, 1);
        return totals;
    }
}
