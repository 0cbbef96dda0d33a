using Gossip.Core;

namespace Gossip.Methods.Federated;

/// <summary>A round ends every Δt, with whatever has come (Fraboni et al., JMLR 2023).</summary>
[Choice("fedfix", "rounds of a fixed duration (Fraboni et al., 2023)")]
internal sealed record FedFix : ServerOptions
{
    /// <summary>Δt.</summary>
    [Key("the duration of a round", Above = 0)]
    public required double Interval { get; init; }

    /// <inheritdoc/>
    public override Trigger Trigger => new TimerTrigger(Interval);

    /// <inheritdoc/>
    public override TimerTrigger OnGraph(ClientDurations times) => new(Interval);
}
