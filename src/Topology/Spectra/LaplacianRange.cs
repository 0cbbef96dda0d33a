using Gossip.Topology.Spectra;

namespace Gossip.Topology;

/// <summary>The least eigenvalue above zero and the greatest of the Laplacian of a connected graph with weights.</summary>
/// <param name="Least">λ₂.</param>
/// <param name="Greatest">λ_max.</param>
public readonly record struct LaplacianRange(double Least, double Greatest)
{
    private const double Tolerance = 1e-11;

    /// <summary>γ = λ₂/λ_max, at most 1.</summary>
    public double Gap => Math.Min(1, Least / Greatest);

    /// <summary>The range of one graph; rates are its weights.</summary>
    public static LaplacianRange Of(RatedGraph rated)
    {
        Laplacian laplacian = new(rated);
        return new(Spectrum.Lambda2Of(rated, laplacian), Eigenpair.Largest(laplacian.Multiply, laplacian.Nodes, Tolerance).Value);
    }

    /// <summary>The range that covers those of several graphs.</summary>
    public static LaplacianRange Of(IEnumerable<RatedGraph> graphs)
    {
        LaplacianRange[] all = [.. graphs.Distinct().Select(Of)];
        return new(all.Min(r => r.Least), all.Max(r => r.Greatest));
    }
}
