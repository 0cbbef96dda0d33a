using Gossip.Core;
using Gossip.Sdp.FirstOrder;
using Gossip.Sdp.Saddle;
using Gossip.Topology;
using Gossip.Topology.Spectra;

namespace Gossip.Sdp.Tests;

/// <summary>Messages and passes in single precision, where elimination and eigenvalues can say what is right.</summary>
public class Plans_without_elimination
{
    private static readonly Graph Random = Check.Graph("regular:420,d=12");

    [Theory]
    [InlineData("erdos-renyi:150,p=0.05", 0)]
    [InlineData("erdos-renyi:150,p=0.05", 2)]
    [InlineData("barbell:60", 0)]
    [InlineData("grid:12x12", 1)]
    public void A_pass_errs_on_the_safe_side_only(string text, double spread)
    {
        Graph graph = Check.Graph(text);
        Draws draws = new CounterStream(1, RandomStreamId.Solver).From();
        double[] rates = [.. graph.Edges.Select(_ => Math.Exp(spread * draws.Normal()))], omega = [.. graph.Edges.Select(_ => Math.Exp(draws.Normal()))];
        double[] resistances = new double[rates.Length], slopes = new double[rates.Length];
        Resistances exact = new(graph);
        exact.Of(rates, resistances);
        exact.Slope(omega, masses: false, slopes);
        double lambda2 = SecondEigenvalue.Of(graph, rates, CancellationToken.None);
        lambda2.ShouldBeNear(Spectrum.Of(new(graph, [.. rates])).Lambda2, 1e-6);
        GreenPass pass = new(graph, rates, lambda2, second: true, omega, CancellationToken.None);
        resistances.Select((r, e) => pass.HighResistances[e] / r).ShouldAllBe(ratio => ratio >= 1 && ratio < 1.01);
        slopes.Select((s, e) => pass.HighSecond[e] / -s).ShouldAllBe(ratio => ratio >= 1);
    }

    [Theory]
    [InlineData(RateObjective.Communications)]
    [InlineData(RateObjective.Time)]
    [InlineData(RateObjective.Connectivity)]
    [InlineData(RateObjective.Resistance)]
    public void Hold_by_all_eigenvalues_with_a_margin_of_a_thousandth(RateObjective objective)
    {
        Plan plan = PlanFile.Parse(PlanFile.ToJson(RatePlanner.Solve(new(Random, objective), new(0.02))), "plan");
        (plan.IsCautious, plan.Termination).ShouldBe((true, Termination.Converged));
        Certificate.Check(plan).Complaints.ShouldBeEmpty();
        foreach (Comparison number in Certificate.Check(plan with { IsCautious = false }).Compared) number.Claimed.ShouldBeNear(number.Computed, 1.5e-3);
    }

    [Fact]
    public void Are_complete_whenever_they_are_stopped_and_may_claim_less_but_never_more()
    {
        using CancellationTokenSource stop = new();
        Plan plan = RatePlanner.Solve(new(Random), new() { Progress = _ => stop.Cancel(), Stop = stop.Token });
        plan.Termination.ShouldBe(Termination.Stopped);
        Certificate.Check(plan with { Bound = 0.9 * plan.Bound }).Complaints.ShouldBeEmpty();
        Certificate.Check(plan with { Bound = 1.002 * plan.Bound, Chi1 = 0.999 * plan.Chi1, Chi2 = 0.999 * plan.Chi2 }).Complaints.Length.ShouldBe(3);
    }

    [Fact]
    public void Are_not_needed_for_a_torus_whose_closed_form_comes_out()
    {
        Plan plan = RatePlanner.Solve(new(Check.Graph("torus:24x24")));
        plan.T.ShouldBeNear(Math.Sqrt(1152 * 575 / (4 * (1 - Math.Cos(Math.PI / 12)))), 1e-9);
        plan.Gap.ShouldBeLessThan(1e-6);
    }

    [FullFact]
    public void Reach_half_a_percent_on_thousands_of_nodes()
    {
        Plan plan = RatePlanner.Solve(new(Check.Graph("erdos-renyi:3000,p=0.0033")));
        plan.Gap.ShouldBeLessThan(0.005);
        Certificate.Check(plan).Complaints.ShouldBeEmpty();
    }
}
