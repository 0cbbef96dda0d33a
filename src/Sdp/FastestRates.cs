using System.Collections.Immutable;
using System.Diagnostics;
using Gossip.Sdp.FirstOrder;
using Gossip.Topology;

namespace Gossip.Sdp;

/// <summary>How plans for time are compared. All have the same χ₁χ₂, so they need about equally many units, and the shortest unit wins.</summary>
/// <param name="UnitOf">Predicts the seconds of a unit, from rates and the times of their exchanges.</param>
/// <param name="KnowsGradients">Whether the duration of a gradient is known. If not, the least load stays unless equal rates are faster.</param>
internal sealed record PlanTiming(Func<RatedGraph, ImmutableArray<double>, double> UnitOf, bool KnowsGradients)
{
    /// <summary>A prediction is exact within a few percent. So a plan with more load must be faster by this factor.</summary>
    public const double ClearGain = 1.03;

    /// <summary>The seconds of a unit at a plan's rates.</summary>
    public double Of(Plan plan) => UnitOf(plan.AtKappa, plan.Program.Costs);

    /// <summary>The seconds of a unit at equal rates on all edges of a plan's graph.</summary>
    public double OfEqualRates(Plan plan) => UnitOf(FastestRates.EqualRates(plan), plan.Program.Costs);
}

/// <summary>
/// Chooses rates by their predicted seconds. A slow exchange also holds up the events behind it, which no load expresses.
/// So several programs rate the links below some times, and then ever fewer of the best set. The rates of a set are also blended.
/// </summary>
internal sealed class FastestRates
{
    /// <summary>The work of a set of m links on n nodes is (m + n)³. All sets together take a few seconds at most.</summary>
    private const double MostWork = 1.5e8;

    /// <summary>The share of its links that a set loses in one step, and the factor behind the fastest plan at which these steps end.</summary>
    private const double Thinning = 0.06;
    private const double Hopeless = 1.1;

    private readonly RateProgram _program;
    private readonly PlanTiming _timing;
    private readonly CancellationToken _stop;
    private readonly List<Candidate> _candidates = [];
    private double _work;

    private FastestRates(RateProgram program, PlanTiming timing, CancellationToken stop) =>
        (_program, _timing, _stop) = (program, timing, stop);

    private double Shortest => _candidates.Min(candidate => candidate.Unit);

    /// <summary>Of the plans that are about as fast as the fastest, and no slower than equal rates, the one with the least load.</summary>
    public static Plan Choose(Plan leastLoad, PlanTiming timing, SolverOptions options)
    {
        long start = Stopwatch.GetTimestamp();
        FastestRates search = new(leastLoad.Program, timing, options.Stop);
        Candidate own = search.Add(leastLoad.Rated);
        double longest = search.Add(EqualRates(leastLoad)).Unit * (1 + 1e-6);
        if (!timing.KnowsGradients && own.Unit <= longest)
            return leastLoad;
        if (search.SetsBelowLimits().Select(search.Rate).OfType<Trial>().MinBy(trial => Rounded(trial.Unit)) is { } best)
            search.Thin(best);
        if (options.Stop.IsCancellationRequested)
            return leastLoad with { Termination = Termination.Stopped };
        longest = Math.Min(longest, PlanTiming.ClearGain * search.Shortest);
        Candidate chosen = search._candidates.Where(candidate => candidate.Unit <= longest).MinBy(candidate => Rounded(candidate.Load))!;
        Plan plan = chosen == own ? leastLoad : WithProof(leastLoad, chosen.Rated, options);
        return plan with { Seconds = leastLoad.Seconds + Stopwatch.GetElapsedTime(start).TotalSeconds };
    }

    /// <summary>Equal rates on all edges of a plan's graph, with the plan's χ₁χ₂.</summary>
    public static RatedGraph EqualRates(Plan plan) =>
        RatedGraph.Uniform(plan.Program.Graph, plan.UniformT / Math.Sqrt(plan.Program.Kappa) / plan.Program.Costs.Average());

    /// <summary>A plan with other rates, and with the proven bound on the load of their links.</summary>
    public static Plan WithProof(Plan leastLoad, RatedGraph rated, SolverOptions options)
    {
        (RateProgram program, int[] edges) = (leastLoad.Program, InUse(rated));
        bool hasSameEdges = edges.SequenceEqual(Enumerable.Range(0, rated.Rates.Length).Where(e => !leastLoad.Dropped[e]));
        Plan bound = hasSameEdges ? leastLoad : RatePlanner.SolveOn(program, edges, options with { Drop = false });
        SpectralSummary figures = IdleEdges.FiguresOf(program.Only(edges), [.. edges.Select(e => rated.Rates[e])], bound.IsCautious);
        CandidateSolution scaled = CandidateSolution.Of(program, [.. rated.Rates], figures, bound.Bound, bound.Dual);
        return bound with
        {
            Rated = scaled.Rated,
            Value = scaled.Value,
            ValueBeforeDropping = leastLoad.ValueBeforeDropping,
            Chi1 = scaled.Spectrum.Chi1,
            Chi2 = scaled.Spectrum.Chi2,
            Cost = CandidateSolution.Cost(program, scaled.Rated),
            Termination = Termination.Fastest,
            Dual = bound.Dual.Rates.IsEmpty ? bound.Dual with { Rates = bound.Rated.Rates } : bound.Dual,
            Design = leastLoad.Design,
        };
    }

