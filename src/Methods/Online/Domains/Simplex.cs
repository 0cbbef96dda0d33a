using Gossip.Core;

namespace Gossip.Methods.Online.Domains;

/// <summary>xₖ ≥ 0, Σ xₖ = s: probabilities, or shares of a budget.</summary>
[Choice("simplex", "probabilities, or fractions of a budget")]
internal sealed record Simplex : Domain
{
    /// <summary>s; null takes 1.</summary>
    [Key("the sum of all coordinates; default 1", Name = "simplex", Above = 0)]
    public double? Sum { get; init; }

    private double S => Sum ?? 1;

    /// <inheritdoc/>
    public override double Diameter(int dimension) => dimension > 1 ? Math.Sqrt(2) * S : 0;

    /// <inheritdoc/>
    public override double Reach(int dimension) => S;

    /// <inheritdoc/>
    public override double Violation(ReadOnlySpan<double> x, int dimension)
    {
        double sum = 0, worst = 0;
        foreach (double each in x[..dimension])
        {
            sum += each;
            worst = Math.Max(worst, -each);
        }
        return Math.Max(worst, Math.Abs(sum - S));
    }

    /// <summary>max(yₖ − θ, 0), with θ found by dropping what is below until nothing is (Michelot, 1986): no sorting, no memory.</summary>
    public override void Project(Span<double> y, int dimension)
    {
        double θ = double.NegativeInfinity;
        for (int active = dimension + 1; ;)
        {
            double sum = 0;
            int count = 0;
            foreach (double each in y[..dimension])
            {
                if (!(each > θ)) continue;
                sum += each;
                count++;
            }
            // fewer each time, were it not for rounding: a coordinate at θ itself could come and go for ever
            if (count >= active || count == 0) break;
            (active, θ) = (count, (sum - S) / count);
        }
        foreach (ref double each in y[..dimension]) each = Math.Max(each - θ, 0);
    }

    /// <inheritdoc/>
    public override void Minimise(ReadOnlySpan<double> g, Span<double> x, int dimension)
    {
        int least = 0;
        for (int k = 1; k < dimension; k++)
            if (g[k] < g[least]) least = k;
        x.Clear();
        x[least] = S;
    }

    /// <inheritdoc/>
    public override bool HasOneSum => true;

    /// <inheritdoc/>
    public override double Barrier(ReadOnlySpan<double> x, double factor, Span<double> gradient, Span<double> hessian, int dimension) =>
        Barriers.OfLimit(x[..dimension], 0, 1, factor, gradient, hessian);

    /// <summary>s/d each.</summary>
    public override void Centre(Span<double> x, int dimension)
    {
        x.Clear();
        x[..dimension].Fill(S / dimension);
    }
}
