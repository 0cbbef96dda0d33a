using Gossip.Topology.Spectra;

namespace Gossip.Topology;

/// <summary>Rates that are equal on all edges of a graph.</summary>
public static class UniformRates
{
    /// <summary>
    /// The smallest uniform rates with χ₁χ₂ ≤ <paramref name="kappa"/>: with χ₁* and χ₂* the largest over the graphs at unit
    /// total rate, every graph gets the total T = √(χ₁*χ₂*/κ). For one graph χ₁χ₂ = κ. Where some graph
    /// is not connected, χ₁* and χ₂* are those of the mean rates over a period.
    /// </summary>
    public static RatedGraph[] Smallest(IReadOnlyList<Graph> graphs, double kappa = RateValidator.Kappa)
    {
        RatedGraph[] rated = [.. graphs.Select(g => RatedGraph.Uniform(g))];
        Spectrum[] unit = graphs.All(Connectivity.IsConnected) ? [.. rated.Select(Spectrum.Of)] : [Spectrum.Of(TimeVaryingGraph.Mean(rated))];
        double total = Math.Sqrt(unit.Max(s => s.Chi1) * unit.Max(s => s.Chi2) / kappa);
        return [.. graphs.Select(g => RatedGraph.Uniform(g, total))];
    }

    /// <summary>Rates a little above the smallest, from bounds on χ₁ and χ₂; null where the exact values of all graphs are cheap.</summary>
    internal static RatedGraph[]? ByBounds(IReadOnlyList<Graph> graphs, double kappa)
    {
        RatedGraph[] rated = [.. graphs.Select(g => RatedGraph.Uniform(g))];
        Spectrum?[] bounds = [.. rated.Select(g => SpectrumBounds.Of(g))];
        if (bounds.All(s => s is null) || !graphs.All(Connectivity.IsConnected)) return null;
        Spectrum[] unit = [.. rated.Zip(bounds, (g, s) => s ?? Spectrum.Of(g))];
        double total = Math.Sqrt(unit.Max(s => s.Chi1) * unit.Max(s => s.Chi2) / kappa);
        return [.. rated.Zip(unit, (g, s) => new RatedGraph(g.Graph, g.Rates) { Bounds = s }.Scale(total))];
    }

    /// <summary>The smallest uniform rates of one graph.</summary>
    public static RatedGraph Smallest(Graph graph, double kappa = RateValidator.Kappa) => Smallest([graph], kappa)[0];
}
