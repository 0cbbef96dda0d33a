using Gossip.Experiments;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Optimizers;
using Gossip.Methods.Fits;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Problems;
using Gossip.Objectives.Programs;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Inputs;
using Gossip.Runs.Support;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Building;

/// <summary>From <c>problem.whiten</c> to the <see cref="Whitening"/> of all nodes' rows.</summary>
internal static class Whitenings
{
    /// <summary>The topic of the set-up in which sites add up their Gram matrices.</summary>
    public const string Topic = "sums of products of features";

    /// <summary>The topic in which they add up the sums of a diagonal scaling instead.</summary>
    private const string TopicOfDiagonal = "sums of squares of features";

    /// <summary>The host turns a model faster than it copies it to a device and back, unless that takes so many multiplications.</summary>
    private const double LeastTurnOfDevice = 1 << 26;

    /// <summary>The problem whose curvature has the whitening, and for a method with a server the L that belongs to it.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="problem">The problem of this process's nodes.</param>
    /// <param name="nodes">The number of all nodes.</param>
    /// <param name="options">Who the other processes are.</param>
    /// <param name="whole">Reads the problem of all nodes, for a process that has all files.</param>
    public static Problem For(Experiment experiment, Problem problem, int nodes, SetupOptions options, Func<Problem> whole)
    {
        if (experiment.Problem.Whiten != true || WhyNot(experiment) is not null)
            return problem;
        IRowHessians[] here = RowsOf(experiment, problem);
        // A launcher would have to read all rows for the matrix.
        if (IsLeftToProcesses(experiment) && (here[0].IsInFile || PlaceRules.ScoresInProcesses(experiment)))
            return problem;
        options.Begin("whitening the columns");
        IGradientsOnDevice? device = problem.Objectives.Select(DeviceObjective.Behind).FirstOrDefault(own => own is not null)?.Device;
        bool hasAll = here.Length == nodes;
        // A lone member of a pool stores the sums too, since later members have only some of the nodes.
        bool shares = !hasAll || options.Sites is { NodesMove: true };
        ISites? sites =
            shares && SiteProblem.OwnFiles(Problems.Options(experiment, nodes, options.Sites)) is not null ? options.Sites : null;
        (Whitening whitening, double? l) = sites is null
            ? experiment.Kept.Of("whitening", node: null, () => Of(experiment, problem, nodes, RowsOfAll(), sites))
            : Of(experiment, problem, nodes, here, sites);
        if (whitening is FullWhitening full && Math.Pow(full.Width, 2) * full.Outputs >= LeastTurnOfDevice)
            full.Device = device;
        return problem.WithCurvature(new(problem.Mu, l ?? problem.L) { Whitening = whitening });

        IRowHessians[] RowsOfAll() =>
            hasAll ? here : (IsDiagonal(experiment, here[0]) ? null : problem.Curvature.InFile?.Nodes) ?? RowsOf(experiment, whole());
    }

    /// <summary>The whitening of some rows and those of the other sites, and the L that belongs to it; null where none is needed.</summary>
    private static (Whitening, double?) Of(Experiment experiment, Problem problem, int nodes, IRowHessians[] here, ISites? sites)
    {
        WhitenedModel model = WhitenedModel.Of(here[0]);
        double typical = Whitening.TypicalCurvature(problem.OfRows!.Labels is Labels.Signs or Labels.Classes, model.Outputs);
        Whitening whitening = IsDiagonal(experiment, here[0])
            ? new DiagonalWhitening(SiteSums.Total(sites, TopicOfDiagonal, () => DiagonalWhitening.SumsOf(here)), typical / nodes, model)
            : new FullWhitening(
                SiteSums.Total(sites, Topic, problem.Curvature.InFile?.Gram ?? (() => FullWhitening.GramOf(here))),
                typical / nodes,
                model
            );
        // Adaptive constants need no L.
        return (whitening, experiment.Method is AsyncFedAvg ? sites?.Max("L of whitened columns", Steepest) ?? Steepest() : null);

        double Steepest() => here.Max(whitening.SmoothnessOf);
    }

