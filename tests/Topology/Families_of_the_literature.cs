using System.Globalization;
using Gossip.Core;
using Gossip.Topology.Generators;
using Gossip.Topology.Spectra;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Topology.Tests;

/// <summary>Against tables that independent programs computed, and closed forms.</summary>
public sealed class Families_of_the_literature
{
    [Fact]
    public void Fixed_graphs_have_the_reference_spectra()
    {
        foreach (string[] row in Rows("fixed-graphs"))
        {
            Graph graph = Check.Graph(row[0].StartsWith("fat-tree", StringComparison.Ordinal) ? $"{row[0]},switches" : row[0]);
            RatedGraph rated = RatedGraph.Uniform(graph, graph.Edges.Length);
            int[] degrees = [.. Enumerable.Range(0, graph.Nodes).Select(graph.Degree)];
            double[] found = [graph.Nodes, graph.Edges.Length, degrees.Min(), degrees.Max(), Spectrum.Of(rated).Lambda2, LaplacianRange.Of(rated).Greatest, Spectrum.Of(rated).Chi2, Check.T(graph)];
            found.ShouldBe(row.Skip(1).Select(Number), 1e-8, row[0]);
        }
    }

    [Fact]
    public void Base_graphs_have_the_reference_rounds_and_end_with_exact_consensus()
    {
        foreach (string[] row in Rows("base-graph-rounds"))
        {
            (MixingRounds full, MixingRounds simple) = (Rounds($"base:{row[0]},{row[1]}"), Rounds($"base:{row[0]},k={row[1]},simple"));
            ((double[])[full.Count, full.Degree, full.Laplacians.Sum(round => round.Traffic().Pairs), simple.Count]).ShouldBe(row.Skip(2).Select(Number), string.Join(',', row));
            (full.Left, simple.Left, full.IsDirected).ShouldBe((0, 0, false));
        }
    }

    [Fact]
    public void Base_graphs_have_the_reference_weights()
    {
        foreach (IGrouping<string, string[]> rows in Rows("base-graph-weights").GroupBy(row => $"base:{row[0]},{row[1]}"))
        {
            MixingRounds rounds = Rounds(rows.Key);
            (from t in Enumerable.Range(0, rounds.Count) from s in rounds.Shares(t) where s.From < s.To select FormattableString.Invariant($"{t + 1},{s.From},{s.To},{s.Weight:G12}"))
                .ShouldBe(rows.Select(row => string.Join(',', row[2..])), ignoreOrder: true);
        }
    }

    [Fact]
    public void A_cycle_leaves_what_the_reference_says()
    {
        foreach (string[] row in Rows("schedules"))
        {
            MixingRounds rounds = Rounds(row[0].Split('-') is ["base", var b] ? $"base:{row[1]},{Number(b) - 1}" : $"{row[0]}:{row[1]}");
            ((double[])[rounds.Count, rounds.Left, rounds.Laplacians.Sum(round => round.Traffic().Messages) / Number(row[1])]).ShouldBe(row.Skip(2).Select(Number), 1e-4, string.Join(',', row));
        }
    }

    [Theory]
    [InlineData("one-peer-hypercube:4", 4), InlineData("cuboid:60,4", 3), InlineData("de-bruijn:3^3", 3), InlineData("equistatic:5,1+2+3+4,directed", 1)]
    public void The_product_of_an_exact_cycle_is_the_mean(string text, int count)
    {
        MixingRounds rounds = Rounds(text);
        rounds.Count.ShouldBe(count);
        Enumerable.Range(0, count).Select(t => Dense(rounds, t)).Aggregate((product, next) => next * product).Enumerate().ShouldAllBe(entry => Math.Abs(entry - 1.0 / rounds.Nodes) < 1e-14);
    }

    [Fact]
    public void EquiTopo_contracts_as_the_reference_says()
    {
        foreach (string[] row in Rows("equitopo"))
        {
            int n = (int)Number(row[0]);
            Rounds($"equistatic:{n},shifts={row[1].Replace(' ', '+')}").Left.ShouldBeNear(Number(row[2]), 1e-9);
            MixingRounds all = new(n, from shift in Enumerable.Range(1, n - 1) from start in Enumerable.Range(0, n) select EquiDyn.Pairs(n, shift, start, 0.5 * (n - 1) / n));
            SecondOfMeanSquare(all).ShouldBeNear(Number(row[3]), 1e-9);
        }
        SecondOfMeanSquare(Rounds("equidyn:8,rounds=2000")).ShouldBe(0.5078125, 0.03);
        SecondOfMeanSquare(Rounds("equidyn:8,directed,rounds=2000")).ShouldBe(7 / 16.0, 0.03);
    }

    [Fact]
    public void The_bound_on_lambda2_is_that_of_the_linear_program_and_Moore_graphs_attain_it()
    {
        foreach (string[] row in Rows("degree-bounds").Concat(Rows("designed"))) DegreeBound.Lambda2((int)Number(row[0]), (int)Number(row[1])).ShouldBe(Number(row[^1]), 3e-5, string.Join(',', row));
        ((double[])[DegreeBound.Lambda2(10, 3), DegreeBound.Lambda2(14, 3), DegreeBound.Lambda2(5, 4)]).ShouldBe([2, 3 - Math.Sqrt(2), 5], 1e-12);
    }

