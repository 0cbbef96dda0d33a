using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Optimizers;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Privacy;

namespace Gossip.Nodes.Engines.Federated;

/// <summary>Executes clients' local rounds, one after another, on memory of its own; one for each thread.</summary>
internal sealed class LocalRound : IDisposable
{
    private readonly Federation _federation;
    private readonly LocalUpdate _local;
    private readonly AlignedBuffer _memory;
    private readonly int _length;
    private readonly byte[] _code;
    private AlignedBuffer? _trained;
    private double[]? _shift;

    public LocalRound(Federation federation)
    {
        (_federation, _local) = (federation, federation.Method.Local);
        _length = Padding.Of(federation.Dimension);
        _memory = new AlignedBuffer((5L + _local.Optimizer.Rows) * _length);
        _code = new byte[federation.Compression?.Coder.Bytes(federation.Dimension) ?? 0];
    }

    /// <summary>The local rounds of one client, or of several whose program trains them at once.</summary>
    public void Run(ReadOnlySpan<(int Client, long Round)> group, FederationState state)
    {
        foreach ((int client, long round) in group) Carry(client, 2 * round, state);
        if (group.Length > 1) TrainAll(group.ToArray(), state);
        for (int k = 0; k < group.Length; k++)
        {
            (int client, long round) = group[k];
            Run(client, round, state.Began[client], state.Slot(client), state.Memory(client), group.Length > 1 ? _trained!.Slice((long)k * _length, _length) : [], state.Batches, state.Protocol);
            Carry(client, 2 * round + 1, state);
        }
    }

    /// <summary>
    /// K steps from the model in <paramref name="slot"/>, which becomes the difference x_K − x₀ to be sent. Step k of the client's
    /// r-th local round is its gradient number rK + k.
    /// </summary>
    /// <param name="client">The client.</param>
    /// <param name="round">r.</param>
    /// <param name="time">When the client received the model.</param>
    /// <param name="slot">The model, and then the difference.</param>
    /// <param name="memory">What the client keeps from round to round, <see cref="LocalUpdate.MemoryLength"/> numbers.</param>
    /// <param name="trained">x_K, where the program has taken the steps before.</param>
    /// <param name="batches">Has the size of batches and takes their noise, where they grow.</param>
    /// <param name="protocol">Makes the gradients, where there is one.</param>
    public void Run(int client, long round, double time, Span<double> slot, Span<double> memory, Span<double> trained = default, GrowingBatches? batches = null, ProtocolRun? protocol = null)
    {
        IObjective objective = protocol?.ObjectiveOf(client) ?? _federation.Objectives[client];
        int steps = _local.StepsOf(client);
        double rate = _local.RateAt(time, _federation.Times.Nominal[client]);
        Span<double> x = _memory.Slice(0, _length), g = _memory.Slice(_length, _length);
        Span<double> above = _memory.Slice(2L * _length, _length), second = _memory.Slice(3L * _length, _length);
        LocalCorrection c = _local.Correction;
        ControlVariates controls = new(memory, c.HasControls ? _length : 0);
        Span<double> mean = _memory.Slice(4L * _length, controls.Message.Length);
        mean.Clear();
        // what proximal steps have taken back; a term does not go with the corrections that use this memory
        IProximal? term = _federation.Method.Term;
        Span<double> takenBack = term is null ? [] : above;
        takenBack.Clear();
        Span<double> kept = c.Remembers ? controls.Rest[.._length] : [], state = controls.Rest[kept.Length..];
        Span<double> rows = _local.KeepsState ? state[..^Padding.Lanes] : _memory.Slice(5L * _length, _local.Optimizer.Rows * _length);
        int seen = 0;
        if (_local.KeepsState) state[^1] = (seen = (int)state[^1]) + steps;
        else rows.Clear();
        if (_local.Optimizer is not ProgramOptimizer)
        {
            slot.CopyTo(x);
        }
        else
        {
            if (_local.KeepsState) ((IKeepingTrainer)objective).Train(slot, round * steps, steps, x, rows);
            else if (trained.IsEmpty) ((ITrainer)objective).Train(slot, round * steps, steps, x);
            else x = trained;
            steps = 0;
        }
        if (batches is null && term is null && c.Mix == 0 && Methods.Linear.DeviceSteps.Of(objective, _local.Optimizer) is { } device)
        {
            StepPlan plan = new(_local.Optimizer, round * _local.Steps, [.. Enumerable.Repeat(rate, steps)]) { Seen = seen, Proximal = c.Proximal, Clip = _local.Clip };
            device.Take(plan with { Shift = ShiftOf(controls, kept) }, x, _local.KeepsState ? rows : [], mean);
            steps = 0;
        }
        for (int k = 0; k < steps; k++)
        {
            long draw = round * _local.Steps + k;
            LocalStep at = new(objective, draw, seen + k + 1, rate);
            if (batches is null) _local.Optimizer.Direction(at, x, g, rows);
            else if (k > 0) ((Minibatch)objective).Gradient(x, draw, batches.Size, g, []);
            else batches.Noise[client] = steps * rate * rate * ((Minibatch)objective).Gradient(x, draw, batches.Size, g, second);
            if (c.Mix != 0)
            {
                x.CopyTo(above);
                Vectors.Add(c.Ascent, g, above);
                objective.Gradient(above, PrivateGradient.Again(objective, draw), second);
                Vectors.Mix(c.Mix, second, g);
            }
            if (c.HasControls)
            {
                Vectors.Add(1.0 / steps, g, mean);
                controls.Correct(g);
            }
            if (c.Proximal != 0)
            {
                Vectors.Add(c.Proximal, x, g);
                Vectors.Add(-c.Proximal, slot, g);
            }
            if (c.Remembers) Vectors.Add(-1, kept, g);
            if (double.IsFinite(_local.Clip) && Vectors.Norm(g) is var norm && norm > _local.Clip) Vectors.Scale(_local.Clip / norm, g);
            _local.Optimizer.Step(at, x, g, rows);
            if (term is null || k == steps - 1) continue;
            Vectors.Add(1, x, takenBack);
            term.Prox(x, rate);
            Vectors.Add(-1, x, takenBack);
        }
        Vectors.SubtractFrom(x, slot);
        if (term is not null) Vectors.Add(1, takenBack, slot);
        if (c.HasControls) controls.Renew(mean);
        if (c.Remembers)
        {
            Vectors.Add(-c.Proximal, slot, kept);
            Vectors.Add(-1 / c.Proximal, kept, slot);
        }
        _federation.Outbox?.Apply(slot[.._federation.Dimension], client, round);
    }

