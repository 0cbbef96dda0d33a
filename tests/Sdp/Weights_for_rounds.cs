using Gossip.Core;
using Gossip.Sdp.Files;
using Gossip.Sdp.Mixing;
using Gossip.Sdp.Proof;
using Gossip.Topology;

namespace Gossip.Sdp.Tests;

public class Weights_for_rounds
{
    /// <summary>The small example of Xiao and Boyd.</summary>
    private static readonly Graph Eight = new(8, "01 12 23 04 17 13 45 46 26 37 56 67 16".Split(' ').Select(edge => new Edge(edge[0] - '0', edge[1] - '0')));

    private static MixingPlan Proven(Graph graph, MixingObjective objective)
    {
        List<string> contradictions = [];
        MixingPlan plan = MixingFile.Parse(MixingFile.ToJson(MixingPlanner.Solve(graph, objective)), "plan", contradictions)!;
        Verdict verdict = MixingCertificate.Check(plan);
        verdict.Complaints.Concat(contradictions).ShouldBeEmpty();
        verdict.Gap.ShouldBeLessThan(1e-7);
        return plan;
    }

    [Fact]
    public void Have_the_published_factors_on_the_example_of_eight_nodes()
    {
        MixingPlan mixing = Proven(Eight, MixingObjective.FastestMixing), averaging = Proven(Eight, MixingObjective.FastestAveraging);
        mixing.Value.ShouldBe(0.6810, 5e-5);
        averaging.Value.ShouldBe(0.6433, 5e-5);
        mixing.Metropolis.ShouldBe(0.7743, 5e-5);
    }

    [Theory]
    [InlineData(MixingObjective.FastestMixing, 1 - 1.0 / 8)]
    [InlineData(MixingObjective.FastestAveraging, 1 - 2.0 / 10)]
    internal void Meet_the_closed_forms_of_paths_stars_and_complete_graphs(MixingObjective objective, double star)
    {
        Proven(Check.Graph("path:12"), objective).Value.ShouldBe(Math.Cos(Math.PI / 12), 1e-9);
        Proven(Check.Graph("star:9"), objective).Value.ShouldBe(star, 1e-8);
        Proven(Check.Graph("complete:5"), objective).Value.ShouldBe(0, 1e-8);
    }

    [Fact]
    public void Do_not_pass_with_claims_that_are_too_good()
    {
        MixingPlan plan = Proven(Eight, MixingObjective.FastestAveraging);
        foreach (MixingPlan changed in (MixingPlan[])[
            plan with { Value = plan.Value - 1e-6 }, plan with { Bound = plan.Bound + 1e-6 }, plan with { Objective = MixingObjective.FastestMixing },
            plan with { Weights = plan.Weights.SetItem(0, 0.1) }, plan with { Alternating = [] }, plan with { Slow = [], Alternating = [] }])
            MixingCertificate.Check(changed).Holds.ShouldBeFalse();
    }

    [Fact]
    public void Are_refused_where_the_dense_method_would_not_end() =>
        Should.Throw<InputException>(() => MixingPlanner.Solve(Check.Graph("ring:2000"), MixingObjective.FastestMixing)).Message.ShouldContain("at most 1500 nodes");
}
