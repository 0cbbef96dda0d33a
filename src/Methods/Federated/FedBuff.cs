using Gossip.Core;

namespace Gossip.Methods.Federated;

/// <summary>A round ends with its c-th update (Nguyen et al., AISTATS 2022).</summary>
[Choice("fedbuff", "rounds with a fixed number of updates (Nguyen et al., 2022)")]
internal sealed record FedBuff : ServerOptions
{
    /// <summary>c.</summary>
    [Key("the number of updates per round", Least = 1)]
    public required int Buffer { get; init; }

    /// <summary>Whether clients wait for the round's end; null means they do.</summary>
    [Key("wait (default; until the round ends) | continue (at once, as in the paper)")]
    public BufferedClients? Clients { get; init; }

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
        new BufferTrigger(Buffer, Clients == BufferedClients.Continue)
        {
            MaxStaleness = MaxStaleness,
            StalenessExponent = StalenessExponent ?? 0,
            Concurrency = Concurrency,
        };

    /// <inheritdoc/>
    public override IEnumerable<Mistake> Mistakes(int clients, bool isOnGraph)
    {
        if (Buffer > clients) yield return new("buffer", $"at most {clients}, the number of clients");
        if (Concurrency > clients) yield return new("concurrency", $"at most {clients}, the number of clients");
    }
}
