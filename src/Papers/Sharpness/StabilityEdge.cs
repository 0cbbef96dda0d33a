using Gossip.Core;
using Gossip.Objectives.Measures;

namespace Gossip.Papers.Sharpness;

/// <summary>2/η, to be read beside <see cref="Sharpness"/> and <see cref="HessianTrace"/>.</summary>
[Choice("stability-edge", "2 divided by the step size: the largest sharpness that plain gradient steps bear")]
internal sealed record StabilityEdge : Measure
{
    /// <inheritdoc/>
    public override string Title => "edge 2/η";

    /// <inheritdoc/>
    public override string Needs => "steps in proportion to gradients: dgd or the like with a step-size, or clients with sgd and a plain server";

    /// <inheritdoc/>
    public override double Of(Snapshot now) => 2 / now.StepSize;
}
