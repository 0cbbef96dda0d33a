using Gossip.Core;
using Gossip.Methods.Proximal;

namespace Gossip.Methods.Online;

/// <summary>X, the closed convex set that points are played from. Vectors are padded; what is beyond d stays zero.</summary>
public abstract record Domain : ConvexSet
{
    /// <inheritdoc/>
    public sealed override IProximal On(Coefficients coefficients) => Refusal(coefficients.Count) is { } found
        ? throw InputException.At(coefficients.Place, found, $"{coefficients.Count}, one for each coefficient")
        : new Projection(this, coefficients.Count);

    /// <summary>D, the largest distance of two points, in dimension d; +∞ for all space.</summary>
    public abstract double Diameter(int dimension);

    /// <summary>The largest |x| of a point.</summary>
    public abstract double Reach(int dimension);

    /// <summary>Why there is no such set in dimension d; null where there is.</summary>
    public virtual string? Refusal(int dimension) => null;

    /// <summary>How far outside a point is, at most: 0 for points of the set.</summary>
    public abstract double Violation(ReadOnlySpan<double> x, int dimension);

    /// <summary>The nearest point, in place.</summary>
    public abstract void Project(Span<double> y, int dimension);

    /// <summary>The point where ⟨g, x⟩ is least.</summary>
    public abstract void Minimise(ReadOnlySpan<double> g, Span<double> x, int dimension);

    /// <summary>The point nearest in the norm Σ aₖ(xₖ − yₖ)², aₖ ≥ 0, in place; false where this set has no such projection.</summary>
    public virtual bool TryProject(Span<double> y, ReadOnlySpan<double> weights, int dimension) => false;

    /// <summary>
    /// A barrier at x: it grows without limit towards the border, and is +∞ beyond. Its derivatives, times a factor, are added to d numbers and to d × d
    /// unless these are empty.
    /// </summary>
    public abstract double Barrier(ReadOnlySpan<double> x, double factor, Span<double> gradient, Span<double> hessian, int dimension);

    /// <summary>Whether the coordinates of all points have one sum, so that only steps that keep it stay inside.</summary>
    public virtual bool HasOneSum => false;

    /// <summary>A point away from the border.</summary>
    public virtual void Inside(Span<double> x, int dimension) => Centre(x, dimension);

    /// <summary>Where a learner starts unless told otherwise.</summary>
    public virtual void Centre(Span<double> x, int dimension)
    {
        x.Clear();
        Project(x, dimension);
    }

    private sealed class Projection(Domain domain, int dimension) : IProximal
    {
        public void Prox(Span<double> x, double t) => domain.Project(x, dimension);
    }
}
