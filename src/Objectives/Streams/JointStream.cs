using Gossip.Core;
using Gossip.Objectives.Programs;

namespace Gossip.Objectives.Streams;

/// <summary>
/// What the nodes of a network meet together: a round's loss is the mean of their losses of that round. Their expected losses, where
/// these are known, are one and the same but for offsets that sum to zero.
/// </summary>
internal sealed class JointStream : LossStream
{
    private readonly LossStream[] _parts;
    private readonly double[] _one;
    private readonly Whole? _environment;

    /// <summary>A stream of the means of others, which it disposes of in the end.</summary>
    public JointStream(IReadOnlyList<LossStream> parts)
    {
        _parts = [.. parts];
        _one = new double[Padding.Of(Dimension)];
        _environment = parts[0].Environment is null ? null : new(parts);
    }

    /// <summary>The nodes' own streams.</summary>
    public IReadOnlyList<LossStream> Parts => _parts;

    /// <summary>Whether somebody asks what a point costs the whole network. Where expected losses are unknown, that takes a look at all nodes' losses for each of them.</summary>
    public bool IsMeasured { get; init; } = true;

    /// <summary>Whether nodes look at each other's losses to measure what their points cost.</summary>
    public bool IsLookedThrough => IsMeasured && Environment is null;

    /// <inheritdoc/>
    public override int Dimension => _parts[0].Dimension;

    /// <inheritdoc/>
    public override long? Length => Parts.Min(part => part.Length);

    /// <inheritdoc/>
    public override IEnvironment? Environment => _environment;

    /// <inheritdoc/>
    public override bool Next()
    {
        foreach (LossStream part in _parts)
            if (!part.Next()) return false;
        Round++;
        return true;
    }

    /// <inheritdoc/>
    public override bool TryReturn(long round)
    {
        foreach (LossStream part in _parts)
            if (!part.TryReturn(round)) return false;
        Round = round;
        return true;
    }

    /// <inheritdoc/>
    public override JointStream? Reader()
    {
        LossStream?[] readers = [.. Parts.Select(part => part.Reader())];
        return readers.Contains(null) ? null : new([.. readers.OfType<LossStream>()]);
    }

    /// <inheritdoc/>
    public override double Value(ReadOnlySpan<double> x)
    {
        double sum = 0;
        foreach (LossStream part in _parts) sum += part.Value(x);
        return sum / _parts.Length;
    }

    /// <inheritdoc/>
    public override double Gradient(ReadOnlySpan<double> x, Span<double> gradient)
    {
        gradient.Clear();
        double sum = 0;
        foreach (LossStream part in _parts)
        {
            sum += part.Gradient(x, _one);
            for (int k = 0; k < Dimension; k++) gradient[k] += _one[k] / _parts.Length;
        }
        return sum / _parts.Length;
    }

    /// <inheritdoc/>
    public override bool TryAddHessian(ReadOnlySpan<double> x, double factor, Span<double> h)
    {
        foreach (LossStream part in _parts)
            if (!part.TryAddHessian(x, factor / _parts.Length, h)) return false;
        return true;
    }

    /// <inheritdoc/>
    protected override void Dispose(bool disposing)
    {
        if (disposing)
            foreach (LossStream part in _parts) part.Dispose();
        base.Dispose(disposing);
    }

    /// <summary>The noise of n independent draws is 1/n of that of one.</summary>
    private sealed class Whole(IReadOnlyList<LossStream> parts) : IEnvironment
    {
        private readonly IEnvironment _one = parts[0].Environment!;

        public bool IsLinear => _one.IsLinear;

        public ReadOnlySpan<double> Centre => _one.Centre;

        public double Variance => _one.Variance / parts.Count;

        public double Variation => _one.Variation;

        public double Expected(ReadOnlySpan<double> x) => _one.Expected(x);
    }
}
