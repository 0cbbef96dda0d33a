namespace Gossip.Core;

/// <summary>A convex term r without a gradient: a penalty, or the indicator of a set. Vectors are padded. Any number of threads may use one.</summary>
public interface IProximal
{
    /// <summary>x ← argmin r(y) + |y − x|²/(2t), t ≥ 0. For a set that is the nearest point, whatever t.</summary>
    void Prox(Span<double> x, double t);

    /// <summary>r(x) of a penalty; 0 for a set.</summary>
    double Value(ReadOnlySpan<double> x) => 0;
}
