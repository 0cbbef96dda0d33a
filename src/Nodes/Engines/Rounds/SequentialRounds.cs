namespace Gossip.Nodes.Engines.Rounds;

/// <summary>One loop over all nodes on the calling thread.</summary>
internal sealed class SequentialRounds : RoundRuntime
{
    private readonly RoundWorker _worker;

    /// <summary>Runs a run from a state, which it changes in place.</summary>
    public SequentialRounds(RoundRunDefinition definition, RoundState state) : base(definition, state) => _worker = new(Engine, [.. Enumerable.Range(0, definition.Nodes)]);

    /// <inheritdoc/>
    public override string Name => "sequential";

    /// <inheritdoc/>
    public override void Dispose()
    {
        _worker.Dispose();
        base.Dispose();
    }

    private protected override void Run(double until)
    {
        do _worker.Run();
        while (Engine.Next());
    }
}
