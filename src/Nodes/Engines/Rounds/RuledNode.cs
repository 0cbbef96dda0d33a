using Gossip.Core;
using Gossip.Methods.Rounds;
using Gossip.Objectives;
using Gossip.Topology;

namespace Gossip.Nodes.Engines.Rounds;

/// <summary>Shows the nodes of one worker to the rules of local steps, one after another.</summary>
internal sealed unsafe class RuledNode(RoundEngine engine) : RoundNode, IDisposable
{
    private const int Everybody = -1;

    private readonly List<AlignedBuffer> _spare = [];
    private Laplacian? _heard;
    private int _node, _step;
    private long _draw;

    public override int Number => _node;

    public override long Round => engine.Round;

    public override IObjective Objective => engine.Objectives[_node];

    public override double StepFactor => engine.StepFactor;

    public override ReadOnlySpan<int> Neighbours => _heard is null ? [] : _heard.Columns(_node);

    public override ReadOnlySpan<double> Weights => _heard is null ? [] : _heard.Rates(_node);

    /// <summary>Takes step number <paramref name="s"/> of the round at a node, which has last heard its neighbours with the given weights.</summary>
    public void Take(int node, int s, Laplacian? heard)
    {
        RoundProgram.Step step = engine.Steps.Steps[s];
        (_node, _step, _heard, _draw) = (node, s, heard, engine.State.Gradients[node]);
        engine.State.Gradients[node] += step.Evaluations;
        step.Rule!(this);
    }

    public override ReadOnlySpan<double> Heard(int neighbour, int message = 0) => Neighbours.Contains(neighbour)
        ? new ReadOnlySpan<double>(engine.Incoming(neighbour), engine.Steps.Steps[engine.Steps.Sends[engine.Part - 1]].Messages * engine.Padded).Slice(message * engine.Padded, engine.Padded)
        : throw new ArgumentOutOfRangeException(nameof(neighbour), $"node {_node} has not heard node {neighbour}");

    public override Span<double> Row(int row) => (uint)row < engine.State.RowCount
        ? new(engine.State.Rows(_node) + row * engine.State.Stride, engine.Padded)
        : throw new ArgumentOutOfRangeException(nameof(row), $"the method has {engine.State.RowCount} rows, and no row {row}");

    public override Span<double> Spare(int k = 0)
    {
        while (_spare.Count <= k) _spare.Add(new(engine.Padded));
        Span<double> spare = _spare[k].Slice(0, engine.Padded);
        spare.Clear();
        return spare;
    }

    public override long NextDraw() => _draw < engine.State.Gradients[_node] ? _draw++ : throw new InvalidOperationException("a local step takes more evaluations than it has declared");

    public override Draws Random() => Stream(_node, Round).From((long)_step << 40);

    public override Draws Common(long key) => Stream(Everybody, key).From();

    public void Dispose() => _spare.ForEach(spare => spare.Dispose());

    private CounterStream Stream(int id, long key) => new(new CounterStream(engine.Seed, RandomStreamId.LocalStep, id).Bits(key));
}
