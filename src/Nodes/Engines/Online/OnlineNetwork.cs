using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Messages;
using Gossip.Methods.Online;
using Gossip.Objectives.Streams;
using Gossip.Topology;

namespace Gossip.Nodes.Engines.Online;

/// <summary>Learners that play and average in step: every round, with all neighbours. A round allocates nothing.</summary>
internal sealed class OnlineNetwork : LearnerNetwork
{
    private readonly OnlineNode[] _nodes;
    private readonly MixingWeights[] _weights;
    private readonly (int Pairs, long Messages)[] _traffic;
    private readonly AlignedBuffer _memory;
    private readonly double[] _mean;
    private readonly int _length;
    private double _spread;

    /// <summary>Learners before their first round.</summary>
    /// <param name="graph">Who averages with whom.</param>
    /// <param name="streams">One a node; disposed of in the end.</param>
    /// <param name="method">Mirror descent, or a leader anchored at its start.</param>
    /// <param name="mixing">How they average.</param>
    /// <param name="comparators">With whom they are compared.</param>
    /// <param name="start">x₁ of all, padded; empty for the domain's centre.</param>
    /// <param name="outbox">What shared vectors go through before they leave; null where they travel as they are.</param>
    public OnlineNetwork(Graph graph, JointStream streams, LearnerMethod method, NetworkMixing mixing, Comparators comparators, ReadOnlySpan<double> start = default, Outbox? outbox = null)
        : this(graph, streams, (OnlineMethod)method, mixing, comparators, start, outbox)
    {
    }

    /// <summary>The same for any method whose learners share one vector.</summary>
    internal OnlineNetwork(
        Graph graph, JointStream streams, OnlineMethod method, NetworkMixing mixing, Comparators comparators, ReadOnlySpan<double> start,
        Outbox? outbox) : base(streams, method, mixing, comparators, outbox)
    {
        if (streams.Parts.Count != graph.Nodes) throw new ArgumentException($"{streams.Parts.Count} streams for {graph.Nodes} nodes", nameof(streams));
        (_weights, _traffic, _length) = ([new(graph)], [(graph.Edges.Length, 2L * graph.Edges.Length)], Padding.Of(streams.Dimension));
        _nodes = new OnlineNode[graph.Nodes];
        for (int i = 0; i < Nodes; i++) _nodes[i] = new(streams.Parts[i], streams.IsLookedThrough ? streams : null, method, start);
        _memory = new(2L * Nodes * _length);
        _mean = new double[_length];
    }

    /// <summary>Whether all steps are by one V, the mean over nodes, as if a number were summed over the whole graph every round.</summary>
    public bool SharesDeviation { get; init; }

    /// <summary>Given weights that take turns, instead of the graph's own; null for none.</summary>
    public MixingRounds? Given
    {
        get;
        init
        {
            if ((field = value) is { } given) (_weights, _traffic) = ([.. given.Laplacians.Select(round => new MixingWeights(round))], [.. given.Laplacians.Select(round => round.Traffic())]);
        }
    }

    /// <inheritdoc/>
    public override string Name => "sequential";

    /// <inheritdoc/>
    public override double Time => Rounds;

    /// <summary>Rounds played, by every node.</summary>
    public long Rounds { get; private set; }

    /// <inheritdoc/>
    public override long Exchanges => SoFar(round => round.Pairs);

    /// <summary>(1/T) Σ_t (1/n) Σ_i |x_t,i − x̄_t|².</summary>
    public double Consensus => Rounds > 0 ? _spread / Rounds : 0;

    private protected override IReadOnlyList<OnlineNode> Learners => _nodes;

    private protected override long Messages => SoFar(round => round.Messages);

    /// <inheritdoc/>
    public override void Advance(double until)
    {
        while (Rounds < until && Streams.Next())
        {
            Play();
            Rounds++;
        }
    }

    /// <inheritdoc/>
    public override void Save(BinaryWriter to)
    {
        to.Write(Rounds);
        to.Write(_spread);
        to.Write(MemoryMarshal.AsBytes(_memory.Slice(0, Nodes * _length)));
        foreach (OnlineNode node in _nodes) node.Save(to);
    }

    /// <inheritdoc/>
    public override void Load(BinaryReader from)
    {
        (Rounds, _spread) = (from.ReadInt64(), from.ReadDouble());
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(_memory.Slice(0, Nodes * _length)));
        foreach (OnlineNode node in _nodes) node.Load(from);
        Streams.TryReturn(Rounds);
    }

    /// <inheritdoc/>
    protected override void Dispose(bool disposing)
    {
        if (disposing) _memory.Dispose();
        base.Dispose(disposing);
    }

    private long SoFar(Func<(int Pairs, long Messages), long> count) => Rounds / _traffic.Length * _traffic.Sum(count) + _traffic.Take((int)(Rounds % _traffic.Length)).Sum(count);

    /// <summary>y of a node.</summary>
    private Span<double> Along(int i) => _memory.Slice((long)i * _length, _length);

    private Span<double> Mixed(int i) => _memory.Slice((long)(Nodes + i) * _length, _length);

    private void Play()
    {
        Spread();
        foreach (OnlineNode node in _nodes) node.Meet();
        if (Mixing == NetworkMixing.Tracked) Track();
        if (Mixing == NetworkMixing.CombineThenAdapt) Mix();
        for (int i = 0; i < Nodes; i++) _nodes[i].Learner.Absorb(Mixing == NetworkMixing.Tracked ? Along(i) : _nodes[i].Gradient);
        if (Mixing != NetworkMixing.CombineThenAdapt) Mix();
        if (SharesDeviation) Level();
        foreach (OnlineNode node in _nodes) node.Learner.Prepare();
    }

    /// <summary>One V for all, the mean of what each has.</summary>
    private void Level()
    {
        double mean = 0;
        foreach (OnlineNode node in _nodes) mean += ((Learner)node.Learner).Deviation / Nodes;
        foreach (OnlineNode node in _nodes) ((Learner)node.Learner).Deviation = mean;
    }

    private void Spread()
    {
        Array.Clear(_mean);
        foreach (OnlineNode node in _nodes) Vectors.Add(1.0 / Nodes, node.Learner.Point, _mean);
        foreach (OnlineNode node in _nodes) _spread += Vectors.SquaredDistance(node.Learner.Point, _mean) / Nodes;
    }

    private void Track()
    {
        for (int i = 0; i < Nodes; i++) Outbox?.Apply(Along(i)[..Streams.Dimension], i, 2 * Rounds + 1);
        for (int i = 0; i < Nodes; i++)
        {
            Average(i, isTracked: true);
            _nodes[i].Track(Mixed(i));
        }
        for (int i = 0; i < Nodes; i++) Mixed(i).CopyTo(Along(i));
    }

    private void Mix()
    {
        for (int i = 0; i < Nodes; i++) Outbox?.Apply(_nodes[i].Learner.Anchored[..Streams.Dimension], i, 2 * Rounds);
        for (int i = 0; i < Nodes; i++) Average(i, isTracked: false);
        for (int i = 0; i < Nodes; i++) Mixed(i).CopyTo(_nodes[i].Learner.Anchored);
    }

    private void Average(int i, bool isTracked)
    {
        Span<double> to = Mixed(i);
        to.Clear();
        MixingWeights now = _weights[Rounds % _weights.Length];
        ReadOnlySpan<int> nodes = now.Of(i);
        ReadOnlySpan<double> weights = now.For(i);
        for (int k = 0; k < nodes.Length; k++) Vectors.Add(weights[k], isTracked ? Along(nodes[k]) : _nodes[nodes[k]].Learner.Anchored, to);
    }
}
