namespace Gossip.Objectives;

/// <summary>A stochastic objective that may know the Hessian of each draw.</summary>
public interface ISampledHessian : IObjective
{
    /// <summary>Whether it does.</summary>
    bool HasHessian { get; }

    /// <summary>result ← result + Hv, with H the derivative at x of the gradient with this draw.</summary>
    void AddHessianProduct(ReadOnlySpan<double> x, long draw, ReadOnlySpan<double> v, Span<double> result);
}
