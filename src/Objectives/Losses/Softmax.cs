using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Core;
using Gossip.Core.Kernels;

namespace Gossip.Objectives.Losses;

/// <summary>
/// φ(t; b) = log Σ_c exp(t_c) − t_b, the loss of multinomial logistic regression. With the classes' probabilities q, its Hessian is
/// diag(q) − qqᵀ, which is at most 1/2 (Böhning, 1992).
/// </summary>
internal sealed unsafe class Softmax(int classes) : PredictionLoss(classes, targets: 1)
{
    /// <summary>In a Hessian, smaller probabilities count as this. Their products would be subnormal numbers, which are slow.</summary>
    private const double LeastLogShare = -100;

    public override double MinCurvature => 0;

    public override double MaxCurvature => 0.5;

    /// <summary>Turns the predictions of a row into probabilities, and returns log Σ exp(t).</summary>
    public static double Normalise(Span<double> t)
    {
        double largest = Largest(t);
        double sum = 0;
        for (int c = 0; c < t.Length; c++)
            sum += t[c] = Math.Exp(t[c] - largest);
        for (int c = 0; c < t.Length; c++)
            t[c] /= sum;
        return Math.Log(sum) + largest;
    }

    /// <summary>Writes exp(t_c − max t) of eight rows, with exponents of at least <paramref name="least"/>.</summary>
    /// <returns>max t, and the sum over the classes.</returns>
    [MethodImpl(MethodImplOptions.AggressiveOptimization | MethodImplOptions.NoInlining)]
    public static (Vector512<double> Largest, Vector512<double> Sum) Exponentiate(
        RowTiles.Lines t,
        int classes,
        double least,
        RowTiles.Lines to
    )
    {
        Vector512<double> largest = Vector512.Load(t[0]);
        for (int c = 1; c < classes; c++)
            largest = Vector512.Max(largest, Vector512.Load(t[c]));
        Vector512<double> sum = default;
        for (int c = 0; c < classes; c++)
        {
            Vector512<double> share = VectorMath.Exp(Vector512.Max(Vector512.Load(t[c]) - largest, Vector512.Create(least)));
            share.Store(to[c]);
            sum += share;
        }
        return (largest, sum);
    }

    public override double Value(Span<double> t, ReadOnlySpan<double> b)
    {
        double own = t[(int)b[0]];
        return Normalise(t) - own;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void ToSlopes(RowTiles.Lines t, RowTiles.Lines b, int count, double scale)
    {
        for (int r = 0; r < count; r += 8)
        {
            RowTiles.Lines eight = t.From(0, r);
            Vector512<double> factor = Vector512.Create(scale) / Exponentiate(eight, Outputs, double.NegativeInfinity, eight).Sum;
            for (int c = 0; c < Outputs; c++)
                (Vector512.Load(eight[c]) * factor).Store(eight[c]);
        }
        for (int r = 0; r < count; r++)
            t[(int)b[0][r]][r] -= scale;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public override void Expand(Expansion block)
    {
        (double[] t, double[] p, int end) = (block.Predictions, block.Shares, Outputs * Expansion.Block);
        for (int r = 0; r < Expansion.Block; r += 8)
        {
            Vector512<double> largest;
            Vector512<double> sum;
            fixed (
                double* from = &t[r],
                    to = &p[r]
            )
                (largest, sum) = Exponentiate(new(from, Expansion.Block), Outputs, LeastLogShare, new(to, Expansion.Block));
            for (int at = r; at < end; at += Expansion.Block)
            {
                Vector512<double> share = Vector512.Create(p, at) / sum;
                share.CopyTo(p, at);
                share.CopyTo(block.Slopes, at);
                (share - share * share).CopyTo(block.Curvatures, at);
            }
            (largest + VectorMath.Log(sum)).CopyTo(block.Values, r);
        }
        for (int r = 0; r < Expansion.Block; r++)
        {
            int own = (int)block.Targets[r] * Expansion.Block + r;
            block.Values[r] -= t[own];
            block.Slopes[own] -= 1;
            int best = r;
            for (int at = r; at < end; at += Expansion.Block)
                best = t[at] > t[best] ? at : best;
            block.Chosen[r] = best / Expansion.Block;
        }
    }

    public override void MultiplyByCurvature(Span<double> t, ReadOnlySpan<double> b, double scale, Span<double> v)
    {
        Normalise(t);
        double mean = InOrder.Dot(t, v);
        for (int c = 0; c < t.Length; c++)
            v[c] = scale * t[c] * (v[c] - mean);
    }

    /// <summary>F = (I − q1ᵀ)diag(√q).</summary>
    public override void ToRootOfCurvature(Span<double> t, ReadOnlySpan<double> b, int column)
    {
        Normalise(t);
        double root = Math.Sqrt(t[column]);
        for (int c = 0; c < t.Length; c++)
            t[c] = ((c == column ? 1 : 0) - t[c]) * root;
    }

    public override double Divergence(Span<double> t, ReadOnlySpan<double> step, ReadOnlySpan<double> b)
    {
        double[] start = [.. t];
        double[] move = [.. step];
        double[] q = new double[t.Length];
        double length = move.Max() - move.Min();
        if (length <= 1)
            return Segment.Remainder(length, VarianceAt);
        double change = MoveTo(1) - MoveTo(0);
        return change - InOrder.Dot(q, move);

        // Leaves the probabilities at a point of the segment in q. A common shift of the predictions would only cost digits.
        double MoveTo(double share)
        {
            double largest = Largest(start);
            for (int c = 0; c < q.Length; c++)
                q[c] = start[c] - largest + share * move[c];
            return Normalise(q);
        }

        double VarianceAt(double share)
        {
            MoveTo(share);
            double mean = InOrder.Dot(q, move);
            double variance = 0;
            for (int c = 0; c < q.Length; c++)
                variance += q[c] * (move[c] - mean) * (move[c] - mean);
            return variance;
        }
    }

    private static double Largest(ReadOnlySpan<double> t)
    {
        double largest = double.NegativeInfinity;
        foreach (double each in t)
            largest = Math.Max(largest, each);
        return largest;
    }
}
