namespace Gossip.Methods.Trust;

/// <summary>Mean and deviation of the honest differences that a liar sees, by Welford's sums.</summary>
/// <param name="dimension">d.</param>
public sealed class HonestDifferences(int dimension)
{
    private readonly double[] _mean = new double[dimension], _squares = new double[dimension];
    private int _count;

    /// <summary>Forgets all. In gossip, <paramref name="withReceiver"/> begins with the receiver's difference from itself.</summary>
    public HonestDifferences Begin(bool withReceiver)
    {
        Array.Clear(_mean);
        Array.Clear(_squares);
        _count = withReceiver ? 1 : 0;
        return this;
    }

    /// <summary>Sees one more, of at least d numbers.</summary>
    public HonestDifferences Add(ReadOnlySpan<double> difference)
    {
        _count++;
        for (int k = 0; k < dimension; k++)
        {
            double off = difference[k] - _mean[k];
            _squares[k] += off * (difference[k] - (_mean[k] += off / _count));
        }
        return this;
    }

    internal double Mean(int k) => _mean[k];

    internal double Deviation(int k) => Math.Sqrt(_squares[k] / Math.Max(1, _count - 1));
}
