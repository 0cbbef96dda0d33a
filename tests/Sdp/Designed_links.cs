using System.Globalization;
using Gossip.Core;
using Gossip.Sdp.Design;
using Gossip.Sdp.Proof;
using Gossip.Topology;

namespace Gossip.Sdp.Tests;

public class Designed_links
{
    /// <summary>Beside the best that a search in NumPy found, its bound, and what it gives for all pairs (data/README.md).</summary>
    [Theory]
    [InlineData("places-16.csv", 24, 1.244, 0.9327, 1.049)]
    [InlineData("places-16.csv", 32, 1.147, 0.9327, 1.049)]
    [InlineData("places-24.csv", 48, 1.223, 0.9136, 1.023)]
    public void Are_at_least_as_good_as_those_of_another_search(string places, int links, double designed, double bound, double all)
    {
        LinkDesign design = LinkDesigner.Solve(new(Square(places), links, 6), new(Effort.Of(links < 32 ? 30_000 : 5000, 100_000)));
        design.Plan.ShouldBeCertified().Value.ShouldBeLessThan(designed);
        design.Plan.Rated.Rates.Length.ShouldBeLessThanOrEqualTo(links);
        design.Plan.Design!.Bound.ShouldBeInRange(bound, design.All!.Value);
        design.All.Value.ShouldBeInRange(0.99 * all, all);
        design.Rivals.Select(rival => rival.Name).ShouldBe(["ring", "tree and shortest links", "random regular"]);
    }

    [Fact]
    public void Have_the_loads_that_NumPy_gives_for_its_own_links()
    {
        Candidates square = Square("places-16.csv");
        foreach (IGrouping<string, string[]> graph in File.ReadLines(Data("design-places-links.csv")).Skip(2).Select(line => line.Split(',')).GroupBy(cells => cells[0]))
        {
            RateProgram program = square.Program(graph.Select(cells => new Edge((int)Number(cells[1]), (int)Number(cells[2]))), RateObjective.Time, graph.Key);
            string[][] rows = [.. graph.OrderBy(cells => Edge.Between((int)Number(cells[1]), (int)Number(cells[2])))];
            Load.Busiest(new(program.Graph, [.. rows.Select(cells => Number(cells[4]))]), program.Costs).ShouldBeNear(Number(rows[0][5]), 1e-6);
            RatePlanner.Solve(program).Value.ShouldBeInRange(0.99 * Number(rows[0][5]), Number(rows[0][5]));
        }
    }

    [Theory]
    [InlineData(RateObjective.Time), InlineData(RateObjective.Communications), InlineData(RateObjective.Connectivity), InlineData(RateObjective.Resistance)]
    public void Of_a_small_problem_are_the_best_of_all_and_no_set_passes_the_bound(RateObjective objective)
    {
        Candidates five = Square("places-16.csv", first: 5);
        Edge[] pairs = [.. five.All];
        (int Links, int Degree, double Value)[] all = [.. Enumerable.Range(0, 1 << pairs.Length).Where(set => int.PopCount(set) is 4 or 5 or 10)
            .Select(set => five.Program(pairs.Where((_, e) => (set >> e & 1) == 1), objective, "")).Where(program => program.Graph.IsConnected())
            .Select(program => (program.Graph.Edges.Length, Enumerable.Range(0, 5).Max(program.Graph.Degree), RatePlanner.Solve(program, new(1e-7, Drop: false)).Value))];
        double sign = objective == RateObjective.Connectivity ? -1 : 1;
        double[] allowed = [.. all.Where(one => one is { Links: <= 5, Degree: <= 3 }).Select(one => sign * one.Value)];

        LinkDesign design = LinkDesigner.Solve(new(five, 5, 3, objective), new(2000));
        design.Tried.ShouldBe(allowed.Length);
        design.Plan.ShouldBeCertified().Value.ShouldBeNear(sign * allowed.Min(), 2e-6);
        (sign * design.Plan.Design!.Bound).ShouldBeLessThanOrEqualTo(all.Min(one => sign * one.Value));
    }

    [Fact]
    public void Between_alike_nodes_are_the_Petersen_graph_and_the_bound_is_the_complete_one()
    {
        LinkDesign design = LinkDesigner.Solve(new(new(new Graph(10, []), new ExchangeTimes()), 15, 5), new(5000));
        design.Plan.Value.ShouldBeNear(Math.Sqrt(2.7), 1e-8);
        design.Plan.Design!.Bound.ShouldBeNear(9 / (10 * Math.Sqrt(0.5)), 1e-5);
    }

