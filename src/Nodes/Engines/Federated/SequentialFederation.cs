namespace Gossip.Nodes.Engines.Federated;

/// <summary>One loop on the calling thread: a client's local round is done at the moment when it receives its model.</summary>
internal sealed class SequentialFederation : FederatedRuntime
{
    private readonly LocalRound _round;

    /// <summary>Runs a federation from a state, which it changes in place.</summary>
    public SequentialFederation(Federation federation, FederationState state) : base(federation, state)
    {
        _round = new(federation);
        Engine = EngineWith(new AtOnce(state, _round));
    }

    /// <inheritdoc/>
    public override string Name => "sequential";

    private protected override FederatedEngine Engine { get; }

    /// <inheritdoc/>
    public override void Dispose()
    {
        _round.Dispose();
        base.Dispose();
    }

    private protected override void Run(double until) => Engine.Run(until);

    private sealed class AtOnce(FederationState state, LocalRound local) : IClientWork
    {
        public void Begin(ReadOnlySpan<(int Client, long Round)> group) => local.Run(group, state);

        public bool IsDone(int client) => true;
    }
}
