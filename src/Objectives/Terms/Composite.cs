using Gossip.Core;

namespace Gossip.Objectives.Terms;

/// <summary>f + r, as runtimes take it: they follow each gradient of f by a proximal step of r.</summary>
/// <param name="smooth">f.</param>
/// <param name="term">r.</param>
internal sealed class Composite(IObjective smooth, IProximal term) : IObjective
{
    private readonly IObjective _smooth = smooth;

    /// <summary>f + r, or f itself without a term.</summary>
    public static IObjective Of(IObjective smooth, IProximal? term) => term is null ? smooth : new Composite(smooth, term);

    /// <summary>f of any objective.</summary>
    public static IObjective SmoothOf(IObjective objective) => (objective as Composite)?._smooth ?? objective;

    /// <summary>r.</summary>
    public IProximal Term => term;

    /// <inheritdoc/>
    public int Dimension => _smooth.Dimension;

    /// <inheritdoc/>
    public double Mu => _smooth.Mu;

    /// <inheritdoc/>
    public double L => _smooth.L;

    /// <summary>f(x) + r(x).</summary>
    public double Value(ReadOnlySpan<double> x) => _smooth.Value(x) + term.Value(x);

    /// <summary>That of f alone.</summary>
    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient) => _smooth.Gradient(x, draw, gradient);
}
