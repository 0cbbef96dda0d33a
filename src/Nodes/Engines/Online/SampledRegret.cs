using Gossip.Core;
using Gossip.Methods.Online;
using Gossip.Objectives.Streams;

namespace Gossip.Nodes.Engines.Online;

/// <summary>
/// Regret from the rounds themselves, which are kept as long as there is room; from then on from a sample in which every round so far is equally likely
/// to be (Vitter's algorithm R, 1985). Each is kept with what the learner paid in it, so that only differences are estimated.
/// </summary>
internal sealed class SampledRegret : LiveRegret
{
    /// <summary>Numbers that are kept, and products that one look at all kept rounds may take.</summary>
    private const long Room = 4_000_000, Work = 400_000_000, WorkOfGradients = 500_000;

    private readonly RowLoss _loss;
    private readonly int _features, _length, _most;
    private readonly bool _isCurved;
    private readonly CounterStream _numbers;

    /// <summary>The kept rounds, one after another: features, targets, weight and what was paid.</summary>
    private double[] _kept = [];
    private Draws _draws;

    public SampledRegret(RowStream stream, Domain domain, ulong seed) : base(domain, stream.Dimension)
    {
        (_loss, _features, _length) = (stream.Loss, stream.Features, stream.Features + stream.Loss.Outputs + 2);
        long d = stream.Dimension, affordable = (_isCurved = d <= BestPoint.MostCurved) ? Work / (d * d) : WorkOfGradients / d;
        _most = (int)Math.Max(50, Math.Min(Room / _length, affordable));
        _numbers = new(seed, RandomStreamId.Sample);
        _draws = _numbers.From();
    }

    /// <summary>Without Hessians a search takes much longer.</summary>
    private protected override double Growth => _isCurved ? base.Growth : 2;

    private int Count => (int)Math.Min(Rounds, _most);

    public override void Save(BinaryWriter to)
    {
        base.Save(to);
        to.Write(_draws.Position);
        to.WriteNumbers(_kept[..(Count * _length)]);
    }

    public override void Load(BinaryReader from)
    {
        base.Load(from);
        _draws = _numbers.From(from.ReadInt64());
        from.ReadNumbers(_kept = new double[Count * _length]);
    }

    private protected override void Keep(RowStream stream, double loss)
    {
        long place = Rounds <= _most ? Rounds - 1 : (long)(_draws.Uniform() * Rounds);
        if (place >= _most) return;
        if (_kept.Length < Count * _length) Array.Resize(ref _kept, (int)Math.Min(2L * Count, _most) * _length);
        Span<double> round = _kept.AsSpan((int)place * _length, _length);
        stream.Row(0).CopyTo(round);
        stream.Target(0).CopyTo(round[_features..]);
        (round[^2], round[^1]) = (stream.Weight, loss);
    }

    private protected override double[] Best(double[] near)
    {
        using Sample sample = new(this);
        return BestPoint.Of(sample, Domain, 1, Count, near)!;
    }

    private protected override (double Regret, double Error) Over(double[] u)
    {
        using Sample sample = new(this);
        double mean = 0, squares = 0;
        while (sample.Next())
        {
            double above = sample.Paid - sample.Value(u), from = above - mean;
            mean += from / sample.Round;
            squares += from * (above - mean);
        }
        double share = (double)Count / Rounds;
        return (mean * Rounds, share < 1 ? Rounds * Math.Sqrt(squares / (Count - 1) / Count * (1 - share)) : 0);
    }

    private sealed class Sample(SampledRegret of) : RowStream(of._loss, of._features)
    {
        public double Paid => Present[^1];

        public override double Weight => Present[^2];

        public override int Batch => 1;

        private ReadOnlySpan<double> Present => of._kept.AsSpan((int)(Round - 1) * of._length, of._length);

        public override ReadOnlySpan<double> Row(int k) => Present[..Features];

        public override ReadOnlySpan<double> Target(int k) => Present[Features..^2];

        public override bool Next() => ++Round <= of.Count;

        public override bool TryReturn(long round)
        {
            Round = round;
            return true;
        }
    }
}
