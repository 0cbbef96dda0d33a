using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Streams;

namespace Gossip.Methods.Online;

/// <summary>
/// A <see cref="SparseLearner"/> for the dense rows of a <see cref="LiveStream"/>. It reads the round's row itself, since it needs the
/// features' moments. Regret is that of a linear model, so its point cuts no value.
/// </summary>
internal sealed class LiveRowLearner : IOnlineLearner
{
    /// <summary>
    /// Begins a state. That of a <see cref="GrowingLearner"/> begins with its rounds, and an unmarked sparse one with their complement.
    /// </summary>
    private const long Mark = long.MinValue;

    private readonly LiveStream _stream;
    private readonly SparseLearner _learner;
    private readonly Feature[] _row;
    private readonly double[] _point;

    public LiveRowLearner(LiveStream stream, Labels labels, bool hasBias, LearnerOptions options, ReadOnlySpan<double> start)
    {
        (_stream, _row, _point) = (stream, new Feature[stream.Features - (hasBias ? 1 : 0)], new double[Padding.Of(stream.Dimension)]);
        _learner = new(stream.Loss, labels, Blank(hasBias).AddVector(start).Model, hasBias, options);
        _learner.Model.WriteVector(_point, hasBias);
    }

    public int Dimension => _stream.Dimension;

    public long Rounds { get; private set; }

    public ReadOnlySpan<double> Point => _point;

    public void Learn(ReadOnlySpan<double> gradient)
    {
        ReadOnlySpan<double> values = _stream.Row(0);
        for (int k = 0; k < _row.Length; k++)
            _row[k] = new(k, values[k]);
        long outliers = _learner.Outliers;
        _learner.Learn(_row, _stream.Target(0), _stream.Weight);
        _learner.Model.WriteVector(_point, _learner.HasBias);
        if (outliers == 0 && _learner.Outliers > 0)
            _stream.Notice(SparseLearner.OutlierNote);
        Rounds++;
    }

    public void Save(BinaryWriter to)
    {
        to.Write(Mark);
        to.Write(Rounds);
        _learner.Model.Write(to, _learner.Model.Keys);
    }

    public void Load(BinaryReader from)
    {
        long first = from.ReadInt64();
        Rounds = first == Mark ? from.ReadInt64() : Math.Max(first, ~first);
        StartWeights earlier = Blank(_learner.HasBias);
        if (first >= 0)
            earlier.ReadDense(from, Rounds);
        else if (first != Mark)
            earlier.ReadSparse(from, node: 0);
        _learner.Model.Replace(first == Mark ? _learner.Model.Read(from) : earlier.Model.States);
        _learner.Model.WriteVector(_point, _learner.HasBias);
    }

    public void Dispose() { }

    private StartWeights Blank(bool hasBias) => new(new(_row.Length, _stream.Loss.DimensionFor(1)), hasBias, hasTexts: false);
}
