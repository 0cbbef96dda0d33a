namespace Gossip.Objectives;

/// <summary>The minimiser of a problem with the numbers that prove it.</summary>
/// <param name="Point">x*, padded.</param>
/// <param name="Value">F(x*).</param>
/// <param name="Residual">|∇F(x*)|, which bounds the distance to the exact minimiser by Residual/μ. With a term, the length of a proximal gradient step over its step size.</param>
/// <param name="Steps">Steps taken.</param>
public sealed record Optimum(double[] Point, double Value, double Residual, int Steps)
{
    /// <summary>Whether it is the minimiser, and not where the search had to end.</summary>
    public bool IsReached { get; init; } = true;
}
