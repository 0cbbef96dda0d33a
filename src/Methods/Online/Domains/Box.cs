using Gossip.Core;

namespace Gossip.Methods.Online.Domains;

/// <summary>low ≤ xₖ ≤ high for every k.</summary>
/// <param name="Low">The least of each coordinate.</param>
/// <param name="High">The greatest.</param>
[Choice("box", "an interval for each coordinate")]
internal sealed record Box(double Low, double High) : Domain, IChecked
{
    /// <summary>The box of a file's list.</summary>
    public Box([Key("[low, high] for every coordinate", Name = "box")] IReadOnlyList<double> limits)
        : this(limits is [var low, _] ? low : double.NaN, limits is [_, var high] ? high : double.NaN)
    {
    }

    /// <inheritdoc/>
    public IEnumerable<Mistake> Mistakes()
    {
        if (!(Low < High)) yield return new("box", "[low, high] with low < high");
    }

    /// <inheritdoc/>
    public override double Diameter(int dimension) => Math.Sqrt(dimension) * (High - Low);

    /// <inheritdoc/>
    public override double Reach(int dimension) => Math.Sqrt(dimension) * Math.Max(Math.Abs(Low), Math.Abs(High));

    /// <inheritdoc/>
    public override double Violation(ReadOnlySpan<double> x, int dimension)
    {
        double worst = 0;
        foreach (double each in x[..dimension]) worst = Math.Max(worst, Math.Max(Low - each, each - High));
        return worst;
    }

    /// <inheritdoc/>
    public override void Project(Span<double> y, int dimension)
    {
        foreach (ref double each in y[..dimension]) each = Math.Min(High, Math.Max(Low, each));
    }

    /// <inheritdoc/>
    public override void Minimise(ReadOnlySpan<double> g, Span<double> x, int dimension)
    {
        for (int k = 0; k < dimension; k++) x[k] = g[k] > 0 ? Low : g[k] < 0 ? High : Math.Min(High, Math.Max(Low, 0));
    }

    /// <inheritdoc/>
    public override double Barrier(ReadOnlySpan<double> x, double factor, Span<double> gradient, Span<double> hessian, int dimension) =>
        Barriers.OfLimit(x[..dimension], Low, 1, factor, gradient, hessian) + Barriers.OfLimit(x[..dimension], High, -1, factor, gradient, hessian);

    /// <summary>The middle.</summary>
    public override void Inside(Span<double> x, int dimension)
    {
        x.Clear();
        x[..dimension].Fill(Low + (High - Low) / 2);
    }

    /// <inheritdoc/>
    public override bool TryProject(Span<double> y, ReadOnlySpan<double> weights, int dimension)
    {
        Project(y, dimension);
        return true;
    }
}