    [Fact]
    public void Depend_on_seed_and_steps_alone()
    {
        DesignProblem problem = new(Square("places-16.csv"), 22, 5);
        string Links(ulong seed) => string.Join(' ', LinkDesigner.Solve(problem, new(2000, seed) { Compares = false }).Plan.Program.Graph.Edges);
        Links(3).ShouldBe(Links(3));
        Links(3).ShouldNotBe(Links(4));
    }

    [Fact]
    public void Keep_all_limits_of_any_problem() => Effort.Seeds(400, seed =>
    {
        Draws draws = new CounterStream(seed, RandomStreamId.Test).From();
        Graph listed = GraphSpec.Parse($"erdos-renyi:{3 + draws.Below(10)},p=0.6", seed);
        Candidates candidates = draws.Below(2) == 0 ? Square("places-16.csv", listed.Nodes)
            : new(listed, [.. listed.Edges.Select(_ => Math.Exp(draws.Normal()))], [.. listed.Edges.Select(_ => draws.Uniform())]);
        DesignProblem problem = new(candidates, listed.Nodes + 1 + draws.Below(listed.Nodes), listed.Nodes / 2 + 3, (RateObjective)draws.Below(4)) { Kept = [.. listed.Edges.Take(draws.Below(3))] };
        if (draws.Below(2) == 0) problem = problem with { Price = LinkDesigner.LeastPrice(problem) * (1 + draws.Uniform()) };
        Plan plan = LinkDesigner.Solve(problem, new(300, seed)).Plan;
        Certificate.Check(PlanFile.Parse(PlanFile.ToJson(plan), "design")).Complaints.ShouldBeEmpty();
        problem.Burden(plan.Design!.Bound).ShouldBeLessThanOrEqualTo(problem.Burden(plan.Value) * (1 + 1e-9));
    });

    /// <summary>Every move that is allowed leads back to the shortest tree, and succeeds. Their number per step once grew without end.</summary>
    [Fact]
    public void Are_the_shortest_tree_at_the_least_price()
    {
        DesignProblem problem = new(Square("places-24.csv"), 40, 6);
        LinkDesigner.Solve(problem with { Price = LinkDesigner.LeastPrice(problem) }, new(30_000)).Plan.Program.Graph.Edges.Length.ShouldBe(23);
    }

    [Fact]
    public void Have_no_proof_after_a_change()
    {
        Plan plan = LinkDesigner.Solve(new(Square("places-16.csv", 8), 12, 4), new(500)).Plan;
        (DesignProof proof, DesignProblem problem) = (plan.Design!, plan.Design!.Problem);
        Edge other = problem.Candidates.All.Except(plan.Program.Graph.Edges).First();
        foreach ((DesignProof forged, string complaint) in ((DesignProof, string)[])[
            (proof with { Bound = 1.001 * proof.Bound }, "design.bound"), (proof with { Alpha = -proof.Alpha }, "negative"), (proof with { Z = [proof.Z[0]] }, "design.bound"),
            (proof with { Z = [[.. Enumerable.Repeat(0.1, 8)]], Bound = plan.Value }, "design.bound"), (proof with { Z = [[.. proof.Z[0].Select(z => 1e160 * z)]], Alpha = 1000, Bound = 1000 }, "these links pass"),
            (proof with { Problem = problem with { Links = 9 } }, "more than 9 links"), (proof with { Problem = problem with { Degree = 2 } }, "more than 2 links"),
            (proof with { Problem = problem with { Price = 0.1 } }, "cost more"), (proof with { Problem = problem with { Kept = [other] } }, "has to stay"),
            (proof with { Problem = problem with { Candidates = new(problem.Candidates.Graph, new ExchangeTimes(1, 5, 1)) } }, "another time")])
            string.Join("; ", Certificate.Check(plan with { Design = forged }).Complaints).ShouldContain(complaint);
    }

    [Fact]
    public void Are_the_best_so_far_when_the_search_is_stopped()
    {
        using CancellationTokenSource stop = new();
        DesignOptions options = new(1_000_000_000) { Stop = stop.Token, Told = _ => stop.Cancel() };
        Certificate.Check(LinkDesigner.Solve(new(Square("places-24.csv"), 40, 6), options).Plan).Complaints.ShouldBeEmpty();
    }

    private static Candidates Square(string file, int first = int.MaxValue)
    {
        Place[] places = [.. GraphFile.Read(Data(file), isPart: true).Graph.Places.Take(first)];
        return new(new Graph(places.Length, []) { Places = [.. places] }, new ExchangeTimes(1, 0.2, 1));
    }

    private static string Data(string file) => Path.Combine(AppContext.BaseDirectory, "data", file);

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);
}
