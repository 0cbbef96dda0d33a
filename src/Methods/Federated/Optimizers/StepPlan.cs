namespace Gossip.Methods.Federated.Optimizers;

/// <summary>Consecutive steps of an optimizer on one node's objective.</summary>
/// <param name="Optimizer">The optimizer.</param>
/// <param name="Draw">The number of the first step among the node's gradients.</param>
/// <param name="Rates">The step size of each step.</param>
internal sealed record StepPlan(LocalOptimizer Optimizer, long Draw, IReadOnlyList<double> Rates)
{
    /// <summary>The steps that the optimizer's state has seen before.</summary>
    public int Seen { get; init; }

    /// <summary>The factor of |x − x₀|²/2 in the objective, where x₀ is the point before the first step.</summary>
    public double Proximal { get; init; }

    /// <summary>What is added to each gradient; null for nothing.</summary>
    public double[]? Shift { get; init; }

    /// <summary>Longer gradients are shortened to this norm.</summary>
    public double Clip { get; init; } = double.PositiveInfinity;
}
