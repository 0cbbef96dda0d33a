namespace Gossip.Experiments.Running;

/// <summary>A coefficient of a fit, in the units of the file.</summary>
/// <param name="Name">Its feature, or <c>(Intercept)</c>.</param>
/// <param name="Estimate">Its value.</param>
public sealed record FitCoefficient(string Name, double Estimate)
{
    internal const string Intercept = "(Intercept)",
        Reference = "reference",
        Aliased = "aliased",
        Separating = "separating";

    /// <summary>Its class or target, where the model has several.</summary>
    public string? Output { get; init; }

    /// <summary><c>reference</c> or <c>aliased</c> if it is fixed at 0, <c>separating</c> if it has no finite optimum; else null.</summary>
    public string? State { get; init; }

    /// <summary>Its standard error.</summary>
    public double? StandardError { get; init; }

    /// <summary>The two-sided p-value of Wald's test against 0.</summary>
    public double? P { get; init; }

    /// <summary>The lower end of Wald's 95 % interval.</summary>
    public double? Low { get; init; }

    /// <summary>The upper end of Wald's 95 % interval.</summary>
    public double? High { get; init; }

    /// <summary>A typical change of a standardised column: a power of ten near its standard deviation.</summary>
    public double Unit { get; init; } = 1;

    internal string Label => Output is null ? Name : $"{Name} for {Output}";
}
