namespace Gossip.Methods.Federated;

/// <summary>A round ends with its c-th update; c = 1 is asynchronous FedAvg, and c = M, if clients wait, FedAvg.</summary>
/// <param name="Size">c.</param>
/// <param name="RestartsAtOnce">
/// Whether a client that has delivered takes the current model at once, and may deliver again in the same round; else it waits
/// for the round's end.
/// </param>
public sealed record BufferTrigger(int Size, bool RestartsAtOnce = false) : Trigger
{
    /// <summary>An update is dropped if its staleness τ, the rounds that have ended since its client got the model, is larger; null for no limit.</summary>
    public int? MaxStaleness { get; init; }

    /// <summary>a: the weight of an update is multiplied by (1 + τ)^−a.</summary>
    public double StalenessExponent { get; init; }

    /// <summary>The most clients that train at once; null for all. A free place goes to a random idle client.</summary>
    public int? Concurrency { get; init; }

    /// <summary>(1 + τ)^−a.</summary>
    internal double Discount(long τ) => StalenessExponent == 0 ? 1 : Math.Pow(1 + τ, -StalenessExponent);
}
