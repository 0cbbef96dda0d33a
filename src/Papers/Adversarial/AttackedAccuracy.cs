using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Measures;

namespace Gossip.Papers.Adversarial;

/// <summary>The share of rows that x̄ classifies rightly after the attack: exact for linear models, an upper bound for networks.</summary>
[Choice("attacked-accuracy", "accuracy under problem.perturbation: on the test rows, or else on the nodes' rows")]
internal sealed record AttackedAccuracy : Measure
{
    /// <inheritdoc/>
    public override MeasureKind Kind => MeasureKind.Quality;

    /// <inheritdoc/>
    public override double Of(Snapshot now) =>
        now.Problem.Test is { } test ? Of(test, now) : now.Problem.Objectives.Select((f, i) => now.Problem.Weight(i) * Of(f, now)).Sum();

    private static double Of(IObjective f, Snapshot now) => Minibatch.WholeOf(f) is IPerturbed rows ? rows.PerturbedAccuracy(now.Mean) : double.NaN;
}
