namespace Gossip.Nodes.Engines.State;

/// <summary>
/// An objective that remembers, in real time: exchanges are applied while its gradients are under way, and eras begin between them.
/// </summary>
internal interface ILiveState : IStatefulObjective
{
    /// <summary>The rounds that a learner has yet to play; null where nothing limits them.</summary>
    long? RoundsLeft { get; }

    /// <summary>Whether its steps may be shortened. Tracked gradients must be added whole.</summary>
    bool TakesWeights { get; }

    /// <summary>The last gradient has been applied to the node's rows.</summary>
    void Settle();

    /// <summary>An era begins from an estimate, which is put right where it holds what others of an earlier era gave.</summary>
    void Begin(Span<double> x);
}
