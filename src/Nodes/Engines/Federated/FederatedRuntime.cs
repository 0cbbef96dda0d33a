using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Optimizers;
using Gossip.Objectives.Contracts;

namespace Gossip.Nodes.Engines.Federated;

/// <summary>
/// Runs a federation in virtual time. The server takes updates strictly in order, so the numbers are the same on every runtime,
/// whatever the number of threads and however the run is cut into slices.
/// </summary>
internal abstract class FederatedRuntime : IDisposable
{
    private protected FederatedRuntime(Federation federation, FederationState state)
    {
        if (state.Clients != federation.Clients || state.Server.Dimension != federation.Dimension)
            throw new ArgumentException($"a state of {state.Clients} clients and dimension {state.Server.Dimension} does not belong to {federation.Clients} clients and dimension {federation.Dimension}");
        (Federation, State) = (federation, state);
    }

    /// <summary>The name an experiment file knows it by.</summary>
    public abstract string Name { get; }

    /// <summary>What runs.</summary>
    public Federation Federation { get; }

    /// <summary>To be read between calls only.</summary>
    public FederationState State { get; }

    /// <summary>All that happens up to and including this time has happened.</summary>
    public double Time => State.Time;

    /// <summary>Rounds of the server so far; on a graph all servers end theirs together.</summary>
    public long Rounds => State.Server.Rounds;

    /// <summary>Updates that have arrived so far, each counted once however many servers hear it.</summary>
    public long Updates => State.Updates;

    /// <summary>Gradients behind these updates.</summary>
    public long Gradients => (State.Protocol?.FurtherGradients ?? 0) + Federation.Method.Local.GradientsEach
        * (Federation.Method.Local.StepsEach is null ? Updates * Federation.Method.Local.Steps : State.UpdatesEach.Select((updates, client) => updates * Federation.Method.Local.StepsOf(client)).Sum());

    /// <summary>Told every update when a server has taken it in, with the server's number, on the thread that runs the servers.</summary>
    public Action<int, ClientUpdate>? Received { get; set; }

    /// <summary>Told the end of every round with the server's number and the time, on the thread that runs the servers.</summary>
    public Action<int, double>? Closed { get; set; }

    /// <summary>Runs all that happens up to and including <paramref name="until"/>.</summary>
    public void Advance(double until)
    {
        if (!(until > Time) && State.IsOpen) return;
        Run(until);
        State.Time = until;
    }

    /// <summary>Writes all that a later run needs to go on from here.</summary>
    public void Save(BinaryWriter to) => State.Save(to);

    /// <summary>Goes on from what <see cref="Save"/> of any runtime of the same federation wrote; call it before the first slice.</summary>
    public void Load(BinaryReader from)
    {
        if (State.IsOpen) throw new InvalidOperationException("a run that has started cannot resume another one");
        State.Load(from);
        Engine.Restore();
        if (Federation.Graph is null && State.IsOpen && State.Server.Staleness is { } tally)
            FederationSchedule.At(Federation, [Time], double.PositiveInfinity, played => played.Server.Staleness!.Numbers).CopyTo(tally.Numbers, 0);
    }

    /// <inheritdoc/>
    public virtual void Dispose() => GC.SuppressFinalize(this);

    private protected abstract FederatedEngine Engine { get; }

    /// <summary>An engine whose clients' work is done by <paramref name="work"/>.</summary>
    private protected FederatedEngine EngineWith(IClientWork work)
    {
        FederatedServer[] servers = [.. State.Servers.Select((state, s) =>
            new FederatedServer(Federation.Method, Federation.ImportanceAt(s), Federation.Weights[s], Federation.Seed, Federation.IsAveraged, state) { Number = s, Protocol = State.Protocol })];
        return new(Federation.Method, Federation.Times, Federation.Seed, Federation.Graph, servers, State, work)
        {
            Received = (server, update) => Received?.Invoke(server, update),
            Closed = (server, time) => Closed?.Invoke(server, time),
            Together = Federation.Method.Local.Optimizer is ProgramOptimizer && Federation.Objectives[0] is ITrainer trainer ? trainer.Together : 1,
        };
    }

    /// <summary>Runs a slice.</summary>
    private protected abstract void Run(double until);
}
