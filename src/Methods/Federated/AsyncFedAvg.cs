using Gossip.Core;

namespace Gossip.Methods.Federated;

/// <summary>Every update is a round of its own.</summary>
[Choice("async-fedavg", "asynchronous FedAvg: the server applies each update as it arrives (Fraboni et al., 2023)")]
internal sealed record AsyncFedAvg : ServerOptions
{
    /// <summary>See <see cref="FederatedMethod.Combine"/>; null means differences.</summary>
    [Key("latest-models: an update replaces its client's part of the model, which settles at fedavg's model with fedavg's step size, or"
        + " moves about it if few of many clients train at once | differences (default): updates are added, as in the paper")]
    public CombineRule? Combine { get; init; }

    /// <summary>See <see cref="FederatedMethod.Momentum"/>; null means 0.9.</summary>
    [Key("the largest momentum of the server; default 0.9, and 0 with privacy. With 0, the rule is slower, but proven while every "
        + "client has its weight", Least = 0, Most = 0.9, Beside = "combine: latest-models")]
    public double? Momentum { get; init; }

    /// <summary>See <see cref="BufferTrigger.MaxStaleness"/>.</summary>
    [Key("drop an update whose model is more rounds old; default: no limit", Least = 0)]
    public int? MaxStaleness { get; init; }

    /// <summary>See <see cref="BufferTrigger.StalenessExponent"/>; null means 0.</summary>
    [Key("a: an update whose model is t rounds old counts (1 + t)^-a times its weight; default 0", Least = 0, Most = 10, Without = "aggregator")]
    public double? StalenessExponent { get; init; }

    /// <summary>See <see cref="BufferTrigger.Concurrency"/>.</summary>
    [Key("the most clients that train at once, drawn from the idle ones; default: all", Least = 1)]
    public int? Concurrency { get; init; }

    /// <inheritdoc/>
    public override Trigger Trigger =>
        new BufferTrigger(1)
        {
            MaxStaleness = MaxStaleness,
            StalenessExponent = StalenessExponent ?? 0,
            Concurrency = Concurrency,
        };

    /// <inheritdoc/>
    public override IEnumerable<Mistake> Mistakes(int clients, bool isOnGraph)
    {
        if (Concurrency > clients) yield return new("concurrency", $"at most {clients}, the number of clients");
    }
}
