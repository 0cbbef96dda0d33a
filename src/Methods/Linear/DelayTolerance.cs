namespace Gossip.Methods.Linear;

/// <summary>The units of time that a method's gradients may last. With older gradients, accelerated methods diverge.</summary>
/// <param name="TypicalGradient">The span of a typical node's gradient on a cluster.</param>
/// <param name="LongestGradient">The span of the slowest node's gradient at most.</param>
internal sealed record DelayTolerance(double TypicalGradient, double LongestGradient)
{
    /// <summary>The longest span that more than a third of the nodes may have.</summary>
    public double LongestOfMany { get; init; } = LongestGradient;

    /// <summary>For a method whose own limits have not been measured. A typical node has time for nearly all its ticks.</summary>
    public static DelayTolerance Usual { get; } = new(0.8, 4);
}
