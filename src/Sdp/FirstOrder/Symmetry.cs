using Gossip.Topology;
using Gossip.Topology.Spectra;

namespace Gossip.Sdp.FirstOrder;

/// <summary>
/// Recognises graphs whose edges fall into a few orbits, such as tori, hypercubes and circulants. Edges of an orbit have the same cost, R_e and |Ge|² at
/// equal rates. No proof rests on this: it only says that quasi-Newton steps, which keep every symmetry, have few unknowns.
/// </summary>
internal static class Symmetry
{
    private const int MostOrbits = 16, MostDegree = 60;
    private const double MostWork = 1e9, Same = 1e-7;

    public static bool HasFewOrbits(RateProgram program)
    {
        Graph graph = program.Graph;
        double[] degrees = [.. Enumerable.Range(0, graph.Nodes).Select(i => (double)graph.Degree(i))], forms = new double[graph.Edges.Length];
        // where degrees are high, λ₂ may have more eigenvectors than are followed
        if (!AreFew(program.Costs) || degrees.Distinct().Count() > 2 || (degrees.Max() > MostDegree && graph.Nodes > SlowModes.Most)) return false;
        if (Elimination.Of(new(RatedGraph.Uniform(graph)), long.MaxValue, MostWork) is null) return false;
        Resistances green = new(graph);
        if (!green.Of([.. forms.Select(_ => 1.0)], forms) || !AreFew(forms)) return false;
        green.Slope(new double[forms.Length], masses: true, forms);
        return AreFew(forms);
    }

    private static bool AreFew(IEnumerable<double> numbers)
    {
        double[] sorted = [.. numbers.Select(Math.Abs).Order()];
        return sorted.Zip(sorted.Skip(1)).Count(pair => pair.Second > (1 + Same) * pair.First) < MostOrbits;
    }
}
