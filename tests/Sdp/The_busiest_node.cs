using System.Globalization;
using Gossip.Core;
using Gossip.Topology;

namespace Gossip.Sdp.Tests;

public class The_busiest_node
{
    public static TheoryData<string, double, double> Rows => [.. File.ReadLines(Path.Combine(AppContext.BaseDirectory, "data", "busiest-node.csv")).Skip(2)
        .Select(line => line.Split('"')).Select(parts => (parts[1], Number(parts[2].Split(',')[3]), Number(parts[2].Split(',')[4])))];

    [Theory]
    [MemberData(nameof(Rows))]
    public void Has_the_least_load_that_budgets_allow(string graph, double equal, double least)
    {
        Plan plan = Check.Solve(graph, RateObjective.Time).ShouldBeCertified();
        plan.ValueBeforeDropping.ShouldBeNear(least, 1e-6);
        plan.Value.ShouldBeLessThanOrEqualTo(plan.ValueBeforeDropping);
        plan.UniformValue.ShouldBeNear(equal, 1e-6);
        (plan.Chi1 * plan.Chi2).ShouldBeNear(0.5, 1e-9);
    }

    [Fact]
    public void Of_a_star_is_its_centre_with_all_exchanges()
    {
        // its load is the total cost, so both objectives ask the same
        Graph star = Check.Graph("star:7");
        RateProgram time = new(star, RateObjective.Time, costs: [1, 2, 3, 0.5, 0.1, 7]);
        RatePlanner.Solve(time).ShouldBeCertified().Value.ShouldBeNear(RatePlanner.Solve(new(star, costs: time.Costs)).Value, 1e-8);
    }

    [Fact]
    public void Is_enclosed_by_the_method_for_large_graphs()
    {
        Plan plan = RatePlanner.Solve(new(Check.Graph("grid:4x4"), RateObjective.Time), new() { MostDenseEdges = 0 });
        Certificate.Check(plan).Complaints.ShouldBeEmpty();
        3.361088.ShouldBeInRange(plan.Bound, plan.Value * (1 + 1e-6));
        plan.Gap.ShouldBeLessThan(0.005);
    }

    [Theory]
    [InlineData(2500), InlineData(0)]
    public void Has_less_load_without_the_links_that_it_hardly_uses(int mostDenseEdges)
    {
        Graph graph = Check.Graph("complete:12");
        RateProgram program = new(graph, RateObjective.Time, costs: [.. graph.Edges.Select(edge => edge.J - edge.I is 1 or 11 ? 1.0 : 1000)]);
        Plan plan = RatePlanner.Solve(program, new() { MostDenseEdges = mostDenseEdges });
        Certificate.Check(plan).Complaints.ShouldBeEmpty();
        plan.Rated.Rates.ShouldAllBe(rate => rate == 0 || rate > 1e-5);
        // the ring of the cheap links has λ₂ = 2 − √3 and resistances of 11/12
        plan.Value.ShouldBeNear(2 * Math.Sqrt(11.0 / 12 / (2 - Math.Sqrt(3))), 1e-6);
    }

    [Fact]
    public void Has_no_proof_with_lower_prices()
    {
        Plan plan = Check.Solve("wheel:8", RateObjective.Time);
        Plan forged = plan with { Bound = plan.Bound / 0.9, Dual = plan.Dual with { Budgets = [.. plan.Dual.Budgets.Select(w => 0.9 * w)] } };
        Certificate.Check(forged).Complaints.ShouldHaveSingleItem().ShouldStartWith("bound is");
    }

    [Fact]
    public void Gains_nothing_from_a_constant_row_whose_mean_is_rounded()
    {
        Plan plan = Check.Solve("wheel:7", RateObjective.Time);
        foreach (double constant in (double[])[1e19 / 3, 1e20 / 7, 1e21 / 9])
            Certificate.Check(plan with { Dual = plan.Dual with { Z = plan.Dual.Z.Add([.. Enumerable.Repeat(constant, 7)]) } }).Complaints.ShouldBeEmpty();
    }

    [Fact]
    public void Takes_no_further_limits() =>
        Should.Throw<InputException>(() => new RateProgram(Check.Graph("ring:3"), RateObjective.Time, caps: [1, 1, 1])).Message.ShouldContain("time already limits every node");

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);
}
