using Gossip.Core;
using Gossip.Topology.Spectra;

namespace Gossip.Topology.Generators;

/// <summary>
/// MATCHA (Wang, Sahu, Yang, Joshi and Kar, 2019) with a budget C on any graph. The edges fall into M matchings, and matching j is active with probability p_j.
/// The p_j maximise λ₂(Σ p_j L_j) with Σ p_j = CM, and all active edges have the weight α that contracts best in the mean square.
/// A cycle has 32 rounds; the seed draws in which 32p_j of them, and at least one, a matching is active.
/// </summary>
[Choice("matcha", "the matchings of a graph, each active at random; a fraction of the exchanges (Wang et al., 2019)")]
internal sealed class Matcha : GraphGenerator
{
    private const int Cycle = 32, Steps = 120;

    public override IReadOnlyList<string> Examples => ["matcha:0.5,torus:4x4", "matcha:0.5,torus:8x8"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given) => Of(Make(given).Graph);

    public override GraphFile Make(GraphArguments given)
    {
        (double budget, GraphFile file) = given.ShareOfGraph();
        Graph graph = file.Graph;
        int[] colours = EdgeColouring.Of(graph);
        double[] p = Probabilities(graph, colours, budget);
        Draws draws = new CounterStream(given.Seed, RandomStreamId.Graph, RandomGraphs.Attempts).From();
        bool[][] isActive = [.. p.Select(share => Enumerable.Range(0, Cycle).Select(t => t < Math.Max(1, Math.Round(share * Cycle))).ToArray())];
        foreach (bool[] turns in isActive) draws.Shuffle<bool>(turns);
        // what is best in the mean may be too much for one cycle
        for (double α = Weight(graph, colours, p); ; α *= 0.9)
        {
            MixingRounds rounds = new(graph.Nodes, Enumerable.Range(0, Cycle).Select(t => graph.Edges.Where((_, e) => isActive[colours[e]][t]).SelectMany(e => Share.Both(e.I, e.J, α))), given.Place);
            if (rounds.Left <= 1)
                return (
                    file with
                    {
                        Graph = new(graph.Nodes, graph.Edges, given.Text) { Names = graph.Names, Places = graph.Places },
                        Notes = [.. file.Notes, Spent(given.Text, isActive, colours)],
                    }
                ).With(rounds);
        }
    }

    /// <summary>
    /// The budget that a cycle spends. Whole rounds, and at least one for each matching, make it differ from the budget that was asked
    /// for.
    /// </summary>
    private static string Spent(string name, bool[][] isActive, int[] colours)
    {
        double[] shares = [.. isActive.Select(turns => (double)turns.Count(active => active) / Cycle)];
        double budget = shares.Average(), sent = 100 * colours.Average(colour => shares[colour]);
        return FormattableString.Invariant(
            $"{name} spends a budget of {budget:0.###} in its cycle of {Cycle} rounds, and sends {sent:0.#} % of the graph's exchanges");
    }

    /// <summary>By projected supergradients, with steps that shrink.</summary>
    public static double[] Probabilities(Graph graph, int[] colours, double budget)
    {
        double[] p = [.. Enumerable.Repeat(budget, colours.Max() + 1)], best = p;
        double most = 0;
        for (int step = 0; step < Steps; step++)
        {
            Laplacian mean = Rated(graph, colours, p);
            Eigenpair slowest = Spectrum.Second(mean, LaplacianSolver.For(mean));
            if (1 / slowest.Value > most * (1 + 1e-9)) (most, best) = (1 / slowest.Value, p);
            double[] slope = new double[p.Length];
            foreach ((int e, Edge edge) in graph.Edges.Index()) slope[colours[e]] += Math.Pow(slowest.Vector[edge.I] - slowest.Vector[edge.J], 2);
            double length = budget * Math.Pow(0.96, step) / slope.Max();
            double[] moved = [.. p.Zip(slope, (share, up) => share + length * up)];
            double cut = Root(0, budget, cut => moved.Average(share => Math.Clamp(share - cut, budget / 100, 1)) < budget);
            p = [.. moved.Select(share => Math.Clamp(share - cut, budget / 100, 1))];
        }
        return best;
    }

    /// <summary>The α with the least λ_max of E[W²] = I − 2αL̄ + α²(L̄² + 2L̃), where L̄ = Σ p_j L_j and L̃ = Σ p_j(1 − p_j)L_j; six digits, which all machines agree on.</summary>
    public static double Weight(Graph graph, int[] colours, double[] p)
    {
        Laplacian mean = Rated(graph, colours, p), spread = Rated(graph, colours, [.. p.Select(share => share * (1 - share))]);
        double[] once = new double[graph.Nodes], twice = new double[graph.Nodes], noise = new double[graph.Nodes];
        return Math.Round(Root(0, 1, α =>
        {
            double[] worst = Eigenpair.Largest((x, y) =>
            {
                Multiply(x);
                for (int i = 0; i < y.Length; i++) y[i] = 2 * x[i] - 2 * α * once[i] + α * α * (twice[i] + 2 * noise[i]);
            }, graph.Nodes, 1e-8).Vector;
            Multiply(worst);
            // whether the eigenvalue rises with α
            return α * (Reals.Dot(worst, twice) + 2 * Reals.Dot(worst, noise)) > Reals.Dot(worst, once);
        }), 6);

        void Multiply(ReadOnlySpan<double> x)
        {
            mean.Multiply(x, once);
            mean.Multiply(once, twice);
            spread.Multiply(x, noise);
        }
    }

    private static Laplacian Rated(Graph graph, int[] colours, double[] rates) => new(new RatedGraph(graph, [.. colours.Select(colour => rates[colour])]));

    /// <summary>Where a condition begins to hold, by bisection.</summary>
    private static double Root(double low, double high, Func<double, bool> holds)
    {
        for (int k = 0; k < 30; k++) (low, high) = holds((low + high) / 2) ? (low, (low + high) / 2) : ((low + high) / 2, high);
        return high;
    }
}
