using Gossip.Core;

namespace Gossip.Methods.Peers;

/// <summary>The rule of training loops that join, for the networks of experiment files (docs/methods/peers.md).</summary>
[Choice(Word, "networks in training mode with AdamW, which average fragments in pairs as gossip.join does")]
internal sealed record PeerMethod : GossipOptions, IScheduled
{
    internal const string Word = "peers";

    /// <summary>AdamW's learning rate.</summary>
    [Key("the learning rate of AdamW", Name = "step-size", Above = 0)]
    public double Rate { get; init; } = 0.001;

    /// <summary>AdamW's λ.</summary>
    [Key("each step shrinks the model by this times the step size", Least = 0)]
    public double WeightDecay { get; init; } = 0.01;

    /// <inheritdoc/>
    [Key(IScheduled.OfDecay, Least = 0, Most = 1)]
    public double? Decay { get; init; }

    /// <inheritdoc/>
    [Key(IScheduled.OfWarmUp, Least = 0, Most = 1)]
    public double? WarmUp { get; init; }

    /// <inheritdoc/>
    [Key(IScheduled.OfShape, Word = "kind")]
    public ScheduleShape? Shape { get; init; }

    /// <inheritdoc/>
    public override double? StepSize => Rate;

    /// <inheritdoc/>
    public override Traits Traits => Traits.RunsLive;
}
