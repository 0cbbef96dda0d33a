using Gossip.Core;
using Gossip.Topology;

namespace Gossip.Sdp.Tests;

/// <summary>The first-order method where the interior point can say what is right.</summary>
public class FirstOrderTests
{
    private const double Gap = 0.01;

    private static readonly SolverOptions Large = new() { MostDenseEdges = 0, LargeGap = Gap };

    public static TheoryData<string, RateObjective> Cases => new(
        from graph in Effort.Of<string[]>(["geometric:60,r=0.25", "erdos-renyi:60,p=0.1", "grid:7x9", "barbell:16", "tree:63"], ["geometric:150,r=0.15", "erdos-renyi:150,p=0.05", "grid:12x15", "barbell:30", "tree:127"])
        from objective in Enum.GetValues<RateObjective>()
        select (graph, objective));

    private static void ShouldBeHonest(Plan plan, double gap)
    {
        Verdict verdict = Certificate.Check(PlanFile.Parse(PlanFile.ToJson(plan), "plan"));
        string.Join("; ", verdict.Complaints).ShouldBe("");
        verdict.Gap.ShouldBe(plan.Gap, 1e-8);
        plan.Gap.ShouldBeInRange(0, gap);
    }

    private static void ShouldEnclose(Plan plan, Plan optimum)
    {
        int sign = plan.Program.Objective == RateObjective.Connectivity ? -1 : 1;
        (sign * (plan.Value / optimum.Value - 1)).ShouldBeInRange(-1e-8, Gap);
        (sign * (1 - plan.Bound / optimum.Value)).ShouldBeInRange(-1e-8, Gap);
    }

    [Theory]
    [MemberData(nameof(Cases))]
    public void Value_and_bound_enclose_the_optimum_of_the_interior_point(string text, RateObjective objective)
    {
        RateProgram program = new(Check.Graph(text), objective);
        Plan plan = RatePlanner.Solve(program, Large);
        ShouldBeHonest(plan, Gap);
        ShouldEnclose(plan, RatePlanner.Solve(program, new(Gap: 1e-8, Drop: false)));
    }

    [Theory]
    [LongData(RateObjective.Communications)]
    [InlineData(RateObjective.Connectivity)]
    [InlineData(RateObjective.Resistance)]
    public void Costs_caps_and_budgets_are_kept_exactly(RateObjective objective)
    {
        Graph graph = Check.Graph(Effort.Of("geometric:60,r=0.25", "geometric:100,r=0.2"));
        Draws draws = new CounterStream(5, RandomStreamId.Solver, 8).From();
        double[] costs = [.. graph.Edges.Select(_ => Math.Exp(0.5 * draws.Normal()))];
        Plan free = RatePlanner.Solve(new RateProgram(graph, objective, costs: [.. costs]), new(Gap: 1e-4));
        double mean = free.Rated.Rates.Average();
        double[] load = new double[graph.Nodes];
        for (int e = 0; e < costs.Length; e++)
        {
            load[graph.Edges[e].I] += free.Rated.Rates[e];
            load[graph.Edges[e].J] += free.Rated.Rates[e];
        }
        RateProgram program = new(graph, objective, 0.5, [.. costs],
            [.. free.Rated.Rates.Select(r => r > 3 * mean ? 0.9 * r : double.PositiveInfinity)],
            [.. load.Select((b, i) => i % 3 == 0 ? 0.95 * b : double.PositiveInfinity)]);
        Plan plan = RatePlanner.Solve(program, Large);
        ShouldBeHonest(plan, Gap);
        Plan optimum = RatePlanner.Solve(program, new(Gap: 1e-8, Drop: false));
        ShouldEnclose(plan, optimum);
        // the limits bind, or this would say nothing
        Math.Abs(optimum.Value / free.Value - 1).ShouldBeGreaterThan(1e-3);
    }

    [Theory]
    [InlineData(RateObjective.Connectivity, 1.2, 1)]
    [InlineData(RateObjective.Resistance, 1, 0.4)]
    public void Caps_on_every_edge_are_no_harder_than_none(RateObjective objective, double least, double spread)
    {
        Graph graph = Check.Graph(Effort.Of("erdos-renyi:60,p=0.1", "erdos-renyi:150,p=0.05"));
        Draws draws = new CounterStream(6, RandomStreamId.Solver, 8).From();
        RateProgram program = new(graph, objective, caps: [.. graph.Edges.Select(_ => (least + spread * draws.Uniform()) / graph.Edges.Length)]);
        Plan plan = RatePlanner.Solve(program, Large);
        ShouldBeHonest(plan, Gap);
        Plan optimum = RatePlanner.Solve(program, new(Gap: 1e-8, Drop: false)), free = RatePlanner.Solve(new(graph, objective), new(Gap: 1e-4));
        ShouldEnclose(plan, optimum);
        Math.Abs(optimum.Value / free.Value - 1).ShouldBeGreaterThan(1e-3);
    }

    [Theory]
    [InlineData("regular:300,d=6")]
    [InlineData("torus:14x14")]
    public void Lambda2_is_right_where_many_eigenvalues_crowd_around_it(string text) =>
        ShouldBeHonest(RatePlanner.Solve(new RateProgram(Check.Graph(text), RateObjective.Connectivity), Large), Gap);

    [Fact]
    public void Limits_that_are_too_tight_are_told_with_a_factor_that_does()
    {
        Graph star = Check.Graph("star:30");
        RateProgram Capped(double cap) => new(star, caps: [.. star.Edges.Select(_ => cap)]);
        // on the star of n all rates are √κ⁻¹/√2 = 1 at κ = 1/2
        Should.Throw<InputException>(() => RatePlanner.Solve(Capped(0.8), Large)).Message.ShouldContain("multiply all caps and budgets by 1.2");
        ShouldBeHonest(RatePlanner.Solve(Capped(1.02), Large), Gap);
    }

    [Fact]
    public void The_same_program_gives_the_same_bits_and_progress_narrows_the_gap()
    {
        RateProgram program = new(Check.Graph("geometric:120,r=0.16"));
        List<SolverProgress> seen = [];
        Plan first = RatePlanner.Solve(program, Large with { Progress = seen.Add }), second = RatePlanner.Solve(program, Large);
        second.Rated.Rates.ShouldBe(first.Rated.Rates);
        second.Bound.ShouldBe(first.Bound);
        seen.Count.ShouldBeGreaterThan(10);
        seen.Zip(seen.Skip(1)).ShouldAllBe(p => p.Second.Gap <= p.First.Gap && p.Second.Iteration > p.First.Iteration);
    }

    [Fact]
    public void A_gap_that_was_not_reached_is_stated()
    {
        Plan plan = RatePlanner.Solve(new RateProgram(Check.Graph("geometric:120,r=0.16")), Large with { MaxEvaluations = 30 });
        plan.Termination.ShouldBe(Termination.OutOfIterations);
        plan.Gap.ShouldBeGreaterThan(Gap);
        ShouldBeHonest(plan, 1);
    }
}
