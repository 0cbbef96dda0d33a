using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Rounds;
using Gossip.Objectives;
using Gossip.Topology;

namespace Gossip.Nodes.Engines.Rounds;

/// <summary>
/// Where a run in rounds stands, and what workers share: compiled rounds, rows, weights, and two sets of messages that are
/// written and read in turns. A part of a round is run by all workers, each for its own nodes; then the next may begin.
/// </summary>
internal sealed unsafe class RoundEngine : IDisposable
{
    private readonly RoundRunDefinition _definition;
    private readonly RoundProgram _program;
    private readonly Laplacian[] _laplacians;
    private readonly (int Pairs, long Messages)[] _traffic;
    private readonly AlignedBuffer _messages, _mean;
    private long _until;
    private int _parity;

    public RoundEngine(RoundRunDefinition definition, RoundState state)
    {
        if (state.Nodes != definition.Nodes || definition.Weights.Nodes != definition.Nodes)
            throw new ArgumentException($"{definition.Nodes} objectives, {state.Nodes} states and a graph on {definition.Weights.Nodes} nodes do not match");
        (_definition, State) = (definition, state);
        Padded = Padding.Of(state.Dimension);
        _program = new(definition.Method, Padded, state.Stride);
        _laplacians = definition.Laplacians();
        _traffic = [.. _laplacians.Select(weights => weights.Traffic())];
        _messages = new AlignedBuffer(2L * definition.Nodes * MessageSize);
        _mean = new AlignedBuffer(MessageSize);
    }

    public RoundState State { get; }

    public IReadOnlyList<IObjective> Objectives => _definition.Objectives;

    public ulong Seed => _definition.Seed;

    public Methods.Trust.Distrust? Distrust => _definition.Method.Distrust;

    /// <summary>Doubles of a vector.</summary>
    public int Padded { get; }

    /// <summary>Doubles of a node's messages.</summary>
    public int MessageSize => _program.Messages * Padded;

    /// <summary>Rounds that are done, and so the number of the one under way.</summary>
    public long Round { get; set; }

    /// <summary>The part of it that is run next.</summary>
    public int Part { get; private set; }

    public RoundProgram.Round Steps => _program.At(Round);

    /// <summary>The factor on the gradients of this round.</summary>
    public double StepFactor => _definition.Method.Schedule?.At(Round) ?? 1;

    public double ProximalStep => _definition.Method.ProximalStep ?? throw new InputException($"{_definition.Method.Name} has no {nameof(RoundMethod.ProximalStep)}, which a regulariser or a domain requires");

    /// <summary>How much of each step a node takes.</summary>
    public double ShareOf(int node) => _definition.Method.Smoothness is { } least ? Math.Min(1, least / Objectives[node].L) : 1;

    /// <summary>Communications so far.</summary>
    public long Communications { get; set; }

    /// <summary>Vectors sent so far, those of both directions.</summary>
    public long VectorsSent { get; set; }

    /// <summary>Gradients so far, over all nodes.</summary>
    public long Gradients { get; set; }

    /// <summary>The weights of the messages that this part begins with.</summary>
    public Laplacian Weights => _laplacians[GraphOf(Part - 1)];

    /// <summary>Where a node's messages of this part go.</summary>
    public double* Outgoing(int node) => _messages.Pointer + ((long)_parity * State.Nodes + node) * MessageSize;

    /// <summary>What a node's messages of this part become before they leave.</summary>
    public void Finish(int node, int messages)
    {
        if (_definition.Outbox is not { } outbox) return;
        for (int m = 0; m < messages; m++)
            outbox.Apply(new(Outgoing(node) + m * Padded, State.Dimension), node, (Round * Steps.Parts + Part) * _program.Messages + m);
    }

    /// <summary>A node's messages that this part begins with.</summary>
    public double* Incoming(int node) => _messages.Pointer + ((long)(1 - _parity) * State.Nodes + node) * MessageSize;

    /// <summary>(1/n) Σⱼ mⱼ of the messages that this part begins with, where it begins with an average.</summary>
    public double* Mean => _mean.Pointer;

    /// <summary>Says how many rounds there are to be in all; whether there is anything to do.</summary>
    public bool Begin(long until) => Round < (_until = until);

    /// <summary>Moves on when all workers have run a part; false where that was the last of all.</summary>
    public bool Next()
    {
        RoundProgram.Round round = Steps;
        bool averages = false;
        if (Part < round.Sends.Length)
        {
            RoundProgram.Step sent = round.Steps[round.Sends[Part]];
            averages = sent.Kind == StepKind.Average;
            (int pairs, long messages) = averages ? (State.Nodes - 1, 2L * (State.Nodes - 1)) : _traffic[GraphOf(Part)];
            Communications += pairs;
            VectorsSent += messages * sent.Messages;
        }
        _parity = 1 - _parity;
        if (averages) Average(round.Steps[round.Sends[Part]].Messages * Padded);
        if (++Part < round.Parts) return true;
        Gradients += (long)State.Nodes * round.Evaluations;
        (Part, Round) = (0, Round + 1);
        return Round < _until;
    }

    public void Dispose()
    {
        _program.Dispose();
        _messages.Dispose();
        _mean.Dispose();
    }

    /// <summary>In the order of the nodes: the same bits for any workers.</summary>
    private void Average(int length)
    {
        Span<double> mean = new(Mean, length);
        mean.Clear();
        for (int j = 0; j < State.Nodes; j++) Vectors.Add(1, new(Incoming(j), length), mean);
        Vectors.Scale(1.0 / State.Nodes, mean);
    }

    private int GraphOf(int send) => _definition.GraphOf(Round, send, Steps.Sends.Length);
}
