using Gossip.Nodes.Clocks;

namespace Gossip.Nodes.Virtual;

/// <summary>What runtimes in virtual time share: the run, its state, its clocks, counts and checkpoints.</summary>
public abstract class VirtualRuntime : IRuntime
{
    private bool _owesSteps;

    private protected VirtualRuntime(RunDefinition definition, NodeStates state)
    {
        if (state.Nodes != definition.Nodes || definition.Schedule.Nodes != definition.Nodes)
            throw new ArgumentException($"{definition.Nodes} objectives, {state.Nodes} states and a graph on {definition.Schedule.Nodes} nodes do not match");
        Clocks = definition.Clocks();
        (Definition, OwnState) = (definition, state.On(Clocks));
        if (definition.Machines is { TimesGradients: true }) state.Started = new(state.Nodes, state.Dimension);
        state.Weights = definition.Machines?.Weights(definition.Schedule);
    }

    /// <inheritdoc/>
    public abstract string Name { get; }

    /// <inheritdoc/>
    public double Time { get; private set; }

    /// <inheritdoc/>
    public long Gradients { get; private set; }

    /// <inheritdoc/>
    public long Exchanges { get; private set; }

    /// <summary>The rows of all nodes; to be read between calls only.</summary>
    public virtual NodeStates State
    {
        get
        {
            if (_owesSteps) RunTo(Time, mayOweSteps: false);
            return OwnState;
        }
    }

    StateVectors IRuntime.State => State;

    /// <inheritdoc/>
    public long VectorsSent => 2 * Exchanges;

    private protected NodeStates OwnState { get; }

    private protected RunDefinition Definition { get; }

    private protected ClockTable Clocks { get; }

    /// <inheritdoc/>
    public void Advance(double until)
    {
        if (until > Time) RunTo(until, mayOweSteps: false);
    }

    /// <summary>The same where nobody is about to look: a node's last steps on a device wait for its next exchange, or until <see cref="State"/> is read.</summary>
    internal void AdvanceUnseen(double until)
    {
        if (until > Time) RunTo(until, mayOweSteps: true);
    }

    /// <inheritdoc/>
    public void Save(BinaryWriter to)
    {
        to.Write(Time);
        to.Write(Gradients);
        to.Write(Exchanges);
        State.Save(to);
        OwnState.Started?.Save(to);
    }

    /// <inheritdoc/>
    public void Load(BinaryReader from)
    {
        if (Time > 0) throw new InvalidOperationException("a run that has started cannot resume another one");
        (Time, Gradients, Exchanges) = (from.ReadDouble(), from.ReadInt64(), from.ReadInt64());
        OwnState.Load(from);
        OwnState.Started?.Load(from);
        SkipTo(Time);
    }

    /// <inheritdoc/>
    public virtual void Dispose() => GC.SuppressFinalize(this);

    /// <summary>Runs all events before a time and says how many gradients and exchanges they were.</summary>
    private protected abstract (long Gradients, long Exchanges) Run(double until);

    /// <summary>Takes the events before a time as done.</summary>
    private protected abstract void SkipTo(double time);

    private void RunTo(double until, bool mayOweSteps)
    {
        // a slice that fails owes nothing
        (_owesSteps, OwnState.MayOweSteps) = (false, mayOweSteps);
        (long gradients, long exchanges) = Run(until);
        (Time, Gradients, Exchanges, _owesSteps) = (until, Gradients + gradients, Exchanges + exchanges, mayOweSteps);
    }
}
