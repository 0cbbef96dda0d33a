using Gossip.Objectives.Streams;

namespace Gossip.Methods.Online;

/// <summary>A <see cref="SparseLearner"/> for the dense rows of a <see cref="LiveStream"/>. It reads the round's row itself, since it needs the features' sizes.</summary>
internal sealed class LiveRowLearner(SparseLearner learner, LiveStream stream) : IOnlineLearner
{
    private readonly Feature[] _row = new Feature[stream.Features];

    public int Dimension => learner.Dimension;

    public long Rounds { get; private set; }

    public ReadOnlySpan<double> Point => learner.Point;

    public void Learn(ReadOnlySpan<double> gradient)
    {
        ReadOnlySpan<double> values = stream.Row(0);
        for (int k = 0; k < values.Length; k++)
            _row[k] = new(k, values[k]);
        learner.Learn(_row, stream.Target(0), stream.Weight);
        Rounds++;
    }

    /// <summary>The complement of the rounds is negative, which tells this state from that of a <see cref="GrowingLearner"/>.</summary>
    public void Save(BinaryWriter to)
    {
        to.Write(~Rounds);
        learner.Save(to);
    }

    public void Load(BinaryReader from)
    {
        long rounds = from.ReadInt64();
        Rounds = rounds < 0 ? ~rounds : rounds;
        if (rounds < 0)
            learner.Load(from);
        else
            learner.LoadDense(from);
    }

    public void Dispose() { }
}
