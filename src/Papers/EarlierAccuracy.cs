using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Measures;

namespace Gossip.Papers;

/// <summary>What a network still knows of the tasks before this one. Its fall from the first row on is what it has forgotten.</summary>
[Choice("earlier-accuracy", "the mean test accuracy on the earlier tasks (problem.after)")]
internal sealed record EarlierAccuracy : Measure
{
    /// <inheritdoc/>
    public override MeasureKind Kind => MeasureKind.Quality;

    /// <inheritdoc/>
    public override string Needs => "problem.after, and a problem.test in each earlier task";

    /// <inheritdoc/>
    public override double Of(Snapshot now) =>
        now.Problem.Earlier.Select(task => task.Problem.Test is IClassifier test ? test.Accuracy(now.Mean) : double.NaN).DefaultIfEmpty(double.NaN).Average();
}
