using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Sums;

namespace Gossip.Hosting.Members;

/// <summary>
/// Measures one fixed point by sums that wait for each member. A further sum would wait as long again, so each such measurement has all
/// that a result needs.
/// </summary>
/// <param name="meter">Computes the parts.</param>
/// <param name="clock">The member's clock.</param>
internal sealed class WaitingMeter(MemberMeter meter, TimeProvider clock) : ICarried<WaitingMeter.State>
{
    private State _state = new();

    /// <summary>This member's parts at the point. Their computation goes on when the members change.</summary>
    private (Task<RowSum<double[]>>? Step, Task<RowSum<MemberMeasurement>>? Score) _own;

    /// <summary>What is known of the point that is being measured; null while there is none.</summary>
    public FixedPoint? Point => _state.Point;

    /// <summary>The time on the nodes' clocks at which the last point was fixed.</summary>
    public double FixedAt => _state.FixedAt;

    /// <summary>What <see cref="MemberMeter.Origin"/> gave when all were last there.</summary>
    public double[]? Origin
    {
        get => _state.Origin;
        set => _state = _state with { Origin = value };
    }

    /// <summary>Begins to measure the mean of the present members' models.</summary>
    public async Task Fix(SumRound round, CommonModel mean, FixedPoint point, double time)
    {
        double[] means = await meter.MeansOfTargets(round, isLast: true);
        point.Counts[MemberMeter.Consensus] = await MemberMeter.ConsensusOf(round, mean);
        Load(
            new(point, time, Origin)
            {
                X = new Tally { Vector = mean.X }.ToBytes(),
                Means = means,
                NeedsStep = meter.NeedsStep,
            }
        );
    }

    /// <summary>
    /// Adds the parts of the present members. Returns the measurement once it has all, and null until then. The point stays until it is
    /// dropped, so a goal outlives a round that is over before the result is agreed.
    /// </summary>
    public async Task<(FixedPoint, CommonModel, MemberMeasurement)?> Add(SumRound round, Quorum quorum)
    {
        FixedPoint point = Point!;
        meter.Excluded = point.Unmeasured;
        if (_state.NeedsStep)
        {
            if (await Add(round, quorum, _own.Step ??= meter.ProximalStep(Common().X)) is not { } stepped)
                return null;
            Load(_state with { X = new Tally { Vector = stepped }.ToBytes(), NeedsStep = false, Sum = new() });
        }
        if (await Add(round, quorum, _own.Score ??= meter.Score(Common(), _state.Means, Origin, isLast: true)) is not { } measured)
            return null;
        return (point, Common(), measured);
    }

    /// <summary>Gives the point up.</summary>
    public void Drop() => Load(new(null, FixedAt, Origin));

    public State Save() => _state;

    public void Load(State state)
    {
        bool isSamePoint = (state.FixedAt, state.NeedsStep) == (FixedAt, _state.NeedsStep) && state.X.SequenceEqual(_state.X);
        (_state, _own) = (state, isSamePoint ? _own : default);
    }

    public void Discard() => Load(new(null, FixedAt));

    /// <summary>The nodes' own models belong to one moment, so the sum has nothing of them.</summary>
    private CommonModel Common() => new(Tally.Parse(_state.X).Vector, [("models", 0), ("spread", 0)], []);

    private async Task<T?> Add<T>(SumRound round, Quorum quorum, Task<RowSum<T>> own)
        where T : class
    {
        if (await _state.Sum.Add(round, quorum.GiversIn(round, clock), async () => (await own).Own.ToBytes(), Tally.Add) is not { } total)
            return null;
        RowSum<T> sum = await own.WaitAsync(round.Over);
        byte[]? finished = round.Self == MemberTree.Root ? sum.Finish(Tally.Parse(total)).ToBytes() : null;
        return sum.Read(Tally.Parse(await round.Broadcast(finished)));
    }

    /// <summary>All that outlives a change of the members.</summary>
    internal sealed record State(FixedPoint? Point = null, double FixedAt = 0, double[]? Origin = null)
    {
        /// <summary>The model, as the bytes of a <see cref="Tally"/>.</summary>
        public byte[] X { get; init; } = [];

        /// <summary>The means of the targets at the members that have fixed the point.</summary>
        public double[] Means { get; init; } = [];

        /// <summary>Whether the open sum is that of <see cref="MemberMeter.ProximalStep"/>.</summary>
        public bool NeedsStep { get; init; }

        public OpenSum Sum { get; init; } = new();
    }
}

/// <summary>Where a run stood when a point was fixed.</summary>
/// <param name="Counts">Its time, its counts and the consensus distance of the present nodes, by the names of columns.</param>
/// <param name="Unmeasured">The nodes that were given up or excluded.</param>
internal sealed record FixedPoint(Dictionary<string, double> Counts, int[] Unmeasured)
{
    /// <summary>Why the clocks had stopped for good; null if they had not.</summary>
    public StopReason? Halt { get; init; }

    /// <summary>The nodes whose rows the point lacks as a result.</summary>
    public int[] Lacking { get; init; } = [];
}