    private static int[] InUse(RatedGraph rated) => [.. Enumerable.Range(0, rated.Rates.Length).Where(e => rated.Rates[e] > 0)];

    /// <summary>A key for sorting without the last digits, so that all processes of a cluster break ties alike.</summary>
    private static double Rounded(double positive) => Math.Round(Math.Log(positive), 3);

    /// <summary>The links up to some multiples of the slowest time that a connected graph needs.</summary>
    private IEnumerable<int[]> SetsBelowLimits()
    {
        int[] all = [.. Enumerable.Range(0, _program.Costs.Length)];
        UnionFind parts = new(_program.Graph.Nodes);
        double needed = 0;
        foreach (int e in all.OrderBy(e => _program.Costs[e]))
            if (parts.Unite(_program.Graph.Edges[e].I, _program.Graph.Edges[e].J))
                needed = _program.Costs[e];
        double[] factors = [2, double.PositiveInfinity, 1, 4, 1.4];
        return factors.Select(factor => Array.FindAll(all, e => _program.Costs[e] <= factor * needed)).DistinctBy(set => set.Length);
    }

    /// <summary>Leaves out the links that are slow and little used, a few at a time.</summary>
    private void Thin(Trial first)
    {
        for (Trial? trial = first; trial is not null && trial.Unit < Hopeless * Shortest; )
        {
            RatedGraph blend = trial.Blend;
            int[] byWorth = [.. InUse(blend).OrderByDescending(e => Rounded(blend.Rates[e] / Math.Sqrt(_program.Costs[e])))];
            // The links of a spanning tree stay.
            UnionFind parts = new(_program.Graph.Nodes);
            int[] spare = Array.FindAll(byWorth, e => !parts.Unite(_program.Graph.Edges[e].I, _program.Graph.Edges[e].J));
            IEnumerable<int> dropped = spare.TakeLast((int)Math.Ceiling(Thinning * byWorth.Length));
            trial = spare.Length == 0 ? null : Rate([.. byWorth.Except(dropped).Order()]);
        }
    }

    /// <summary>Adds the candidates on a connected set of links; null where the work is used up.</summary>
    private Trial? Rate(int[] edges)
    {
        double work = Math.Pow(edges.Length + _program.Graph.Nodes, 3);
        if (_work + work > MostWork || _stop.IsCancellationRequested)
            return null;
        _work += work;
        Candidate leastLoad = Add(Solve(edges, RateObjective.Time, power: 1));
        Candidate leastSum = Add(Solve(edges, RateObjective.Communications, power: 1));
        Candidate even = Add(Solve(edges, RateObjective.Communications, power: 0.5));
        Candidate[] blends =
        [
            .. from other in (Candidate[])[leastSum, even]
            from share in (double[])[0.5, 0.25]
            select Add(Blend(leastLoad.Rated, other.Rated, share)),
        ];
        return new(blends[0].Rated, blends.Concat([leastLoad, leastSum, even]).Min(candidate => candidate.Unit));
    }

    /// <summary>The best rates on some edges, where costs are a power of the times.</summary>
    private RatedGraph Solve(int[] edges, RateObjective objective, double power)
    {
        RateProgram part = _program.Only(edges);
        RateProgram weighted = new(part.Graph, objective, part.Kappa, [.. part.Costs.Select(time => Math.Pow(time, power))]);
        double[] rates = new double[_program.Costs.Length];
        foreach ((int e, double rate) in edges.Zip(RatePlanner.Solve(weighted, new(Gap: 1e-7)).Rated.Rates))
            rates[e] = rate;
        return new(_program.Graph, [.. rates]);
    }

    private RatedGraph Blend(RatedGraph one, RatedGraph other, double share) =>
        RateValidator.Smallest(new(_program.Graph, [.. one.Rates.Zip(other.Rates, (a, b) => (1 - share) * a + share * b)]), _program.Kappa);

    private Candidate Add(RatedGraph rated)
    {
        _candidates.Add(new(rated, _timing.UnitOf(rated, _program.Costs), Load.Busiest(rated, _program.Costs)));
        return _candidates[^1];
    }

    private sealed record Candidate(RatedGraph Rated, double Unit, double Load);

    /// <summary>A set of links: typical rates on it, and the shortest unit of its candidates.</summary>
    private sealed record Trial(RatedGraph Blend, double Unit);
}
