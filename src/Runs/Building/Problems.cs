using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Experiments;
using Gossip.Experiments.Constraints;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Dispatch;
using Gossip.Objectives.Problems;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;

namespace Gossip.Runs.Building;

/// <summary>From the section <c>problem</c> to objectives, one for each node of the graph.</summary>
internal static class Problems
{
    /// <summary>Up to this dimension the optimum is found in no time.</summary>
    private const int SmallDimension = 1000;

    /// <summary>Reads the data and builds the problem.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="nodes">The number of nodes; null where the data say it.</param>
    /// <param name="setup">Who looks on.</param>
    /// <param name="own">The nodes whose gradients a cluster's process will take; null for all.</param>
    public static Problem Build(Experiment experiment, int? nodes, SetupOptions setup, IReadOnlyList<int>? own = null) =>
        PublicCurvature.For(experiment, Read(experiment, nodes, setup, own));

    private static Problem Read(Experiment experiment, int? nodes, SetupOptions setup, IReadOnlyList<int>? own)
    {
        if (setup.Problem is { } read) return read;
        if (experiment.Problem.IsDispatch) return Dispatch.Read(experiment, setup);
        if (experiment.Problem.Program is not null) return ProgramProblems.Build(experiment, nodes!.Value, setup);
        ProblemOptions options = OnDevices(experiment, nodes, null, own);
        Problem problem = setup.Problems is { } shared ? shared.Of(options, setup.Reading) : options.Build(setup.Reading);
        // steps in proportion to 1/L would be endless
        return problem.L > 0 ? problem : throw NothingToLearn(experiment.Place("problem", "data"));
    }

    /// <summary>Of a step size that nothing tells.</summary>
    public static InputException NoStepSize(Experiment experiment, string key)
    {
        string expected = !Running.Tuning.IsNeeded(experiment)
            ? "a step size: the smoothness of this loss is unknown"
            : $"a step size: 'gossip run' searches one, and leaves an {RunFolder.Experiment} that works here";
        return InputException.At(experiment.Place("method", key), "nothing", expected);
    }

    /// <summary>Of data whose features are all 0.</summary>
    public static InputException NothingToLearn(string place) =>
        InputException.At(place, "only features that are 0", "a feature that varies between rows, or problem.bias: true");

    /// <summary>The part of the problem that some nodes need, with μ and L of the whole where they are needed. A run with secret noise never needs them.</summary>
    public static Problem BuildFor(
        Experiment experiment, int nodes, IReadOnlyList<int> own, bool needsConstants = true, SetupOptions? setup = null) =>
        PublicCurvature.For(experiment, ReadFor(experiment, nodes, own, needsConstants && !experiment.HasSecretNoise, setup));

    private static Problem ReadFor(Experiment experiment, int nodes, IReadOnlyList<int> own, bool needsConstants, SetupOptions? setup) =>
        experiment.Problem.IsDispatch ? Dispatch.Read(experiment, setup).PartOf(own)
        : experiment.Problem.Program is null
            ? WithGiven(experiment, OnDevices(experiment, nodes, setup?.Sites, own).BuildFor(own, needsConstants, setup?.Reading))
        : ProgramProblems.BuildFor(experiment, nodes, own, needsConstants, setup ?? new());

    /// <summary>The caller's objectives, if any, in the place of those of the data.</summary>
    private static Problem WithGiven(Experiment experiment, Problem part)
    {
        if (experiment.Given.Objectives is not { } given) return part;
        IObjective[] objectives = [.. given.Select(f => f.Fitting(part.Dimension, part.Mu, part.L, $"in {experiment.Problem.Data}"))];
        return new(objectives, part.Mu, part.L, curvature: part.Curvature)
        {
            Start = part.Start,
            Notes = [.. part.Notes, .. GradientCheck.Warnings(experiment, given, null)],
            Features = part.Features,
            OfRows = part.OfRows,
            TestSet = part.TestSet,
            RowsByNode = part.RowsByNode,
        };
    }

