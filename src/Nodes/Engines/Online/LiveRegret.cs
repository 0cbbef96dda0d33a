using Gossip.Core;
using Gossip.Methods.Online;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Streams;

namespace Gossip.Nodes.Engines.Online;

/// <summary>
/// Regret against the best fixed point so far, on a stream whose rounds do not come twice. While it runs, the point is looked for again when there are
/// so many times more rounds, whenever somebody asks.
/// </summary>
internal abstract class LiveRegret
{
    private readonly double[] _best, _now = new double[1];
    private long _next = 1;

    private protected LiveRegret(Domain domain, int dimension) => (Domain, _best) = (domain, new double[Padding.Of(dimension)]);

    /// <summary>What suits a stream: sums for squares, the rounds themselves for other losses.</summary>
    /// <param name="stream">The stream.</param>
    /// <param name="domain">Where the best point is looked for.</param>
    /// <param name="seed">The root seed, by which rounds are sampled if they are too many to be kept.</param>
    public static LiveRegret Of(RowStream stream, Domain domain, ulong seed) =>
        stream.Loss is SquareRowLoss { Outputs: 1 } && stream.Features <= BestPoint.MostCurved
            ? new SquaresRegret(domain, stream.Features)
            : new SampledRegret(stream, domain, seed);

    /// <summary>Rounds so far.</summary>
    public long Rounds { get; private set; }

    /// <summary>Σ f_t(x_t) − f_t(u) for a point u that was the best one when it was last looked for.</summary>
    public double Now => _now[0];

    /// <summary>X.</summary>
    private protected Domain Domain { get; }

    /// <summary>The point is looked for again when there are so many times more rounds.</summary>
    private protected virtual double Growth => 1.2;

    /// <summary>Takes the present round and what the learner paid in it.</summary>
    public void Observe(RowStream stream, double loss)
    {
        Rounds++;
        Keep(stream, loss);
        if (Rounds < _next)
        {
            _now[0] += loss - stream.Value(_best);
            return;
        }
        Best(_best).CopyTo(_best, 0);
        _now[0] = Over(_best).Regret;
        _next = (long)Math.Ceiling(Growth * Rounds);
    }

    /// <summary>Σ f_t(x_t) − f_t(u) for the best u of all rounds so far, with its standard error: 0 where it is exact.</summary>
    public (double Regret, double Error) Measure() => Rounds == 0 ? (0, 0) : Over(Best(_best));

    /// <summary>Writes all of it.</summary>
    public virtual void Save(BinaryWriter to)
    {
        to.Write(Rounds);
        to.Write(_next);
        to.WriteNumbers(_best, _now);
    }

    /// <summary>Reads it.</summary>
    public virtual void Load(BinaryReader from)
    {
        (Rounds, _next) = (from.ReadInt64(), from.ReadInt64());
        from.ReadNumbers(_best, _now);
    }

    /// <summary>Keeps what is needed of a round.</summary>
    private protected abstract void Keep(RowStream stream, double loss);

    /// <summary>The best point, which may be near another.</summary>
    private protected abstract double[] Best(double[] near);

    /// <summary>What the learner paid above a point, with its standard error.</summary>
    private protected abstract (double Regret, double Error) Over(double[] u);
}
