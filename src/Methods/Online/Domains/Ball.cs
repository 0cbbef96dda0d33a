using Gossip.Core;

namespace Gossip.Methods.Online.Domains;

/// <summary>|x| ≤ R.</summary>
/// <param name="Radius">R.</param>
[Choice("ball", "points up to a distance from 0")]
internal sealed record Ball([Key("the radius", Name = "ball", Above = 0)] double Radius = 1) : Domain
{
    /// <inheritdoc/>
    public override double Diameter(int dimension) => 2 * Radius;

    /// <inheritdoc/>
    public override double Reach(int dimension) => Radius;

    /// <inheritdoc/>
    public override double Violation(ReadOnlySpan<double> x, int dimension) => Math.Max(0, Vectors.Norm(x) - Radius);

    /// <inheritdoc/>
    public override void Project(Span<double> y, int dimension)
    {
        double norm = Vectors.Norm(y);
        if (norm > Radius) Vectors.Scale(Radius / norm, y);
    }

    /// <inheritdoc/>
    public override void Minimise(ReadOnlySpan<double> g, Span<double> x, int dimension)
    {
        double norm = Vectors.Norm(g);
        g.CopyTo(x);
        Vectors.Scale(norm > 0 ? -Radius / norm : 0, x);
    }

    /// <inheritdoc/>
    public override double Barrier(ReadOnlySpan<double> x, double factor, Span<double> gradient, Span<double> hessian, int dimension)
    {
        double[] ones = new double[dimension];
        Array.Fill(ones, 1);
        return Barriers.OfBall(x[..dimension], ones, Radius, factor, gradient, hessian);
    }

    /// <inheritdoc/>
    public override bool TryProject(Span<double> y, ReadOnlySpan<double> weights, int dimension)
    {
        if (Vectors.Norm(y) <= Radius) return true;
        double ν = Secular.Root(y[..dimension], weights[..dimension], Radius);
        for (int k = 0; k < dimension; k++) y[k] *= weights[k] > 0 ? weights[k] / (weights[k] + ν) : 0;
        return true;
    }
}
