using System.Collections.Immutable;
using Gossip.Sdp.Mixing;
using Gossip.Topology;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Sdp.Proof;

/// <summary>Checks a <see cref="MixingPlan"/> from its edges, all eigenvalues of its W and its dual point, without code of the solver.</summary>
internal static class MixingCertificate
{
    private const double Feasible = 1e-10;

    /// <summary>Everything in the plan that does not hold, and the numbers as computed here.</summary>
    public static Verdict Check(MixingPlan plan)
    {
        Findings findings = new();
        Graph graph = plan.Graph;
        if (!plan.Weights.Concat(plan.Prices).Concat(plan.Slow.Concat(plan.Alternating).SelectMany(z => z)).All(double.IsFinite) || plan.Prices.Any(p => p < 0))
            return new(["a number is not finite, or a price is negative"], double.NaN, double.NaN, double.NaN, []);
        bool isMixing = plan.Objective == MixingObjective.FastestMixing;
        Matrix<double> w = Matrix(graph, plan.Weights);
        if (isMixing && w.Exists(x => x < -Feasible)) findings.Add("a weight is negative, or the weights of a node add up to more than 1");

        double second = EdgeLoads.Trace(plan.Alternating), sum = 2 * second + (isMixing ? plan.Prices.Sum() : 0);
        foreach ((int i, int j) in graph.Edges)
        {
            double d = Form(plan.Slow, i, j) - Form(plan.Alternating, i, j);
            sum += isMixing ? Math.Max(0, d - plan.Prices[i] - plan.Prices[j]) : Math.Abs(d);
        }
        double value = Rho(w), bound = Math.Max(0, 1 - sum / (EdgeLoads.Trace(plan.Slow) + second));
        if (!(value < 1)) findings.Add("the weights do not converge to the mean");
        // 1 − ρ is tiny on long paths, so nine digits of ρ would say too little
        findings.Compare("value", plan.Value, value, 1e-12 + 1e-9 * (1 - value));
        findings.Compare("bound", plan.Bound, bound, 1e-12 + 1e-9 * (1 - bound));
        findings.Compare("metropolis", plan.Metropolis, Rho(Matrix(graph, [.. graph.Edges.Select(edge => 1.0 / Math.Max(graph.Degree(edge.I), graph.Degree(edge.J)))])), 1e-9);
        findings.Compare("usual", plan.Usual, Rho(Matrix(graph, MixingWeights.AsRates(graph).Rates)), 1e-9);
        return new([.. findings.Sentences], value, bound, Math.Abs(value - bound) / (1 - value), [.. findings.Compared]);
    }

    private static Matrix<double> Matrix(Graph graph, ImmutableArray<double> weights)
    {
        Matrix<double> w = Matrix<double>.Build.DenseIdentity(graph.Nodes);
        for (int e = 0; e < weights.Length; e++)
        {
            (int i, int j) = graph.Edges[e];
            w[i, j] = w[j, i] = weights[e];
            w[i, i] -= weights[e];
            w[j, j] -= weights[e];
        }
        return w;
    }

    private static double Rho(Matrix<double> w) => (w - 1.0 / w.RowCount).Evd(Symmetricity.Symmetric).EigenValues.Max(v => Math.Abs(v.Real));

    private static double Form(ImmutableArray<ImmutableArray<double>> rows, int i, int j) => rows.Sum(z => (z[i] - z[j]) * (z[i] - z[j]));
}
