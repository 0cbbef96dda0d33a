using Gossip.Core;
using Gossip.Methods.Federated.Corrections;
using Gossip.Methods.Federated.Optimizers;

namespace Gossip.Methods.Federated;

/// <summary>The section <c>method.local</c>: what a client does with the model that it receives.</summary>
public sealed record LocalOptions : IChecked, IScheduled
{
    /// <summary>K.</summary>
    [Key("steps per local round", Least = 1, Without = "epochs")]
    public int Steps { get; init; } = 1;

    /// <summary>E; null where <see cref="Steps"/> says how many there are.</summary>
    [Key("passes over a client's rows per local round, instead of steps: as many steps as its rows have batches", Least = 1, Without = "steps")]
    public int? Epochs { get; init; }

    /// <summary>η_l; null takes 1/(2LK), or less where that could diverge.</summary>
    [Key("the step size; default 1/(2 L steps), less for small batches or stale models (docs/methods/federated.md)",
        Name = "step-size", Above = 0)]
    public double? Rate { get; init; }

    /// <inheritdoc/>
    [Key(IScheduled.OfDecay, Least = 0, Most = 1)]
    public double? Decay { get; init; }

    /// <inheritdoc/>
    [Key(IScheduled.OfWarmUp, Least = 0, Most = 1)]
    public double? WarmUp { get; init; }

    /// <inheritdoc/>
    [Key(IScheduled.OfShape, Word = "kind")]
    public ScheduleShape? Shape { get; init; }

    /// <summary>How a gradient becomes a step.</summary>
    [Key("the local optimizer", IsFlat = true)]
    public LocalOptimizer Optimizer { get; init; } = new Sgd();

    /// <summary>Whether the optimizer goes on where its last local round ended; null begins anew.</summary>
    [Key("restart (default): every local round starts with a new optimizer | keep: clients keep its state")]
    public OptimizerState? State { get; init; }

    /// <summary>The norm that longer directions are shortened to.</summary>
    [Key("the largest norm of a step's direction, corrections included; longer ones are clipped", Above = 0)]
    public double? Clip { get; init; }

    /// <summary>Rows per gradient; null takes all.</summary>
    [Key("rows per gradient; replaces problem.batch", Least = 1, None = "full")]
    public int? Batch { get; init; }

    /// <summary>θ of <see cref="BatchGrowth"/>; null where batches keep their size.</summary>
    [Key("for fedavg: batches grow until the noise of the server's step is at most this times its length, such as 0.9 (AdAdaGrad's test)", Above = 0, Beside = "batch", Without = "epochs | clip")]
    public double? BatchNoise { get; init; }

    /// <summary>What keeps a client near the model it received.</summary>
    [Key("the correction against client drift", IsFlat = true)]
    public Correction Correction { get; init; } = new NoCorrection();

    /// <summary>Whether steps follow from the gradient or the rows of all clients.</summary>
    public bool NeedsAll => Rate is null && Optimizer.IsNormalised || Epochs is not null;

    /// <summary>The key that asks for more than models and updates to travel, which graphs and aggregators cannot do; null where none does.</summary>
    public string? NeedsOneProcess => Correction is Scaffold ? "correction" : BatchNoise is not null ? "batch-noise" : null;

    /// <inheritdoc/>
    public IEnumerable<Mistake> Mistakes()
    {
        if (Optimizer is ProgramOptimizer)
            foreach ((string key, bool isGiven) in ((string, bool)[])[("step-size", Rate is not null), ("decay", Decay > 0), ("warm-up", WarmUp > 0), ("shape", Shape is not null), ("clip", Clip is not null), ("correction", Correction is not NoCorrection)])
                if (isGiven) yield return new(key, $"no {key}: the program takes the steps itself");
        foreach (Mistake mistake in Optimizer.Mistakes(this)) yield return mistake;
        if (Optimizer.HasOwnDirection && Correction is not NoCorrection) yield return new("correction", $"no correction: it is made for gradients, and {Catalogue.NameOf(Optimizer)} has its own direction");
        if (Correction is Scaffold && Optimizer is not Sgd) yield return new("optimizer", "sgd, which scaffold is made for");
        if (BatchNoise is not null && !(Batch > 1)) yield return new("batch", "2 or more rows: batch-noise needs their variance");
        if (BatchNoise is not null && (Optimizer is not Sgd || Correction is not NoCorrection)) yield return new("batch-noise", "no batch-noise: it needs plain sgd steps, without a correction");
        if (State is not null && Optimizer is { Rows: 0 } and not ProgramOptimizer) yield return new("state", $"no state: {Catalogue.NameOf(Optimizer)} has none");
        if (State == OptimizerState.Keep && Correction is FedSpeed) yield return new("state", "restart: fedspeed has its own state, and the two amplify each other");
    }
}
