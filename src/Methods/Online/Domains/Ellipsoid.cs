using Gossip.Core;

namespace Gossip.Methods.Online.Domains;

/// <summary>Σ bₖxₖ² ≤ R², the ball of a norm with weights b.</summary>
[Choice("ellipsoid", "a ball in a weighted norm")]
internal sealed record Ellipsoid : Domain, IChecked
{
    private readonly double[] _b, _inverse, _root;

    /// <summary>The set with weights bₖ > 0.</summary>
    public Ellipsoid(
        [Key("the weights b in Σ bx² ≤ radius²", Name = "ellipsoid", Above = 0)] IReadOnlyList<double> weights,
        [Key("the radius", Above = 0)] double radius = 1)
    {
        if (weights.Any(b => !(b > 0))) throw new ArgumentException("weights must be > 0", nameof(weights));
        _b = [.. weights];
        _inverse = [.. weights.Select(b => 1 / b)];
        _root = [.. weights.Select(Math.Sqrt)];
        Radius = radius;
    }

    /// <summary>R.</summary>
    public double Radius { get; }

    /// <inheritdoc/>
    public IEnumerable<Mistake> Mistakes()
    {
        if (_b.Length == 0) yield return new("ellipsoid", "a list of weights, one for each coordinate");
    }

    /// <inheritdoc/>
    public override double Diameter(int dimension) => 2 * Reach(dimension);

    /// <inheritdoc/>
    public override double Reach(int dimension) => Radius / _root.Min();

    /// <inheritdoc/>
    public override string? Refusal(int dimension) => dimension == _b.Length ? null : $"{_b.Length} weights";

    /// <inheritdoc/>
    public override double Violation(ReadOnlySpan<double> x, int dimension) => Math.Max(0, Size(x) - Radius);

    /// <summary>yₖ/(1 + νbₖ).</summary>
    public override void Project(Span<double> y, int dimension)
    {
        if (Size(y) <= Radius) return;
        Span<double> x = y[..dimension];
        // in √bₖ yₖ it is the ball of radius R in the norm with weights 1/bₖ
        for (int k = 0; k < x.Length; k++) x[k] *= _root[k];
        double ν = Secular.Root(x, _inverse, Radius);
        for (int k = 0; k < x.Length; k++) x[k] /= _root[k] * (1 + ν * _b[k]);
    }

    /// <inheritdoc/>
    public override void Minimise(ReadOnlySpan<double> g, Span<double> x, int dimension)
    {
        double square = 0;
        for (int k = 0; k < dimension; k++) square += g[k] * g[k] * _inverse[k];
        double scale = square > 0 ? -Radius / Math.Sqrt(square) : 0;
        for (int k = 0; k < dimension; k++) x[k] = scale * g[k] * _inverse[k];
    }

    /// <inheritdoc/>
    public override double Barrier(ReadOnlySpan<double> x, double factor, Span<double> gradient, Span<double> hessian, int dimension) =>
        Barriers.OfBall(x[..dimension], _b, Radius, factor, gradient, hessian);

    private double Size(ReadOnlySpan<double> x)
    {
        double square = 0;
        for (int k = 0; k < _b.Length; k++) square += _b[k] * x[k] * x[k];
        return Math.Sqrt(square);
    }
}
