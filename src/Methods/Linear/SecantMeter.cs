using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Core;
using Gossip.Core.Kernels;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;

namespace Gossip.Methods.Linear;

/// <summary>Remembers a node's last point and gradient in the host's memory, and compares each gradient with these.</summary>
/// <param name="dimension">d.</param>
/// <param name="whitening">Preconditions the gradients; null for none.</param>
internal sealed class SecantMeter(int dimension, Whitening? whitening)
{
    private readonly double[] _x = LongVectors.New(Padding.Of(dimension));
    private readonly double[] _g = LongVectors.New(Padding.Of(dimension));
    private readonly double[] _h = LongVectors.New(whitening is null ? 0 : Padding.Of(dimension));
    private readonly double[] _plain = LongVectors.New(whitening is null ? 0 : Padding.Of(dimension));

    /// <summary>All that it remembers.</summary>
    public double[][] Memory => [_x, _g, _h];

    /// <summary>The last gradient before its preconditioning, of length d.</summary>
    public ReadOnlySpan<double> PlainGradient => _g.AsSpan(0, dimension);

    /// <summary>
    /// Computes a gradient. Where the point <paramref name="mayOverflow"/>, a failure of the user's code gives NaN instead of ending the
    /// run, unless the code now fails at the last point too.
    /// </summary>
    public void Differentiate(IObjective objective, ReadOnlySpan<double> x, long draw, Span<double> gradient, bool mayOverflow)
    {
        if (!mayOverflow || objective is not IUserObjective own)
        {
            objective.Gradient(x, draw, gradient);
            return;
        }
        own.ProbeGradient(x, draw, gradient);
        if (double.IsNaN(gradient[0]) && Vectors.Norm(_g) is > 0 and < double.PositiveInfinity)
            objective.Gradient(_x, draw, new double[_x.Length]);
    }

    /// <summary>Preconditions the gradient at x in its place, and returns the secant from the last one. Both vectors are padded.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public Secant Take(ReadOnlySpan<double> x, Span<double> gradient)
    {
        if (whitening is not null)
        {
            gradient.CopyTo(_plain);
            whitening.Precondition(gradient);
        }
        ReadOnlySpan<Vector512<double>> point = Vectors.Of(x);
        Span<Vector512<double>> g = Vectors.Of(whitening is null ? gradient : _plain.AsSpan());
        Span<Vector512<double>> h = Vectors.Of(gradient);
        Span<Vector512<double>> lastPoint = Vectors.Of(_x.AsSpan());
        Span<Vector512<double>> lastG = Vectors.Of(_g.AsSpan());
        Span<Vector512<double>> lastH = whitening is null ? lastG : Vectors.Of(_h.AsSpan());
        Vector512<double> square = default;
        Vector512<double> inner = default;
        for (int k = 0; k < lastPoint.Length; k++)
        {
            Vector512<double> Δg = g[k] - lastG[k];
            square = Vector512.FusedMultiplyAdd(Δg, h[k] - lastH[k], square);
            inner = Vector512.FusedMultiplyAdd(Δg, point[k] - lastPoint[k], inner);
            lastPoint[k] = point[k];
            lastG[k] = g[k];
            lastH[k] = h[k];
        }
        return new(Lanes.Sum(square), Lanes.Sum(inner));
    }
}
