using Gossip.Core;

namespace Gossip.Methods.Fits;

/// <summary>A method that fits a linear model to the rows of all nodes as if they were pooled. It needs only sums over the nodes.</summary>
[Choice("a fit of the pooled rows", "counts passes; use stop.time")]
internal abstract record FitOptions : MethodOptions
{
    /// <summary>The most coefficients of <c>newton</c>, whose Hessian then has 16 MB.</summary>
    internal const int MostForNewton = 2000;

    private protected FitOptions() { }

    /// <summary>The distance to the optimum at which the fit ends, in standard errors.</summary>
    public abstract double Tolerance { get; init; }

    /// <summary>The method that suits so many coefficients: Hessians pay up to some hundreds.</summary>
    internal static string NameFor(long coefficients) => coefficients <= 500 ? "newton" : "lbfgs";

    internal abstract Fit Begin(FitProblem problem);
}
