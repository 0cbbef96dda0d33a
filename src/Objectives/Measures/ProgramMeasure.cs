namespace Gossip.Objectives.Measures;

/// <summary>Σ pᵢ times what the objective of node i measures of x̄ under a name of its own.</summary>
/// <param name="Own">The name.</param>
internal sealed record ProgramMeasure(string Own) : Measure
{
    /// <inheritdoc/>
    public override string Name => Own;

    /// <inheritdoc/>
    public override double Of(Snapshot now) => now.Score.Named?.GetValueOrDefault(Own, double.NaN) ?? double.NaN;
}
