using Gossip.Objectives.Worth;

namespace Gossip.Objectives;

/// <summary>What stands for H⁻¹ in the <see cref="Influence"/> of a network's rows, whose Hessian is too large and not positive.</summary>
public abstract record InverseCurvature
{
    /// <summary>What it needs and a problem lacks, such as "model: mlp"; null where it can work.</summary>
    public virtual string? Lacks(Problem problem) => null;

    /// <summary>p ≈ H⁻¹v, with the curvature H of F at w, its quadratic term included. Vectors are padded.</summary>
    /// <exception cref="OperationCanceledException">It was stopped.</exception>
    public abstract double[] Solve(Problem problem, double[] w, double[] v, CancellationToken cancellation);
}
