using Gossip.Core;

namespace Gossip.Methods.Fits;

/// <summary>Newton's method on the sum over all nodes, with a line search (docs/methods/newton.md).</summary>
[Choice("newton", "the pooled fit with standard errors, in about ten passes; for up to some hundreds of coefficients")]
internal sealed record NewtonOptions : FitOptions
{
    /// <inheritdoc/>
    [Key("the distance to the optimum at which the fit ends, in standard errors", Above = 0)]
    public override double Tolerance { get; init; } = 1e-4;

    /// <summary>The kind of standard errors; null takes classical ones for likelihoods, and the sandwich for other losses.</summary>
    [Key(
        "classical | sandwich: robust to a wrong variance (HC0) | none; default: classical for likelihoods without clusters or, in cox, fractional weights; else sandwich"
    )]
    public StandardErrors? StandardErrors { get; init; }

    /// <summary>The column whose equal values mark the rows of a node that are not independent; null for none.</summary>
    [Key(
        "a column, such as a patient's id, by which sandwich errors are clustered within each node; it is no feature, and stays at its site"
    )]
    public string? Cluster { get; init; }

    internal override Fit Begin(FitProblem problem) => new NewtonFit(problem, Tolerance);
}
