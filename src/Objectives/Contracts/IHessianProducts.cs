namespace Gossip.Objectives;

/// <summary>An objective that may know exact products with its Hessian, and nothing else of <see cref="ITwiceDifferentiable"/>.</summary>
public interface IHessianProducts : IObjective
{
    /// <summary>result ← result + scale·∇²f(x) v, all padded. False where a part of f has no second derivative; the result then means nothing.</summary>
    bool TryAddHessianProduct(ReadOnlySpan<double> x, ReadOnlySpan<double> v, double scale, Span<double> result);
}
