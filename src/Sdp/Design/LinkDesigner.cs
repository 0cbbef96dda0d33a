using System.Globalization;
using Gossip.Core;
using Gossip.Sdp.Proof;
using Gossip.Topology;

namespace Gossip.Sdp.Design;

/// <summary>
/// Chooses links and their rates. The best of some starts are annealed side by side, small problems are searched completely, and the
/// planner gives the winner its rates.
/// </summary>
internal static class LinkDesigner
{
    /// <summary>Beyond so many nodes nothing is searched: the links are those of a random graph that prefers fast ones.</summary>
    public const int MostSearched = 2000;

    private const int MostChains = 8, StepsOfStart = 8;

    /// <summary>Finds the links. After <see cref="DesignOptions.Stop"/> they are the best so far.</summary>
    /// <exception cref="InputException">the limits allow no connected network, or none that was found</exception>
    public static LinkDesign Solve(DesignProblem problem, DesignOptions options)
    {
        problem.Check();
        Sketches sketches = new(problem, options.Seed);
        Enumeration all = new(problem, options.Steps);
        // first, so that little is left to do after a stop
        options.Told?.Invoke("computing the bound");
        DesignProof? proof = options.Compares ? Relaxation.Of(problem, options.Stop) : null;
        options.Told?.Invoke("drawing first networks");
        Draft[] found = problem.Nodes > MostSearched ? [Connected(sketches.Spanning(sketches.Random(2)))]
            : Search(problem, sketches, options with { Steps = all.Sets > 0 ? (long)Math.Min(options.Steps / 4, 20 * all.Sets) : options.Steps });

        options.Told?.Invoke("planning the rates");
        List<Plan> finalists = [.. found.Select(Planned)];
        Plan plan = finalists.MinBy(one => problem.Burden(one.Value))!;
        long tried = 0;
        if (all.Sets > 0)
        {
            options.Told?.Invoke("trying all sets of links");
            (plan, tried) = all.Run(plan, Planned, options.Stop);
        }
        LinkDesign design = new(plan) { Tried = options.Stop.IsCancellationRequested || plan.Gap > 1e-4 ? 0 : tried, Fewest = all.Fewest };
        if (!options.Compares) return design;
        options.Told?.Invoke("planning the usual graphs");
        Rivals rivals = new(problem, options.Stop);
        try
        {
            design = design with { Rivals = [.. rivals.Usual(new(problem, options.Seed))], All = rivals.All() };
        }
        catch (OperationCanceledException)
        {
            // the design stands without them
        }
        if (options.Stop.IsCancellationRequested) return design with { Rivals = [], All = null };
        // a short search may lose to one of them
        PlanTiming? timing = problem.Objective == RateObjective.Time ? options.Timing : null;
        foreach (Rival rival in design.Rivals)
        {
            bool isBetter = problem.Burden(rival.Value) < problem.Burden(design.Plan.Value) * (1 - 1e-4);
            bool isFaster = timing?.UnitOf(rival.Rated, [.. rival.Rated.Graph.Edges.Select(problem.Candidates.Time)]) < timing?.Of(plan);
            if (!(isBetter || isFaster) || sketches.Of(rival.Rated.Graph.Edges) is var allowed && !allowed.Links.Order().SequenceEqual(rival.Rated.Graph.Edges)) continue;
            finalists.Add(Planned(allowed));
            if (isBetter) design = design with { Plan = finalists[^1] };
        }
        if (timing is null) return design;
        options.Told?.Invoke("predicting the seconds");
        Plan fastest = Fastest(problem, design.Plan, finalists, timing, options.Stop);
        return fastest.Rated == design.Plan.Rated ? design : design with { Plan = fastest, Tried = 0 };

        Plan Planned(Draft draft)
        {
            try
            {
                return Rated(problem, draft.Links, options) with { Design = proof };
            }
            catch (OperationCanceledException)
            {
                // stopped before there were any rates: the second time takes a few steps only
                return Planned(draft);
            }
        }
    }

    /// <summary>The network with the least load, or a clearly faster one, at its fastest rates and without the new links that these leave out.</summary>
    private static Plan Fastest(DesignProblem problem, Plan leastLoad, List<Plan> others, PlanTiming timing, CancellationToken stop)
    {
        Plan other = others.MinBy(timing.Of)!;
        Plan chosen = PlanTiming.ClearGain * timing.Of(other) < timing.Of(leastLoad) ? other : leastLoad;
        SolverOptions options = new(problem.Nodes <= 100 ? 1e-9 : 0.005, Drop: false);
        Plan plan = FastestRates.Choose(chosen, timing, options with { Stop = stop });
        Edge[] used = UsedLinks(problem, plan);
        if (used.Length == plan.Rated.Rates.Length) return plan;
        RateProgram program = problem.Candidates.Program(used, problem.Objective, "designed");
        RatedGraph rated = new(program.Graph, [.. used.Select(link => plan.Rated.Rates[plan.Program.Graph.IndexOf(link.I, link.J)])]);
        Plan fewer = RatePlanner.Solve(program, options) with { Design = plan.Design };
        return FastestRates.WithProof(fewer, timing.OfEqualRates(fewer) < timing.UnitOf(rated, program.Costs) ? FastestRates.EqualRates(fewer) : rated, options);
    }

