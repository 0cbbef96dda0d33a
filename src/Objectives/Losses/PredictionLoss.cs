using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Core.Kernels;

namespace Gossip.Objectives.Losses;

/// <summary>A convex loss φ(t; b) of a row's predictions t and its targets b. It sees no features, and may overwrite t.</summary>
/// <param name="outputs">The predictions of a row.</param>
/// <param name="targets">The targets of a row.</param>
internal abstract class PredictionLoss(int outputs, int targets)
{
    public int Outputs => outputs;

    public int Targets => targets;

    /// <summary>A lower bound on the eigenvalues of ∇²φ.</summary>
    public abstract double MinCurvature { get; }

    /// <summary>An upper bound on the eigenvalues of ∇²φ.</summary>
    public abstract double MaxCurvature { get; }

    /// <summary>φ(t; b).</summary>
    public abstract double Value(Span<double> t, ReadOnlySpan<double> b);

    /// <summary>t ← scale·∇φ(t; b) for many rows, with a line for each output and each target. The count is a multiple of eight.</summary>
    public abstract void ToSlopes(RowTiles.Lines t, RowTiles.Lines b, int count, double scale);

    /// <summary>v ← scale·∇²φ(t; b) v.</summary>
    public abstract void MultiplyByCurvature(Span<double> t, ReadOnlySpan<double> b, double scale, Span<double> v);

    /// <summary>Replaces t by a column of a matrix F with FFᵀ = ∇²φ(t; b).</summary>
    public abstract void ToRootOfCurvature(Span<double> t, ReadOnlySpan<double> b, int column);

    /// <summary>φ(t + Δ; b) − φ(t; b) − ∇φ(t; b)ᵀΔ, without cancellation.</summary>
    public abstract double Divergence(Span<double> t, ReadOnlySpan<double> step, ReadOnlySpan<double> b);
}

/// <summary>The sum of φ(t_c; b_c) over the outputs, each of which has a target of its own.</summary>
internal sealed class PointwiseLoss<TLink>(TLink link, int outputs) : PredictionLoss(outputs, outputs)
    where TLink : struct, IPointwiseLoss
{
    public override double MinCurvature => link.MinCurvature;

    public override double MaxCurvature => link.MaxCurvature;

    public override double Value(Span<double> t, ReadOnlySpan<double> b)
    {
        double sum = 0;
        for (int c = 0; c < t.Length; c++)
            sum += link.Value(t[c], b[c]);
        return sum;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override unsafe void ToSlopes(RowTiles.Lines t, RowTiles.Lines b, int count, double scale)
    {
        for (int c = 0; c < Outputs; c++)
        for (int r = 0; r < count; r += 8)
            (link.Slope(Vector512.Load(t[c] + r), Vector512.Load(b[c] + r)) * scale).Store(t[c] + r);
    }

    public override void MultiplyByCurvature(Span<double> t, ReadOnlySpan<double> b, double scale, Span<double> v)
    {
        for (int c = 0; c < t.Length; c++)
            v[c] *= scale * link.Curvature(t[c], b[c]);
    }

    public override void ToRootOfCurvature(Span<double> t, ReadOnlySpan<double> b, int column)
    {
        double root = Math.Sqrt(link.Curvature(t[column], b[column]));
        t.Clear();
        t[column] = root;
    }

    public override double Divergence(Span<double> t, ReadOnlySpan<double> step, ReadOnlySpan<double> b)
    {
        double sum = 0;
        for (int c = 0; c < t.Length; c++)
            sum += link.Divergence(t[c], step[c], b[c]);
        return sum;
    }
}