    /// <summary>The own nodes' part with the numbers of all nodes' rows, where the other nodes' data are at other processes; else null.</summary>
    public static Problem? Gathered(Experiment experiment, int nodes, bool needsConstants, SetupOptions setup)
    {
        if (setup.Sites is not { } sites || experiment is { Problem.IsOfNodes: true, Given.Objectives: null }) return null;
        if (experiment.Problem.Program is not null || experiment.Given.Objectives is not null) return BuildFor(experiment, nodes, sites.Own, needsConstants, setup);
        if (SiteProblem.OwnFiles(Options(experiment, nodes, sites)) is not { } mine) return null;
        ProblemOptions options = OnDevices(experiment, nodes, sites, sites.Own);
        return PublicCurvature.For(experiment, SiteProblem.Of(options, mine, needsConstants && !experiment.HasSecretNoise, setup.Reading));
    }

    /// <summary>Whether a method on a graph needs neither μ nor L.</summary>
    public static bool HasStepSize(Experiment experiment) => experiment.Method is Methods.Peers.PeerMethod or Methods.Linear.GossipSgd { StepSize: not null } or Methods.Linear.A2cid2 { StepSize: not null };

    /// <summary>How the rows of one file are split over the nodes.</summary>
    public static Split SplitOf(Experiment experiment) => experiment.Problem.Split is { } split ? new(split.Kind, split.Alpha, split.Classes) { Sizes = split.Shares } : Split.Iid;

    /// <summary>What a user should know where errors refer to the optimum, a sentence each.</summary>
    public static IEnumerable<string> OptimumNotes(Problem problem)
    {
        if (problem.Objectives.All(f => f is Bus bus && bus.Slope(problem.Optimum.Point[0]) == 0)) yield return "all generators are at a limit: many prices meet the demand, so errors may mislead";
        if (!(problem.Mu > 0) && problem.Objectives[0] is not Bus)
            yield return problem.Term is null ? "mu = 0: the optimum may not exist or be unique, so errors may mislead; set problem.l2 above zero" : "mu = 0: if the error stalls while the suboptimality falls, there are several optima";
        if (!problem.Optimum.IsReached) yield return $"the search for the optimum ended too early, where |∇F| = {NumberFormat.Number(problem.Optimum.Residual)}: errors and suboptimality refer to that point";
    }

    /// <summary>Whether a run is measured against its exact optimum.</summary>
    public static bool KnowsOptimum(Experiment experiment, Problem problem) =>
        problem.IsSmooth && !experiment.Profile.Is(Traits.ChangesProblem) && experiment.Record.Optimum != RecordSettings.Never && (experiment.Record.Optimum == RecordSettings.Always || problem.Dimension <= SmallDimension);

    /// <summary>Refuses a run that nothing would end: one that stops by its error alone, where no error is measured.</summary>
    public static void RequireEnd(Experiment experiment, Problem problem)
    {
        if (experiment.Stop is { Time: null, Goals: null } && experiment.Clocks is null && !KnowsOptimum(experiment, problem))
            throw InputException.At(experiment.Place("stop", "time"), "nothing", "a time: the optimum is unknown, so stop.error has no effect");
    }

    /// <summary>The options of a process that takes gradients. It opens its first node's device, and others at their use.</summary>
    private static ProblemOptions OnDevices(Experiment experiment, int? nodes, ISites? sites, IReadOnlyList<int>? own) =>
        Options(experiment, nodes, sites) with
        {
            Model = experiment.Problem.Network is null ? null : NetworkModels.Of(experiment, own),
            Devices = DeviceChoice.OfLinear(experiment, own),
            Needs = NeedsOf(experiment),
            Held = UsesNoRows(experiment) ? [] : own,
            Kept = own is null ? KeptParts.None : experiment.Kept,
        };

    /// <summary>Whether this is a launcher whose processes score the models. It reads rows only if it must find the optimum.</summary>
    private static bool UsesNoRows(Experiment experiment) => experiment.OnlyMeasures && Support.PlaceRules.ScoresInProcesses(experiment);