    [Fact]
    public void Designed_graphs_are_at_least_as_good_as_those_of_the_reference()
    {
        foreach (string[] row in Rows("designed").Where(row => Effort.IsFull || Number(row[0]) <= 20))
        {
            Graph graph = Check.Graph($"designed:{row[0]},{row[1]}");
            Enumerable.Range(0, graph.Nodes).ShouldAllBe(node => graph.Degree(node) == Number(row[1]));
            Spectrum.Of(RatedGraph.Uniform(graph, graph.Edges.Length)).Lambda2.ShouldBeInRange(Number(row[2]) - 1e-7, Number(row[3]));
        }
    }

    [Fact]
    public void Random_families_have_the_expected_numbers_of_edges()
    {
        Graph[] Some(string text) => [.. Enumerable.Range(0, 60).Select(seed => Check.Graph(text, (ulong)seed))];
        Some("scale-free:64").ShouldAllBe(graph => graph.Edges.Length == 2 * 62 && graph.IsConnected());
        // a hub grows as the root of n; attached evenly it would have 9 edges
        Some("scale-free:64").Average(graph => graph.Degree(0)).ShouldBeGreaterThan(12);
        Some("blocks:4x16,0.5,0.05").Average(graph => graph.Edges.Length).ShouldBe(4 * 0.5 * 120 + 0.05 * 256 * 6, 6);
        Some("kleinberg:8x8").ShouldAllBe(graph => graph.Edges.Length > 112 && graph.Edges.Length <= 112 + 64);
        Some("kleinberg:8,100").ShouldAllBe(graph => graph.Edges.Length == 112);
    }

    [Fact]
    public void The_hosts_of_a_fat_tree_are_2_or_4_or_6_hops_apart() =>
        GraphSpec.Resolve("fat-tree:4", 1, "").Times!.Value.CountBy(hops => hops).Select(count => (count.Key, count.Value)).ShouldBe([(2.0, 8), (4, 16), (6, 96)]);

    [Theory]
    [InlineData("petersen"), InlineData("complete:9"), InlineData("erdos-renyi:40,0.4"), InlineData("scale-free:60,3")]
    public void Edges_fall_into_at_most_one_matching_more_than_the_degree(string text)
    {
        Graph graph = Check.Graph(text);
        int[] colours = EdgeColouring.Of(graph);
        colours.Max().ShouldBeLessThanOrEqualTo(Enumerable.Range(0, graph.Nodes).Max(graph.Degree));
        graph.Edges.Zip(colours).SelectMany(each => new[] { (each.First.I, each.Second), (each.First.J, each.Second) }).ShouldBeUnique();
    }

    [Fact]
    public void Matcha_finds_the_known_probabilities_and_weights()
    {
        // on a path of 4, λ₂ = a + b − √(a² + b²) with a for the outer edges and b for the middle one
        Matcha.Probabilities(Check.Graph("path:4"), [0, 1, 0], 0.4).ShouldBe([0.4, 0.4], 0.01);
        Graph barbell = Check.Graph("barbell:8");
        int[] colours = EdgeColouring.Of(barbell);
        double[] p = Matcha.Probabilities(barbell, colours, 0.3);
        (p.Average(), p[colours[barbell.IndexOf(3, 4)]]).ShouldSatisfyAllConditions(found => found.Item1.ShouldBe(0.3, 1e-6), found => found.Item2.ShouldBe(p.Max()));
        // with all matchings active, the best constant weight is 2/(λ₂ + λ_max)
        Rounds("matcha:1,hypercube:3").Shares(5).ShouldAllBe(share => Math.Abs(share.Weight - 0.25) < 1e-5);
    }

    [Fact]
    public void Every_family_has_examples_of_about_16_and_64_nodes()
    {
        foreach (Entry family in Catalogue.Of<GraphGenerator>().Where(family => family.Name != "petersen" && (Effort.IsFull || family.Name is not ("designed" or "matcha"))))
        {
            Graph[] graphs = [.. ((GraphGenerator)family.Make(_ => null)).Examples.Select(text => Check.Graph(text))];
            graphs.Select(graph => Math.Log2(graph.Nodes)).ShouldBe([4, 6], 0.35, family.Name);
            graphs.ShouldAllBe(graph => graph.IsConnected() && graph.Name.StartsWith(family.Name + ":", StringComparison.Ordinal));
        }
    }

    private static double SecondOfMeanSquare(MixingRounds rounds) => (Enumerable.Range(0, rounds.Count).Select(t => Dense(rounds, t)).Select(w => w.TransposeThisAndMultiply(w)).Aggregate((a, b) => a + b) / rounds.Count)
        .Evd(Symmetricity.Symmetric).EigenValues[^2].Real;

    private static Matrix<double> Dense(MixingRounds rounds, int round)
    {
        Matrix<double> w = Matrix<double>.Build.DenseIdentity(rounds.Nodes);
        foreach ((int from, int to, double weight) in rounds.Shares(round)) (w[to, from], w[to, to]) = (weight, w[to, to] - weight);
        return w;
    }

    private static MixingRounds Rounds(string text) => GraphSpec.Resolve(text, 1, "").Rounds!;

    private static IEnumerable<string[]> Rows(string file) => File.ReadLines(Path.Combine(Reference.Folder, "families", file + ".csv")).Skip(2).Select(line => line.Split(','));

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);
}
