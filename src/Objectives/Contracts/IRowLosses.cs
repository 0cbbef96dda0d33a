namespace Gossip.Objectives;

/// <summary>A finite sum that tells its terms apart.</summary>
public interface IRowLosses : IFiniteSum
{
    /// <summary>Writes φᵣ(x) of all m rows, without the quadratic term. x is padded.</summary>
    void RowLosses(ReadOnlySpan<double> x, Span<double> losses);
}
