using Gossip.Core;
using Gossip.Methods.Online;
using Gossip.Nodes.Engines.State;
using Gossip.Objectives.Programs;

namespace Gossip.Nodes.Engines.Online;

/// <summary>A learner that meets a stream. A round allocates nothing.</summary>
internal sealed class OnlineRun : IDisposable
{
    private readonly double[] _gradient, _before;

    /// <summary>A run before its first round; disposes of learner and stream in the end.</summary>
    public OnlineRun(LossStream stream, IOnlineLearner learner, RegretMeter meter)
    {
        if (stream.Dimension != learner.Dimension) throw new ArgumentException($"a learner in {learner.Dimension} dimensions meets losses in {stream.Dimension}", nameof(learner));
        (Stream, Learner, Meter) = (stream, learner, meter);
        (_gradient, _before) = (new double[Padding.Of(stream.Dimension)], new double[Padding.Of(stream.Dimension)]);
    }

    /// <summary>The losses.</summary>
    public LossStream Stream { get; }

    /// <summary>Who plays.</summary>
    public IOnlineLearner Learner { get; }

    /// <summary>What it came to.</summary>
    public RegretMeter Meter { get; }

    /// <summary>Rounds played.</summary>
    public long Rounds => Meter.Rounds;

    /// <summary>Whether the stream has ended.</summary>
    public bool IsOver { get; private set; }

    /// <summary>Whether all losses were finite.</summary>
    public bool IsFinite { get; private set; } = true;

    /// <summary>
    /// Whether the learner is told the present loss's gradient at its hidden iterate as the hint for the next one: two gradients a
    /// round.
    /// </summary>
    public bool TellsMiddle { get; init; }

    /// <summary>Told of each round before the learner learns: the stream has the round's loss, the learner its point.</summary>
    public Action<double>? Played { get; init; }

    /// <summary>Plays up to a round, or to the end of the stream, or until it has nothing at the moment.</summary>
    public void Advance(long until)
    {
        while (Rounds < until && IsFinite)
        {
            if (!Stream.Next())
            {
                IsOver = !Stream.IsWaiting;
                return;
            }
            if (Learner is TableLearner ofRows)
            {
                Play(ofRows);
                continue;
            }
            if (!Stream.Hint.IsEmpty && Learner is Learner told) told.Hint(Stream.Hint);
            double loss = Stream.Observe(Learner.Point, _gradient);
            Played?.Invoke(loss);
            Meter.Observe(Stream, Learner.Point, loss, _gradient, _before);
            IsFinite = double.IsFinite(loss);
            Learner.Learn(_gradient);
            _gradient.CopyTo(_before, 0);
            if (TellsMiddle && Learner is Learner learner)
            {
                Stream.Gradient(learner.Anchored, _gradient);
                learner.Hint(_gradient);
            }
        }
    }

    /// <summary>A round of a learner that finds its own gradients, so that its point is not needed.</summary>
    private void Play(TableLearner learner)
    {
        double loss = learner.Loss();
        Played?.Invoke(loss);
        Meter.Pay(Stream, loss);
        IsFinite = double.IsFinite(loss);
        learner.Learn([]);
    }

    /// <summary>SHA-256 of the point and the round.</summary>
    public string Digest()
    {
        using StateDigest digest = new();
        digest.Add(Learner.Point);
        digest.Add(Rounds);
        return digest.ToString();
    }

    /// <summary>Writes all that going on needs.</summary>
    public void Save(BinaryWriter to)
    {
        to.WriteNumbers(_before);
        Meter.Save(to);
        Learner.Save(to);
    }

    /// <summary>Reads it, and moves the stream to where it was, where it can be moved.</summary>
    public void Load(BinaryReader from)
    {
        from.ReadNumbers(_before);
        Meter.Load(from);
        Learner.Load(from);
        Stream.TryReturn(Rounds);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        Learner.Dispose();
        Stream.Dispose();
    }
}