    /// <summary>Whether this is a launcher that needs no whitening, since it takes no steps and no constant follows from it.</summary>
    public static bool IsLeftToProcesses(Experiment experiment) =>
        experiment is { OnlyMeasures: true, Runtime.IsReal: true, IsAdaptive: true };

    /// <summary>The objectives that clients take their local steps on.</summary>
    public static IReadOnlyList<IObjective> ObjectivesOf(IReadOnlyList<IObjective> plain, Curvature curvature) =>
        curvature.Whitening is { } whitening
            ? [.. plain.Select(objective => objective is RemoteObjective ? objective : new WhitenedObjective(objective, whitening))]
            : plain;

    /// <summary>Whitening changes no result, so a run that cannot take it only says so.</summary>
    public static IEnumerable<string> Notes(Experiment experiment) => NoteOfNoEffect(experiment) is { } note ? [note] : [];

    /// <summary>Says why the key does nothing; null where it does, or is not set.</summary>
    public static string? NoteOfNoEffect(Experiment experiment) =>
        experiment.Problem.Whiten == true && WhyNot(experiment) is { } why ? $"problem.whiten has no effect {why}" : null;

    /// <summary>Whether a run sums the products of its columns, unless its table is too wide.</summary>
    public static bool IsAsked(Experiment experiment) => experiment.Problem.Whiten == true && WhyNot(experiment) is null;

    /// <summary>Why a run cannot be whitened; null where it can.</summary>
    public static string? WhyNot(Experiment experiment) =>
        experiment.Method is LbfgsOptions ? WhyNotOfFit(experiment)
        : !(experiment.IsAdaptive || experiment.Method is AsyncFedAvg)
            ? "here; it serves dadao with adaptive constants, async-fedavg and lbfgs"
        : KeyOfLengths(experiment) is { } key ? $"with {key}"
        : null;

    private static string? WhyNotOfFit(Experiment experiment) =>
        experiment.Problem.Decorrelate == false ? "with problem.decorrelate: false, since lbfgs scales the columns in any case"
        : experiment.Problem.OfRows is CoxLoss ? "with the loss cox"
        : Terms.KeyOf(experiment) is { } key ? $"with {key}"
        : null;

    /// <summary>Whether the columns are only scaled and centred. All sites hold their rows in the same form.</summary>
    private static bool IsDiagonal(Experiment experiment, IRowHessians rows) =>
        experiment.Problem.Decorrelate == false || rows.Width > FullWhitening.MostColumns;

    /// <summary>A key that measures lengths or noise in the model's own coordinates; null for none.</summary>
    private static string? KeyOfLengths(Experiment e) =>
        AdaptiveRules.KeyOfNoise(e)
        ?? Terms.KeyOf(e)
        ?? Rule.FirstGiven(
            ("problem.perturbation", e.Problem.Perturbation is not null),
            ("exchange.bits", e.Exchange.Bits is not null),
            ("messages", e.Messages is not (null or Methods.Messages.SinglePrecision)),
            ("problem.l", e.Problem.L is not null && e.Method is AsyncFedAvg),
            ("method.local.step-size", e.Profile.Local?.Rate is not null),
            ("method.local.optimizer", e.Profile.Local is { Optimizer: not Sgd }),
            ("method.local.clip", e.Profile.Local?.Clip is not null)
        );

    private static IRowHessians[] RowsOf(Experiment experiment, Problem problem)
    {
        IObjective[] here = [.. problem.Objectives.Where(objective => objective is not RemoteObjective)];
        return problem.OfRows is not null && Array.TrueForAll(here, objective => objective is IRowHessians)
            ? [.. here.Cast<IRowHessians>()]
            : throw experiment.Refusal("problem.whiten", "false: only a linear model of a table's rows has columns to whiten");
    }
}
