using System.Buffers;
using Gossip.Core;

namespace Gossip.Methods.Proximal;

/// <summary>A term of a model in which each output ends with an intercept, which stays free.</summary>
/// <param name="term">The term of the coefficients alone.</param>
/// <param name="coefficients">Their shape.</param>
internal sealed class WithoutIntercepts(IProximal term, Coefficients coefficients) : IProximal
{
    private readonly int _width = coefficients.Features.Count, _outputs = coefficients.Outputs, _padded = Padding.Of(coefficients.Count);

    /// <inheritdoc/>
    public void Prox(Span<double> x, double t)
    {
        double[] room = ArrayPool<double>.Shared.Rent(_padded);
        term.Prox(Gathered(x, room), t);
        for (int o = 0; o < _outputs; o++) room.AsSpan(o * _width, _width).CopyTo(x[(o * (_width + 1))..]);
        ArrayPool<double>.Shared.Return(room);
    }

    /// <inheritdoc/>
    public double Value(ReadOnlySpan<double> x) => term.Value(Gathered(x, new double[_padded]));

    private Span<double> Gathered(ReadOnlySpan<double> x, Span<double> room)
    {
        room[(_outputs * _width).._padded].Clear();
        for (int o = 0; o < _outputs; o++) x.Slice(o * (_width + 1), _width).CopyTo(room[(o * _width)..]);
        return room[.._padded];
    }
}