    public void Dispose()
    {
        _memory.Dispose();
        _trained?.Dispose();
    }

    /// <summary>What the corrections add to every gradient of a local round; null for nothing.</summary>
    private double[]? ShiftOf(ControlVariates controls, ReadOnlySpan<double> kept)
    {
        if (controls.Message.IsEmpty && kept.IsEmpty) return null;
        Span<double> shift = _memory.Slice(_length, _length);
        shift.Clear();
        if (!controls.Message.IsEmpty) controls.Correct(shift);
        if (!kept.IsEmpty) Vectors.Add(-1, kept, shift);
        _shift ??= new double[_federation.Dimension];
        shift[.._shift.Length].CopyTo(_shift);
        return _shift;
    }

    /// <summary>Replaces a client's slot by what arrives of it: a model for even numbers, an update for odd ones.</summary>
    private void Carry(int client, long number, FederationState state) =>
        _federation.Compression?.Send(client, number, _federation.Dimension, state.Slot(client), state.References(client).Slice((int)(number % 2) * _length, _length), _code);

    private void TrainAll((int Client, long Round)[] group, FederationState state)
    {
        int steps = _local.StepsOf(group[0].Client);
        if (_trained is null || _trained.Length < (long)group.Length * _length)
        {
            _trained?.Dispose();
            _trained = new((long)group.Length * _length);
        }
        (ITrainer Objective, long Draw)[] trainers = [.. group.Select(each => ((ITrainer)_federation.Objectives[each.Client], each.Round * steps))];
        trainers[0].Objective.TrainAll(trainers, steps, k => state.Slot(group[k].Client), k => _trained.Slice((long)k * _length, _length));
    }
}
