using Gossip.Core;

namespace Gossip.Runs.Families.Online;

/// <summary>The mean of the points that a learner has played. For independent rows, its excess risk is at most the regret for each round.</summary>
/// <param name="first">The rounds before the first that counts.</param>
/// <param name="dimension">d.</param>
internal sealed class MeanOfPoints(long first, int dimension)
{
    private readonly double[] _sum = new double[dimension];
    private long _count;

    /// <summary>The mean; null before the first round that counts.</summary>
    public double[]? Value => _count == 0 ? null : Array.ConvertAll(_sum, sum => sum / _count);

    /// <summary>The mean that <c>record.average-from</c> asks for; null where it is not given.</summary>
    /// <exception cref="InputException">It is a share of rounds whose number nobody knows.</exception>
    public static MeanOfPoints? Of(OnlineSetup setup) =>
        setup.Experiment.Record.AveragePointsFrom switch
        {
            null => null,
            > 0 when setup.Rounds is null => throw setup.Experiment.Refusal(
                "record.average-from",
                "0, or stop.rounds as well: a live stream has no known end"
            ),
            { } share => new((long)(share * (setup.Rounds ?? 0)), setup.Dimension),
        };

    /// <summary>Takes the point that is played after so many rounds.</summary>
    public void Add(long rounds, ReadOnlySpan<double> point)
    {
        if (rounds < first)
            return;
        _count++;
        for (int k = 0; k < _sum.Length; k++)
            _sum[k] += point[k];
    }

    public void Save(BinaryWriter to)
    {
        to.Write(_count);
        to.WriteNumbers(_sum);
    }

    public void Load(BinaryReader from)
    {
        _count = from.ReadInt64();
        from.ReadNumbers(_sum);
    }
}