    private static RowNeeds NeedsOf(Experiment experiment) =>
        experiment.Profile.Local is { NeedsAll: true } ? RowNeeds.Rows | RowNeeds.L
        : (experiment.IsAdaptive && !HasFloorOfL(experiment) ? RowNeeds.None : RowNeeds.L)
            | (Whitenings.IsAsked(experiment) && !Whitenings.IsLeftToProcesses(experiment) ? RowNeeds.Whitening : RowNeeds.None);

    /// <summary>Whether a run in float32 has a goal whose rounding floor depends on L.</summary>
    private static bool HasFloorOfL(Experiment experiment) =>
        experiment.Problem.IsSingle
        && (experiment.Source.Has("stop.error") || experiment.Stop.Asks("gradient_norm") || experiment.Stop.Asks("suboptimality"));

    /// <summary>The site of each file: the name of an invited site, or that of a node's own file.</summary>
    public static Dictionary<string, string>? SiteNames(DataSource data, string? invited) =>
        invited is not null ? new() { [data.Files[0]] = invited } : data.PerNode ? data.Files.Zip(data.Sites).ToDictionary() : null;

    /// <summary>All that makes the problem; <paramref name="nodes"/> is null where the data say how many there are.</summary>
    public static ProblemOptions Options(Experiment experiment, int? nodes, ISites? sites = null)
    {
        ProblemSettings settings = experiment.Problem;
        DataSource data = experiment.Given.Rows is { } rows ? new([.. rows.Select(own => own.Name)], true, experiment.Locate(settings.Data)) : DataSource.Find(experiment.Locate(settings.Data));
        if (settings.Loss is null && !(data.PerNode && ProblemFacts.TryRead(data.Folder)?.Task is not null))
            throw InputException.At(experiment.Place("problem", "loss"), "nothing", $"one of {string.Join(", ", ProblemOptions.Losses)}");
        if (data.PerNode && settings.Split is { } split)
            throw InputException.At(experiment.Place("problem", "split"), $"'{Key.Text(split.Kind)}'", "no split: each node has its own file");
        return new ProblemOptions
        {
            Loss = settings.Loss,
            Data = settings.Data,
            Folder = experiment.Folder,
            Table = experiment.TableOptions with { Formula = settings.Table.Formula is { } formula ? formula with { Sites = SiteNames(data, sites?.OwnName) } : null },
            Weights = experiment.Profile.IsOnGraph ? experiment.Clients.Given : null,
            CountsRows = experiment.Profile.IsOnGraph && experiment.Clients.CountsRows,
            Classes = settings.Classes,
            Model = settings.Network is null ? null : NetworkModels.Of(experiment),
            OfModel = settings.Network is { ReturnsLoss: true } ? Labels.Vectors : Labels.Classes,
            Test = settings.Test,
            TestShare = settings.TestShare,
            Scale = settings.Scale,
            Nodes = nodes,
            NodeNames = settings.ClientColumn is null && !data.PerNode || experiment.Graph.Specs.Count == 0 || Networks.Graphs(experiment)[0].Graph.Names is not { IsEmpty: false } names ? null : names,
            Split = SplitOf(experiment),
            Seed = experiment.Seed,
            L2 = settings.L2,
            ChooseL2 = settings.ChoosesL2 ? UsualPenalty.Of : null,
            Standardise = settings.Standardise,
            Given = (settings.Means ?? settings.Deviations) is null ? null : new(settings.Means ?? [], settings.Deviations ?? []),
            Bias = settings.Bias,
            FreeIntercept = settings.FreeIntercept == true,
            StartsAtMean = StartingPoints.AreAtMean(experiment),
            Gates = settings.Features?.Gates,
            GateDirections = settings.Features?.Directions,
            Batch = experiment.Profile.Local?.Batch ?? settings.Batch,
            Flipped = experiment.Nodes.Attack is { FlipsLabels: true, Nodes: var liars } ? liars : null,
            Perturbation = settings.Perturbation,
            Mu = settings.Mu,
            L = settings.L,
            OfRows = settings.OfRows,
            Sites = sites,
            IsPrivate = experiment.Privacy is not null,
            HasStepSize = HasStepSize(experiment),
        };
    }
}
