using Gossip.Topology;
using Gossip.Topology.Spectra;

namespace Gossip.Sdp.Design;

/// <summary>What a design is compared with.</summary>
internal sealed class Rivals(DesignProblem problem, CancellationToken stop)
{
    /// <summary>Up to so many links the planner finds the rates within a second, and up to so many nodes all usual graphs are planned.</summary>
    private const int FewLinks = 700, FewNodes = 300, Drawn = 9;

    /// <summary>Today's links and the usual graphs, where they connect the nodes.</summary>
    public IEnumerable<Rival> Usual(Sketches sketches)
    {
        List<(string Name, Draft? Draft)> all = [(Rival.Own, new(problem with { Kept = problem.Own }))];
        bool isSmall = problem.Nodes <= FewNodes;
        if (isSmall) all.AddRange([("ring", sketches.Ring() is var ring && ring.Links.Count == problem.Nodes && problem.Kept.IsEmpty ? ring : null), ("tree and shortest links", sketches.Shortest())]);
        if (problem.Nodes <= LinkDesigner.MostSearched)
        {
            Draft[] random = [.. Enumerable.Range(0, 5 * Drawn).Select(_ => sketches.Random(1)).Where(draft => draft.IsConnected()).Take(isSmall ? Drawn : 1)];
            if (isSmall) Array.ForEach(random, draft => new Appraisal(problem).Settle(draft, Annealing.Power, 15));
            all.Add((problem.Kept.IsEmpty && problem.Candidates.Model is not null ? "random regular" : "random links", random.MinBy(draft => draft.Value)));
        }
        return all.Where(one => one.Draft?.IsConnected() == true && !stop.IsCancellationRequested).Select(one => Planned(one.Draft!, one.Name));
    }

    /// <summary>All candidates. Where they are many, good rates stand for the best ones.</summary>
    public Rival? All()
    {
        const string Name = "all links";
        if (stop.IsCancellationRequested || Relaxation.All(problem) is not { } all) return null;
        if (all.Links.Count <= FewLinks) return Planned(all, Name);
        Appraisal appraisal = new(problem);
        foreach (int power in (int[])[16, 64, 256]) appraisal.Settle(all, power, 60, (_, _) => stop.IsCancellationRequested);
        RateProgram program = problem.Candidates.Program(all.Links, problem.Objective, Name);
        RatedGraph rated = new(program.Graph, [.. all.LogRates.Select(Math.Exp)]);
        Spectrum spectrum = Spectrum.Of(rated);
        double cost = CandidateSolution.Cost(program, rated), scale = Math.Sqrt(spectrum.Chi1 * spectrum.Chi2 / program.Kappa);
        return new(rated.Scale(scale), problem.Objective switch
        {
            RateObjective.Time => scale * Load.Busiest(rated, program.Costs),
            RateObjective.Communications => scale * cost,
            RateObjective.Connectivity => spectrum.Lambda2 / cost,
            _ => problem.Nodes * Math.Exp(all.Value) / 2,
        });
    }

    private Rival Planned(Draft draft, string name) =>
        Rival.Of(RatePlanner.Solve(problem.Candidates.Program(draft.Links, problem.Objective, name), new(problem.Nodes <= FewNodes ? 1e-5 : 0.02, Drop: false) { Stop = stop }));
}
