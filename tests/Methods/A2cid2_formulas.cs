using CsCheck;
using Gossip.Methods.Linear;
using Gossip.Topology;

namespace Gossip.Methods.Tests;

public class A2cid2_formulas
{
    [Fact]
    public void The_flow_is_the_exponential_of_the_papers_matrix() =>
        Gen.Select(Gen.Double[-2, 2], Gen.Double[-3, 2], (rate, time) => (Math.Pow(10, rate), Math.Pow(10, time))).Sample(c =>
        {
            (double eta, double time) = c;
            double[,] expected = MatrixExponential.Of(new[,] { { -eta, eta }, { eta, -eta } }, time), flow = new MixingFlow(eta).Matrix(time, 2);
            for (int r = 0; r < 2; r++)
                for (int k = 0; k < 2; k++) flow[r, k].ShouldBe(expected[r, k], 1e-12);
        });

    [Fact]
    public void Constants_on_a_ring_are_those_of_its_closed_form()
    {
        const int N = 16;
        TimeVaryingGraph ring = Ring(N);
        // unit rates: 1/χ₁ = 2 − 2cos(2π/n), and an edge's resistance is that of 1 beside n − 1 in parallel
        double chi1 = 1 / (2 - 2 * Math.Cos(2 * Math.PI / N)), chi2 = (N - 1.0) / N / 2;
        LinearMethod method = A2cid2.Create(0.1, ring.Chi1, ring.Chi2);
        method.ExchangeGain[0].ShouldBe(-0.5);
        method.ExchangeGain[1].ShouldBe(-0.5 * Math.Sqrt(chi1 / chi2), 1e-12);
        method.Flow.Matrix(1, 2)[0, 1].ShouldBe((1 - Math.Exp(-1 / Math.Sqrt(chi1 * chi2))) / 2, 1e-12);
    }

    [Fact]
    public void Events_keep_the_means_of_both_rows_equal()
    {
        LinearMethod method = A2cid2.Create(0.3, 5, 0.4);
        method.GradientGain[0].ShouldBe(method.GradientGain[1]);
        double[,] flow = method.Flow.Matrix(0.7, 2);
        (flow[0, 0] + flow[0, 1]).ShouldBe(1, 1e-15);
        (flow[1, 0] + flow[1, 1]).ShouldBe(1, 1e-15);
        (flow[0, 0] + flow[1, 0]).ShouldBe(1, 1e-15);
    }

    /// <summary>
    /// Without gradients, E (1/n) Σ|xᵢ − x̄|² of plain averaging decays at a rate between λ₂/2 (no exchange takes more
    /// than half of a difference's square) and λ₂ (the square of the mean); that of A²CiD² decays faster, at the same
    /// exchanges. Both from the equation of the second moments, of dense matrices.
    /// </summary>
    [Fact]
    public void Nodes_agree_faster_than_by_averaging_alone()
    {
        TimeVaryingGraph ring = Ring(Effort.Of(12, 16));
        double plain = Decay(GossipSgd.Create(1), ring), fast = Decay(A2cid2.Create(1, ring.Chi1, ring.Chi2), ring);
        plain.ShouldBeInRange(1 / (2 * ring.Chi1), 1 / ring.Chi1);
        fast.ShouldBeGreaterThan(1.5 * plain);
    }

    private static TimeVaryingGraph Ring(int n)
    {
        Graph graph = GraphSpec.Parse($"ring:{n}", 1);
        return TimeVaryingGraph.Constant(new RatedGraph(graph, [.. Enumerable.Repeat(1.0, graph.Edges.Length)]));
    }

    /// <summary>−d ln E (1/n) Σ|xᵢ − x̄|² / dt in the long run, from P' = AP + PAᵀ + Σ λₑ (MₑPMₑᵀ − P).</summary>
    private static double Decay(LinearMethod method, TimeVaryingGraph schedule)
    {
        RatedGraph graph = schedule.Graphs[0];
        int n = schedule.Nodes, rows = method.Rows.Length, size = n * rows;
        double[,] p = new double[size, size];
        // a start that holds every mode but the mean
        for (int i = 0; i < n; i++)
            for (int j = 0; j < n; j++)
                for (int r = 0; r < rows; r++)
                    for (int s = 0; s < rows; s++) p[i * rows + r, j * rows + s] = (i == j ? 1 : 0) - 1.0 / n;
        const double step = 0.02;
        double[,] flow = method.Flow.Matrix(step, rows);
        double before = 0, after = 0;
        for (int k = 0; k < 12 * n * n; k++)
        {
            before = after;
            p = Flowed(p, flow, n, rows);
            p = Exchanged(p, method, graph, rows, step);
            after = 0;
            for (int i = 0; i < n; i++) after += p[i * rows, i * rows];
        }
        return -Math.Log(after / before) / step;
    }

    private static double[,] Flowed(double[,] p, double[,] flow, int n, int rows)
    {
        if (rows == 1) return p;
        double[,] whole = new double[n * rows, n * rows];
        for (int i = 0; i < n; i++)
            for (int r = 0; r < rows; r++)
                for (int s = 0; s < rows; s++) whole[i * rows + r, i * rows + s] = flow[r, s];
        return MatrixExponential.Times(MatrixExponential.Times(whole, p), whole);
    }

    /// <summary>P + h·K(P) + h²/2·K²(P) + h³/6·K³(P) for the exchanges' part K of the equation.</summary>
    private static double[,] Exchanged(double[,] p, LinearMethod method, RatedGraph graph, int rows, double step)
    {
        double[,] sum = (double[,])p.Clone(), term = p;
        for (int order = 1; order <= 3; order++)
        {
            double[,] next = new double[p.GetLength(0), p.GetLength(0)];
            for (int e = 0; e < graph.Graph.Edges.Length; e++) AddExchange(next, term, method, graph.Graph.Edges[e], graph.Rates[e] * step / order, rows);
            term = next;
            for (int a = 0; a < p.GetLength(0); a++)
                for (int b = 0; b < p.GetLength(0); b++) sum[a, b] += term[a, b];
        }
        return sum;
    }

    /// <summary>next += c·(MPMᵀ − P), where M = I + u vᵀ: u is what an exchange adds, v reads w = mᵢ − mⱼ.</summary>
    private static void AddExchange(double[,] next, double[,] p, LinearMethod method, Edge edge, double c, int rows)
    {
        int size = p.GetLength(0);
        double[] u = new double[size], v = new double[size], pv = new double[size];
        for (int r = 0; r < rows; r++)
        {
            u[edge.I * rows + r] = method.ExchangeGain[r];
            u[edge.J * rows + r] = -method.ExchangeGain[r];
            v[edge.I * rows + r] = method.Message[r];
            v[edge.J * rows + r] = -method.Message[r];
        }
        double vpv = 0;
        for (int a = 0; a < size; a++)
        {
            for (int b = 0; b < size; b++) pv[a] += p[a, b] * v[b];
            vpv += v[a] * pv[a];
        }
        for (int a = 0; a < size; a++)
            for (int b = 0; b < size; b++) next[a, b] += c * (u[a] * pv[b] + pv[a] * u[b] + vpv * u[a] * u[b]);
    }
}