    private static Edge[] UsedLinks(DesignProblem problem, Plan plan) =>
        [.. plan.Program.Graph.Edges.Where((link, e) => !IdleEdges.IsIdle(plan.Rated.Rates[e], plan.Lambda2) || problem.Kept.Contains(link))];

    /// <summary>The best rates of some links, without the new ones that would never fire.</summary>
    private static Plan Rated(DesignProblem problem, IEnumerable<Edge> links, DesignOptions options)
    {
        RateProgram program = problem.Candidates.Program(links, problem.Objective, "designed");
        Plan plan = RatePlanner.Solve(program, options.Stop.IsCancellationRequested ? new(0.05, Drop: false) { MaxEvaluations = 5 }
            : problem.Nodes <= 100 ? new(Drop: false)
            : new(problem.Nodes > 300 ? 0.005 : 1e-6, Drop: false)
            {
                Stop = options.Stop,
                Progress = step => options.Told?.Invoke(string.Create(CultureInfo.InvariantCulture, $"planning the rates: {step.Value:G4}, bound {step.Bound:G4}")),
            });
        Edge[] used = UsedLinks(problem, plan);
        // a link that has to stay need not fire
        if (used.Length == plan.Rated.Rates.Length && !options.Stop.IsCancellationRequested && plan.Rated.Rates.Any(rate => rate > 0 && IdleEdges.IsIdle(rate, plan.Lambda2)))
            return RatePlanner.Solve(program, new(Math.Max(1e-9, plan.Gap)) { Stop = options.Stop });
        return used.Length < plan.Rated.Rates.Length && !options.Stop.IsCancellationRequested ? Rated(problem, used, options) : plan;
    }

    /// <summary>The price of the cheapest links that were found to connect the nodes within the degrees; NaN where none were.</summary>
    public static double LeastPrice(DesignProblem problem) =>
        new Sketches(problem with { Price = double.MaxValue }, 0).Spanning() is var tree && tree.IsConnected() ? problem.PriceOf(tree.Links) : double.NaN;

    /// <summary>The best draft of each chain.</summary>
    private static Draft[] Search(DesignProblem problem, Sketches sketches, DesignOptions options)
    {
        Appraisal appraisal = new(problem);
        List<Draft> starts = [];
        foreach (Draft start in sketches.Starts().Select(sketches.Spanning).Where(draft => draft.IsConnected()))
        {
            appraisal.Settle(start, Annealing.Power, StepsOfStart, (_, _) => options.Stop.IsCancellationRequested);
            starts.Add(start);
            if (3 * appraisal.Steps > options.Steps || options.Stop.IsCancellationRequested) break;
        }
        if (starts.Count == 0) starts.Add(Connected(sketches.Spanning()));
        starts = [.. starts.OrderBy(start => start.Value)];
        long steps = options.Steps - appraisal.Steps;
        if (steps < 2 * Annealing.StepsOfMove || options.Stop.IsCancellationRequested) return [starts[0]];
        Draft[] best = new Draft[Math.Clamp(steps / (2 * Annealing.StepsPerLink * (long)starts[0].Links.Count) * 2, problem.Nodes > 300 ? 1 : 2, MostChains)];
        long[] percents = new long[best.Length];
        Parallel.For(0, best.Length, chain => best[chain] = new Annealing(problem, options.Seed, chain).Run(starts[chain / 2 % starts.Count], steps / best.Length, done =>
        {
            long percent = Math.Min(100, 100 * done * best.Length / steps);
            if (percent > Interlocked.Exchange(ref percents[chain], percent)) options.Told?.Invoke($"searching, {percents.Sum() / best.Length} % of {options.Steps} steps");
            return !options.Stop.IsCancellationRequested;
        }));
        return problem.Nodes > 100 ? [best.MinBy(draft => draft.Value)!] : best;
    }

    private static Draft Connected(Draft draft)
    {
        if (draft.IsConnected()) return draft;
        DesignProblem problem = draft.Problem;
        throw LeastPrice(problem) is var price && price > problem.Price
            ? InputException.At("price", FormattableString.Invariant($"{problem.Price}"), FormattableString.Invariant($"at least {price:G12}, the price of the cheapest tree that was found"))
            : InputException.At("degree", $"no connected network with at most {problem.Degree} links at a node", "a larger degree");
    }
}
