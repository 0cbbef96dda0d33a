namespace Gossip.Methods.Federated.Sums;

/// <summary>How a round's updates become <see cref="ServerState.Sum"/>: here as Σ ωᵢδᵢ. Other sums keep what they need in <see cref="ServerState.Kept"/>.</summary>
internal class RoundSum(ServerState state)
{
    protected ServerState State => state;

    /// <summary>Takes an update that the state has not counted yet.</summary>
    public virtual void Add(int client, double ω, ReadOnlySpan<double> δ) => Vectors.Add(ω, δ, state.Sum);

    /// <summary>Completes the sum; false where the model is to stay.</summary>
    public virtual bool Close() => state.Gathered > 0;
}
