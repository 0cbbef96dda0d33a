using Gossip.Methods.Linear;
using Gossip.Nodes.Engines.Clocks;
using Gossip.Nodes.Engines.Events;
using Gossip.Nodes.Engines.State;

namespace Gossip.Nodes.Virtual;

/// <summary>What runtimes in virtual time share: the run, its state, its clocks, counts and checkpoints.</summary>
public abstract class VirtualRuntime : IRuntime
{
    private readonly VirtualStages? _stages;
    private long _gradientEvents;
    private bool _owesSteps;

    private protected VirtualRuntime(RunDefinition definition, NodeStates state)
    {
        if (state.Nodes != definition.Nodes || definition.Schedule.Nodes != definition.Nodes)
            throw new ArgumentException($"{definition.Nodes} objectives, {state.Nodes} states and a graph on {definition.Schedule.Nodes} nodes do not match");
        Clocks = definition.Clocks();
        (Definition, OwnState) = (definition.Staged(), state.On(Clocks));
        _stages = definition.Method.Adaptation is { } adaptation ? new(Definition.Objectives, adaptation) : null;
        if (definition.Machines is { TimesGradients: true }) state.Started = new(state.Nodes, state.Dimension);
        state.Weights = definition.Machines?.Weights(definition.Schedule);
    }

    /// <inheritdoc/>
    public abstract string Name { get; }

    /// <inheritdoc/>
    public double Time { get; private set; }

    /// <inheritdoc/>
    public long Gradients => _gradientEvents + (_stages?.Gradients ?? 0);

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
    public long VectorsSent => 2 * Exchanges + (_stages?.VectorsSent ?? 0);

    /// <summary>The present stage, where the constants are measured; null before the first.</summary>
    internal AdaptiveStage? Stage => _stages?.Stage;

    private protected NodeStates OwnState { get; }

    private protected RunDefinition Definition { get; }

    private protected ClockTable Clocks { get; }

    /// <inheritdoc/>
    public void Advance(double until)
    {
        if (_stages is not null) RunInStages(_stages, until);
        else if (until > Time) RunTo(until, mayOweSteps: false);
    }

    /// <summary>The same where nobody is about to look: a node's last steps on a device wait for its next exchange, or until <see cref="State"/> is read.</summary>
    internal void AdvanceUnseen(double until)
    {
        if (_stages is not null) RunInStages(_stages, until);
        else if (until > Time) RunTo(until, mayOweSteps: true);
    }

    /// <summary>The run ends now. A stage that may have raised the loss ends too, so that it can be undone.</summary>
    internal void Conclude()
    {
        if (_stages is { Stage: { } stage } && stage.Start < Time && !_stages.HasKeptItsLoss(State)) EndStage(_stages, State);
    }

    /// <inheritdoc/>
    public void Save(BinaryWriter to)
    {
        to.Write(Time);
        to.Write(_gradientEvents);
        to.Write(Exchanges);
        State.Save(to);
        OwnState.Started?.Save(to);
        _stages?.Save(to);
    }

    /// <inheritdoc/>
    public void Load(BinaryReader from)
    {
        if (Time > 0) throw new InvalidOperationException("a run that has started cannot resume another one");
        (Time, _gradientEvents, Exchanges) = (from.ReadDouble(), from.ReadInt64(), from.ReadInt64());
        OwnState.Load(from);
        OwnState.Started?.Load(from);
        _stages?.Load(from, OwnState);
        if (_stages is not { Stage: null }) SkipTo(Time);
    }

    /// <inheritdoc/>
    public virtual void Dispose() => GC.SuppressFinalize(this);

    /// <summary>Runs all events before a time and says how many gradients and exchanges they were.</summary>
    private protected abstract (long Gradients, long Exchanges) Run(double until);

    /// <summary>Takes the events before a time as done.</summary>
    private protected abstract void SkipTo(double time);

    /// <summary>Stages end only at whole times, so that slices change no bit.</summary>
    private void RunInStages(VirtualStages stages, double until)
    {
        while (Time < until)
        {
            if (stages.Stage is not null) RunTo(Math.Min(until, Math.Floor(Time) + 1), mayOweSteps: false);
            if (!double.IsInteger(Time)) return;
            // On a cluster, this also fetches the nodes' secants.
            NodeStates state = State;
            if (stages.IsDue(Time)) EndStage(stages, state);
        }
    }

    private void EndStage(VirtualStages stages, NodeStates state)
    {
        stages.Advance(state, Time);
        SkipTo(Time);
    }

    private void RunTo(double until, bool mayOweSteps)
    {
        // a slice that fails owes nothing
        (_owesSteps, OwnState.MayOweSteps) = (false, mayOweSteps);
        (long gradients, long exchanges) = Run(until);
        (Time, _gradientEvents, Exchanges, _owesSteps) = (until, _gradientEvents + gradients, Exchanges + exchanges, mayOweSteps);
    }
}
