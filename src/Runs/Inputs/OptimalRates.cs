using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Nodes.Engines.Simulated;
using Gossip.Runs.Cache;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Results;
using Gossip.Sdp;
using Gossip.Sdp.Files;
using Gossip.Topology;

namespace Gossip.Runs.Inputs;

/// <summary>
/// <c>rates: optimal</c>: one plan for each different graph. A plan is taken from the run's own folder where there is one,
/// else from the cache, and solved only where neither holds one that passes its certificate; the rates are the same bits in
/// all three cases.
/// </summary>
internal sealed class OptimalRates(Experiment experiment, SetupOptions options, int dimension = 0)
{
    private readonly PlanSettings _settings = experiment.Rates.Plan!;
    private readonly List<Plan> _plans = [];
    private readonly List<string> _notes = [];

    /// <summary>The cluster whose predicted seconds choose a plan for time; null where its load does.</summary>
    public ClusterPace? Pace { get; init; }

    /// <summary>The plans, in the order of the graphs they are for.</summary>
    public IReadOnlyList<Plan> Plans => _plans;

    /// <summary>What the user should know about them.</summary>
    public IReadOnlyList<string> Notes => _notes;

    /// <summary>
    /// Rates with χ₁χ₂ = κ. Where graphs take turns, each has χ₁χ₂ = κ of its own, and one common factor makes
    /// the largest χ₁ times the largest χ₂ equal to κ.
    /// </summary>
    public RatedGraph[] Of(GraphFile[] files, double kappa)
    {
        if (files.Length > 1 && ((_settings.MeasuresCosts ? null : _settings.Costs) ?? _settings.Caps ?? _settings.Budgets) is { } file)
            throw InputException.At(experiment.Source.Root.Place("edge-rates"), $"one file ({file}) for {files.Length} graphs", "costs, caps and budgets with one graph only");
        if (files.Length > 1 && !files.All(f => f.Graph.IsConnected()))
            throw InputException.At(experiment.Source.Root.Place("edge-rates"), "'optimal' for disconnected graphs", "uniform, or a method with clocks, which uses their union");
        RateProgram[] programs = [.. files.Select(f => Program(f, kappa))];
        RateProgram[] different = [.. programs.DistinctBy(p => PlanCache.KeyOf(p, _settings.Gap))];
        Dictionary<string, Plan> found = [];
        foreach (RateProgram program in different)
        {
            Plan plan = Find(program, RunFolder.PlanOf(_plans.Count, different.Length));
            found.Add(PlanCache.KeyOf(program, _settings.Gap), plan);
            _plans.Add(plan);
            if (plan.Gap > _settings.Gap && plan.Termination != Termination.Fastest) _notes.Add($"the rates of {program.Graph.Name} are within {NumberFormat.Number(plan.Gap)} of the proven bound, not within {NumberFormat.Number(_settings.Gap)}");
        }
        Plan[] plans = [.. programs.Select(p => found[PlanCache.KeyOf(p, _settings.Gap)])];
        double[] factors = [.. plans.Select(p => p.Program.HoldsKappa ? 1 : Math.Sqrt(p.Chi1 * p.Chi2 / kappa))];
        double chi1 = plans.Zip(factors, (p, f) => p.Chi1 / f).Max(), chi2 = plans.Zip(factors, (p, f) => p.Chi2 / f).Max();
        double common = plans.Length == 1 ? 1 : Math.Sqrt(chi1 * chi2 / kappa);
        return [.. plans.Select((p, k) => new RatedGraph(files[k].Graph, p.Rated.Rates).Scale(factors[k] * common))];
    }

    private RateProgram Program(GraphFile file, double kappa) => new(file.Graph, _settings.Objective, kappa,
        Costs(file),
        _settings.Caps is { } caps ? ValueFile.ReadCaps(experiment.Locate(caps), file.Graph) : default,
        _settings.Budgets is { } budgets ? ValueFile.ReadBudgets(experiment.Locate(budgets), file.Graph) : default);

    private ImmutableArray<double> Costs(GraphFile file)
    {
        if (_settings.MeasuresCosts) return default;
        if (_settings.Costs is { } costs) return ValueFile.ReadCosts(experiment.Locate(costs), file.Graph);
        if (_settings.Objective != RateObjective.Time) return file.Costs ?? default;
        ImmutableArray<double> times = EdgeTimes.OfExchanges(experiment, file, dimension);
        return times.All(time => time > 0) ? times : throw InputException.At(experiment.Place("edge-rates", "objective"), "'time', but some exchanges take no time", "a links.latency above 0, or another objective");
    }

    private Plan Find(RateProgram program, string name)
    {
        if (options.Folder?[name] is { } own && File.Exists(own))
        {
            if (PlanCache.Checked(own, program, _settings.Gap) is { } kept) return kept;
            _notes.Add($"{name} in the run's folder is not a valid plan for its graph; the rates were recomputed");
        }
        Plan plan = CachedOrSolved(program);
        if (Pace is null || _settings is not { Objective: RateObjective.Time, MeasuresCosts: false }) return plan;
        options.Told?.Invoke("choosing rates by their seconds");
        // a file of costs has milliseconds
        plan = FastestRates.Choose(plan, PlanTimings.Of(Pace, _settings.Costs is null ? experiment.Links.GradientSeconds : 1e-3), new(_settings.Gap) { Stop = options.Stop });
        options.Stop.ThrowIfCancellationRequested();
        return plan;
    }

    private Plan CachedOrSolved(RateProgram program)
    {
        string? cached = PlanCache.PathFor(program, _settings.Gap);
        if (cached is not null && File.Exists(cached) && PlanCache.Checked(cached, program, _settings.Gap) is { } known) return known;
        options.Told?.Invoke($"planning the rates of {program.Graph.Edges.Length} edges");
        Plan plan = PlanProgress.Solve(program, _settings.Gap, options.Told, options.Stop);
        if (cached is not null) PlanCache.Keep(cached, plan);
        return plan;
    }
}
