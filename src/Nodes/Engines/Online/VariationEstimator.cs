using Gossip.Core;
using Gossip.Methods;
using Gossip.Objectives.Streams;

namespace Gossip.Nodes.Engines.Online;

/// <summary>
/// Estimates σ² and Σ² of a real stream from windows of rounds, at the point that is played when a window ends. A window's
/// gradients vary by s² around their mean: σ² of its rounds. The mean moves by Δ from window to window: what |Δ|² has above the
/// 2s²/w that noise alone would give counts once for Σ², as if it had jumped.
/// </summary>
/// <remarks>Drift that is even over a window's w rounds has a Σ² w times smaller; between the two nobody can tell.</remarks>
internal sealed class VariationEstimator
{
    /// <summary>w.</summary>
    public const int Window = 50;

    private readonly RowStream _stream;
    private readonly double[][] _features;
    private readonly double[][] _targets;
    private readonly double[] _one, _mean, _before, _sums = new double[5];
    private int _filled;
    private bool _hasBefore;

    /// <summary>An estimator for a stream of rows.</summary>
    public VariationEstimator(RowStream stream)
    {
        _stream = stream;
        _features = [new double[Window * stream.Features], new double[Window * stream.Features]];
        _targets = [new double[Window * stream.Loss.Outputs], new double[Window * stream.Loss.Outputs]];
        int length = Padding.Of(stream.Dimension);
        (_one, _mean, _before) = (new double[length], new double[length], new double[length]);
    }

    /// <summary>σ²_{1:T}; NaN before the first window is full.</summary>
    public double Variance => _sums[4] > 0 ? _sums[0] : double.NaN;

    /// <summary>Σ²_{1:T}; NaN before.</summary>
    public double Variation => _sums[4] > 0 ? _sums[1] : double.NaN;

    /// <summary>The largest variance of a round.</summary>
    public double LargestVariance => _sums[2];

    /// <summary>The largest jump.</summary>
    public double LargestVariation => _sums[3];

    /// <summary>Takes the stream's present round, at x.</summary>
    public void Observe(ReadOnlySpan<double> x)
    {
        int at = _filled++;
        _stream.Row(0).CopyTo(_features[0].AsSpan(at * _stream.Features));
        _stream.Target(0).CopyTo(_targets[0].AsSpan(at * _stream.Loss.Outputs));
        if (_filled < Window) return;
        _filled = 0;
        double now = Spread(0, x, _mean), then = _hasBefore ? Spread(1, x, _before) : 0, variance = now / _stream.Batch;
        _sums[0] += Window * variance;
        _sums[2] = Math.Max(_sums[2], variance);
        _sums[4]++;
        if (_hasBefore)
        {
            double jump = Math.Max(0, Vectors.SquaredDistance(_mean, _before) - (now + then) / Window);
            _sums[1] += jump;
            _sums[3] = Math.Max(_sums[3], jump);
        }
        _hasBefore = true;
        (_features[0], _features[1]) = (_features[1], _features[0]);
        (_targets[0], _targets[1]) = (_targets[1], _targets[0]);
    }

    /// <summary>Writes all of it.</summary>
    public void Save(BinaryWriter to)
    {
        to.Write(_filled);
        to.Write(_hasBefore);
        to.WriteNumbers(Everything);
    }

    /// <summary>Reads it.</summary>
    public void Load(BinaryReader from)
    {
        (_filled, _hasBefore) = (from.ReadInt32(), from.ReadBoolean());
        from.ReadNumbers(Everything);
    }

    private double[][] Everything => [.. _features, .. _targets, _sums];

    /// <summary>The variance of one row's gradient at x within a window, and their mean.</summary>
    private double Spread(int window, ReadOnlySpan<double> x, Span<double> mean)
    {
        mean.Clear();
        double squares = 0;
        for (int k = 0; k < Window; k++)
        {
            Array.Clear(_one);
            _stream.Loss.AddGradient(x, Row(_features, k, _stream.Features), Row(_targets, k, _stream.Loss.Outputs), 1, _one);
            squares += Vectors.Dot(_one, _one);
            Vectors.Add(1.0 / Window, _one, mean);
        }
        return Math.Max(0, (squares - Window * Vectors.Dot(mean, mean)) / (Window - 1));

        ReadOnlySpan<double> Row(double[][] numbers, int k, int length) => numbers[window].AsSpan(k * length, length);
    }
}
