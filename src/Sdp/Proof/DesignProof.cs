using System.Collections.Immutable;
using Gossip.Sdp.Design;
using Gossip.Topology;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Sdp.Proof;

/// <summary>
/// A dual point that bounds every choice of candidates, with any rates. Let Z ⪰ 0 have trace 1 on the vectors of sum zero, z = eᵀZe,
/// and c = ℓ; for time c = ℓ(w_i + w_j)/Σw. Maxima are over all candidates:
/// <code>
/// time, communications:  value ≥ √(2(n − 1)/κ) / max (αz + 1/α)/c
/// connectivity:          λ₂ ≤ max z/c
/// resistance:            n Tr Λ⁺ ≥ n (Tr √Z)² / max z/c
/// </code>
/// The first uses Foster's theorem, by which χ₂ ≥ (n − 1)/2Σλ. None of them knows the limits on links, degrees or prices.
/// </summary>
/// <param name="Problem">The question.</param>
/// <param name="W">w ≥ 0 by node for time; else empty.</param>
/// <param name="Z">Rows z_k of n numbers: Z is a multiple of Σ z_k z_kᵀ. Without any it is Π/(n − 1).</param>
/// <param name="Alpha">α &gt; 0.</param>
internal sealed record DesignProof(DesignProblem Problem, ImmutableArray<double> W, ImmutableArray<ImmutableArray<double>> Z, double Alpha)
{
    /// <summary>What is claimed: from below, for connectivity from above.</summary>
    public double Bound { get; init; }

    /// <summary>What it proves, by one pass over the candidates.</summary>
    public double Proves()
    {
        IEnumerable<(double Z, double Cost)> terms = Terms(Problem.Candidates.All);
        return Problem.Objective switch
        {
            RateObjective.Connectivity => Most(terms.Select(term => term.Z / term.Cost)),
            RateObjective.Resistance => Problem.Nodes * SquaredRootTrace() / Most(terms.Select(term => term.Z / term.Cost)),
            _ => Math.Sqrt(2 * (Problem.Nodes - 1) / RateValidator.Kappa) / Q(terms, Alpha),
        };
    }

    internal static double Q(IEnumerable<(double Z, double Cost)> terms, double alpha) => Most(terms.Select(term => (alpha * term.Z + 1 / alpha) / term.Cost));

    internal IEnumerable<(double Z, double Cost)> Terms(IEnumerable<Edge> links)
    {
        double[][] rows = Centred();
        double trace = rows.Sum(row => row.Sum(x => x * x)), sum = W.Sum();
        foreach ((int i, int j) in links)
        {
            double z = 0;
            foreach (double[] row in rows) z += (row[i] - row[j]) * (row[i] - row[j]);
            yield return (Z.IsEmpty ? 2.0 / (Problem.Nodes - 1) : z / trace, Problem.Candidates.Time(i, j) * (W.IsEmpty ? 1 : (W[i] + W[j]) / sum));
        }
    }

    /// <summary>Whether a plan's links are candidates within the limits.</summary>
    internal void Check(Plan plan, Findings findings)
    {
        Graph graph = plan.Program.Graph;
        bool areCandidates = graph.Edges.Select((link, e) => Math.Abs(Problem.Candidates.Time(link) / plan.Program.Costs[e] - 1) <= 1e-9).All(isSame => isSame);
        if (!areCandidates) findings.Add("a link is no candidate, or has another time");
        if (graph.Edges.Length > Problem.Links) findings.Add($"the design has more than {Problem.Links} links");
        if (Enumerable.Range(0, graph.Nodes).Max(graph.Degree) > Problem.Degree) findings.Add($"a node has more than {Problem.Degree} links");
        if (Problem.Kept.Except(graph.Edges).Any()) findings.Add("a link that has to stay is missing");
        if (areCandidates && Problem.PriceOf(graph.Edges) > Problem.Price * (1 + 1e-9)) findings.Add("the links cost more than the limit");
        if (plan.Program.Kappa != RateValidator.Kappa) findings.Add("a design needs kappa = 0.5");
        if (!(Problem.Burden(Bound) <= Problem.Burden(plan.Value) * (1 + 1e-9))) findings.Add("these links pass design.bound");
        if (!(Alpha > 0) || W.Any(w => !(w >= 0))) findings.Add("a number of the design's dual point is negative");
    }

    /// <summary>The largest, and NaN if any is.</summary>
    private static double Most(IEnumerable<double> values) => values.Aggregate(Math.Max);

    /// <summary>The rows without their means, the largest difference at 1: neither rounding nor overflow may add to the trace. Constant rows alone give NaN.</summary>
    private double[][] Centred()
    {
        double unit = Z.Select(row => row.Max() - row.Min()).DefaultIfEmpty().Max();
        return [.. Z.Select(row => row.Select(x => (x - row[0]) / unit).ToArray()).Select(row => (Row: row, Mean: row.Average())).Select(one => one.Row.Select(x => x - one.Mean).ToArray())];
    }

    private double SquaredRootTrace()
    {
        if (Z.IsEmpty) return Problem.Nodes - 1;
        if (Centred() is var rows && rows.Any(row => !row.All(double.IsFinite))) return double.NaN;
        Vector<double> roots = Matrix<double>.Build.DenseOfRowArrays(rows).Svd(computeVectors: false).S;
        return roots.Sum() * roots.Sum() / roots.DotProduct(roots);
    }
}
