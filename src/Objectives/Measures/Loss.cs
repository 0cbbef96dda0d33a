using Gossip.Core;

namespace Gossip.Objectives.Measures;

/// <summary>F(x̄) = Σ pᵢ fᵢ(x̄).</summary>
[Choice("loss", "F of the nodes' mean or the server's model, on the rows of all nodes")]
internal sealed record Loss : Measure
{
    /// <inheritdoc/>
    public override double Of(Snapshot now) => now.Score.Loss;
}
