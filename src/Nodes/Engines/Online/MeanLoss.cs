using Gossip.Core;
using Gossip.Objectives.Programs;

namespace Gossip.Nodes.Engines.Online;

/// <summary>The mean of the losses of some rounds, each of which is looked at again for every point.</summary>
/// <param name="stream">A stream whose rounds can be returned to.</param>
/// <param name="first">The first of the rounds.</param>
/// <param name="last">The last.</param>
/// <param name="looked">Told before each look at a round; may end it all by an exception.</param>
internal sealed class MeanLoss(LossStream stream, long first, long last, Action? looked = null)
{
    private readonly double[] _one = new double[Padding.Of(stream.Dimension)];

    /// <summary>d.</summary>
    public int Dimension => stream.Dimension;

    private double Share => 1.0 / (last - first + 1);

    /// <summary>The mean at x.</summary>
    public double Value(ReadOnlySpan<double> x)
    {
        double sum = 0;
        for (long t = first; t <= last; t++)
        {
            looked?.Invoke();
            stream.TryReturn(t);
            sum += stream.Value(x);
        }
        return sum * Share;
    }

    /// <summary>The mean at x; writes its gradient.</summary>
    public double Gradient(ReadOnlySpan<double> x, Span<double> gradient) => TryDerive(x, gradient, [], out double value) ? value : double.NaN;

    /// <summary>The same with its Hessian, d × d; false where nobody knows that.</summary>
    public bool TryDerive(ReadOnlySpan<double> x, Span<double> gradient, Span<double> hessian, out double value)
    {
        value = 0;
        gradient.Clear();
        hessian.Clear();
        for (long t = first; t <= last; t++)
        {
            looked?.Invoke();
            stream.TryReturn(t);
            value += stream.Gradient(x, _one) * Share;
            for (int k = 0; k < Dimension; k++) gradient[k] += _one[k] * Share;
            if (!hessian.IsEmpty && !stream.TryAddHessian(x, Share, hessian)) return false;
        }
        return true;
    }
}
