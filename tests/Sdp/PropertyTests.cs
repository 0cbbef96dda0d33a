using CsCheck;
using Gossip.Core;
using Gossip.Topology;
using Gossip.Topology.Spectra;

namespace Gossip.Sdp.Tests;

public class PropertyTests
{
    private static readonly Gen<RateProgram> Programs = Gen.Select(
        Gen.Int[0, 1_000_000], Gen.Enum<RateObjective>(), RandomProgram.Of);

    private static readonly Gen<RateProgram> MayBeLimited = Gen.Select(
        Gen.Int[0, 1_000_000], Gen.OneOf(RateObjective.Communications, RateObjective.Connectivity, RateObjective.Resistance), RandomProgram.Of);

    [Fact]
    public void Rates_stay_within_their_limits_and_are_certified_optimal()
    {
        Programs.Sample(AreCertified, iter: Effort.Of(30, 100));
        // a graph on which the search for a start once stopped too early
        MayBeLimited.Sample(AreCertified, iter: 1, seed: "5CLzeuYt8Ey1");
        // limits that leave hardly any room
        MayBeLimited.Sample(AreCertified, iter: 1, seed: "6DZql_bR7Fb1");
        MayBeLimited.Sample(AreCertified, iter: 1, seed: "4HG5gcdNs9W3");
        // both factors of chi1*chi2 are just within rounding
        Programs.Sample(AreCertified, iter: 1, seed: "6dLKWXInBZz1");
        // rates so far apart that the smallest eigenvalue loses digits
        Programs.Sample(AreCertified, iter: 1, seed: "e31OaNMcmDU1");
    }

    private static void AreCertified(RateProgram program)
    {
        if (Solve(program) is not { } plan) return;
        Verdict verdict = Certificate.Check(PlanFile.Parse(PlanFile.ToJson(plan), "plan"));
        string.Join("; ", verdict.Complaints).ShouldBe("");
        // limits that leave hardly any room may end in rounding errors, which the plan has to say
        // so may the loads of the objective time, in one program of some hundred
        if (program.Objective == RateObjective.Time) plan.Gap.ShouldBeLessThan(1e-6);
        else if (!program.IsLimited)
        {
            plan.Gap.ShouldBeLessThanOrEqualTo(1e-9);
            verdict.Gap.ShouldBeLessThanOrEqualTo(plan.Gap + 1e-9);
        }
        verdict.Gap.ShouldBeLessThanOrEqualTo(1.01 * plan.Gap + 2e-8);
        if (plan.Gap > 2e-8 && program.IsLimited)
        {
            // where limits are within a thousandth of what cannot be, the best rates cost a multiple of those without limits
            plan.Gap.ShouldBeLessThan(1e-5);
            plan.Value.ShouldBeGreaterThan(3 * RatePlanner.Solve(new(program.Graph, program.Objective, program.Kappa, program.Costs), new()).Value);
        }
        plan.Rated.Rates.ShouldAllBe(rate => rate == 0 || rate > 1e-6 * plan.Lambda2);
        plan.Termination.ShouldBe(plan.Gap <= 1e-9 ? Termination.Converged : Termination.Stalled);

        double[] load = new double[program.Graph.Nodes];
        for (int e = 0; e < plan.Rated.Rates.Length; e++)
        {
            plan.Rated.Rates[e].ShouldBeInRange(0, program.Caps[e] * (1 + 1e-10));
            load[program.Graph.Edges[e].I] += plan.Rated.Rates[e];
            load[program.Graph.Edges[e].J] += plan.Rated.Rates[e];
        }
        for (int i = 0; i < load.Length; i++) load[i].ShouldBeLessThanOrEqualTo(program.Budgets[i] * (1 + 1e-10));
        if (program.HoldsKappa) (plan.Chi1 * plan.Chi2).ShouldBeNear(program.Kappa, 1e-9);
        else plan.Cost.ShouldBeLessThanOrEqualTo(1 + 1e-10);
    }

    [Fact]
    public void Relabelling_the_nodes_changes_nothing() => Gen.Select(Programs, Gen.ULong).Sample((program, seed) =>
    {
        Graph graph = program.Graph;
        int[] label = [.. Enumerable.Range(0, graph.Nodes)];
        new CounterStream(seed, RandomStreamId.Solver, 6).From().Shuffle(label.AsSpan());
        Graph other = new(graph.Nodes, graph.Edges.Select(e => new Edge(label[e.I], label[e.J])));
        double[] costs = new double[graph.Edges.Length], caps = new double[graph.Edges.Length], budgets = new double[graph.Nodes];
        for (int e = 0; e < costs.Length; e++)
        {
            int to = other.IndexOf(label[graph.Edges[e].I], label[graph.Edges[e].J]);
            (costs[to], caps[to]) = (program.Costs[e], program.Caps[e]);
        }
        for (int i = 0; i < graph.Nodes; i++) budgets[label[i]] = program.Budgets[i];

        Agree(program, new(other, program.Objective, program.Kappa, [.. costs], [.. caps], [.. budgets]), 1);
    }, iter: Effort.Of(15, 50));

    [Fact]
    public void Scaling_costs_kappa_and_limits_scales_the_value_as_it_must() =>
        Gen.Select(Programs, Gen.Double[-4, 4], Gen.Double[0.05, 2]).Sample((program, decades, kappa) =>
        {
            // communications: rates go with 1/√κ whatever the costs; otherwise with the inverse of the costs
            bool communications = program.HoldsKappa;
            double factor = Math.Pow(10, decades), rates = communications ? Math.Sqrt(program.Kappa / kappa) : 1 / factor;
            RateProgram scaled = new(program.Graph, program.Objective, kappa, [.. program.Costs.Select(c => factor * c)],
                [.. program.Caps.Select(u => rates * u)], [.. program.Budgets.Select(b => rates * b)]);
            Agree(program, scaled, communications ? factor * rates : program.Objective == RateObjective.Connectivity ? rates : 1 / rates);
        }, iter: Effort.Of(15, 50));

    /// <summary>Two questions whose values have a known ratio; dropping is left out, which rounding may decide either way.</summary>
    private static void Agree(RateProgram program, RateProgram other, double ratio)
    {
        if (Solve(program, drop: false) is not { } plan || Solve(other, drop: false) is not { } again) return;
        (double value, double gap) = Held(plan);
        (double twin, double more) = Held(again);
        twin.ShouldBeNear(ratio * value, gap + more + 1e-10);
    }

    /// <summary>
    /// What the rates cost once the edges that never fire are held to the limit on resistances too, as the bound has it. They may lie above it by as
    /// much as the solver's gap, and the plan's own value below that of the best rates.
    /// </summary>
    private static (double Value, double Gap) Held(Plan plan)
    {
        double excess = plan.Program.HoldsKappa ? EffectiveResistances.Of(plan.Rated).Max() / (2 * plan.Chi2) : 1;
        double value = plan.Value * Math.Sqrt(excess);
        return (value, Math.Abs(value - plan.Bound) / value);
    }

    private static Plan? Solve(RateProgram program, bool drop = true)
    {
        try
        {
            return RatePlanner.Solve(program, new(Drop: drop));
        }
        catch (InputException e) when (program.IsLimited && e.Message.Contains("multiply all", StringComparison.Ordinal))
        {
            return null;
        }
    }
}
