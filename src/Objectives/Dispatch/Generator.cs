namespace Gossip.Objectives.Dispatch;

/// <summary>Makes an amount p from <paramref name="Min"/> to <paramref name="Max"/> at the cost ap² + bp.</summary>
/// <param name="A">a, above zero.</param>
/// <param name="B">b.</param>
/// <param name="Min">The least amount.</param>
/// <param name="Max">The greatest.</param>
internal readonly record struct Generator(double A, double B, double Min, double Max)
{
    /// <summary>The amount with the greatest profit at a price.</summary>
    public double Output(double price) => Math.Clamp((price - B) / (2 * A), Min, Max);

    /// <summary>What an amount costs.</summary>
    public double Cost(double p) => (A * p + B) * p;
}
