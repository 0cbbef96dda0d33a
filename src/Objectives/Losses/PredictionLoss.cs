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

    /// <summary>Fills the values and the derivatives of a block, from its predictions and targets.</summary>
    public abstract void Expand(Expansion block);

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

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void Expand(Expansion block)
    {
        Array.Clear(block.Values);
        for (int at = 0; at < Outputs * Expansion.Block; at += 8)
        {
            (Vector512<double> t, Vector512<double> b) = (Vector512.Create(block.Predictions, at), Vector512.Create(block.Targets, at));
            Derivatives φ = link is IExpandsEight ? ((IExpandsEight)link).Expand(t, b) : OneByOne(t, b);
            (Vector512.Create(block.Values, at % Expansion.Block) + φ.Value).CopyTo(block.Values, at % Expansion.Block);
            φ.Slope.CopyTo(block.Slopes, at);
            φ.Curvature.CopyTo(block.Curvatures, at);
        }
        for (int r = 0; r < Expansion.Block; r++)
            block.Chosen[r] = block.Predictions[r] > 0 ? 1 : 0;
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

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Derivatives OneByOne(Vector512<double> t, Vector512<double> b)
    {
        Span<double> values = stackalloc double[8];
        Span<double> curvatures = stackalloc double[8];
        for (int r = 0; r < 8; r++)
            (values[r], curvatures[r]) = (link.Value(t[r], b[r]), link.Curvature(t[r], b[r]));
        return new(Vector512.Create<double>(values), link.Slope(t, b), Vector512.Create<double>(curvatures));
    }
}

/// <summary>A pointwise loss whose value and derivatives share their work.</summary>
internal interface IExpandsEight
{
    Derivatives Expand(Vector512<double> t, Vector512<double> b);
}

/// <summary>φ, φ′ and φ″ of eight rows.</summary>
internal readonly record struct Derivatives(Vector512<double> Value, Vector512<double> Slope, Vector512<double> Curvature);
