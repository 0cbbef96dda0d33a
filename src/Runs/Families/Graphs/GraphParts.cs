using Gossip.Core;
using Gossip.Experiments;
using Gossip.Methods.Linear;
using Gossip.Nodes.Engines.Simulated;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Privacy;
using Gossip.Objectives.Problems;
using Gossip.Objectives.Terms;
using Gossip.Runs.Building;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Features.Robustness;
using Gossip.Runs.Inputs;
using Gossip.Runs.Running;
using Gossip.Runs.Support;
using Gossip.Topology;

namespace Gossip.Runs.Families.Graphs;

/// <summary>
/// The builder of all runs on a graph: problem, starting points, terms, privacy, rates and notes. One process builds all nodes; a process
/// of a cluster builds its own.
/// </summary>
internal sealed class GraphParts
{
    private readonly string[] _ofWhitening;
    private readonly Separation? _separation;

    private GraphParts(Experiment experiment, SetupOptions options, GraphFile[] graphs, Problem problem, IReadOnlyList<int>? own)
    {
        (Experiment, Graphs) = (experiment, graphs);
        Graph graph = graphs[0].Graph;
        Own = own ?? [.. Enumerable.Range(0, problem.Nodes)];
        if (own is null)
            Problems.RequireEnd(experiment, problem);
        options.Begin("setting the starting points");
        IObjective[]? conjugates = BaselineProblems.Conjugates(experiment, problem, Whole);
        Points = BaselineProblems.Points(experiment, problem, graph.Nodes, Own, conjugates);
        problem = BaselineProblems.Of(experiment, problem, Points);
        IProximal?[] terms = Terms.Of(experiment, graph, Own, problem.Features, problem.Dimension);
        problem = problem.With(Intersection.Of(terms));
        // A site's guards go by the file, so constants that turn adaptive only here bring no whitening.
        problem = Whitenings.For(experiment, problem, graph.Nodes, options, Whole);
        _ofWhitening = [.. Whitenings.Notes(experiment)];
        Experiment = experiment = WithConstantsFor(experiment, problem, options);
        _separation = Separation.Of(experiment, problem, graph.Nodes, options, Whole);
        if (_separation?.Start is { } far)
        {
            Points = [.. Own.Select(_ => far)];
            problem = problem.WithCurvature(problem.Curvature.WithLeastScales(_separation.LeastScales));
        }
        Problem = own is null ? Liars.Without(experiment, problem) : problem;
        Account = PrivacyAccount.Of(experiment, graph.Nodes, options);
        IEnumerable<IObjective> smooth = Account is null
            ? conjugates ?? Problem.Objectives
            : Problem.Objectives.Zip(Own, new Protection(experiment, Account, options).OnGraph);
        Objectives = [.. smooth.Zip(terms, Composite.Of)];
        options.Begin("checking the rates");
        // The spans that a method bears do not depend on the rates.
        if (experiment is { Links.PredictsSeconds: true, Method: EventOptions })
            Pace = SimulatedMachines.PaceOf(
                experiment,
                graph,
                GossipSetup.Method(experiment, Problem.Curvature, chi1: 1, () => RateValidator.Kappa)
            );
        Optimal = experiment.Rates.Plan is null ? null : new(experiment, options, problem.Dimension) { Pace = Pace };
        Schedule = Networks.Rate(experiment, graphs, experiment.LargestChiProduct, Optimal);

        Problem Whole() => own is null ? problem : Problems.Build(experiment, graph.Nodes, options);
    }

    /// <summary>The experiment, with the side work that its problem can afford.</summary>
    public Experiment Experiment { get; }

    public GraphFile[] Graphs { get; }

    /// <summary>The nodes that were built, in the order of <see cref="Objectives"/>.</summary>
    public IReadOnlyList<int> Own { get; }

    /// <summary>What the built nodes minimise, with the curvature of all nodes.</summary>
    public Problem Problem { get; }

    /// <summary>What the built nodes take gradients of, with noise and terms.</summary>
    public IObjective[] Objectives { get; }

    /// <summary>x₀ of each built node; null for the origin.</summary>
    public double[][]? Points { get; }

    public PrivacyAccount? Account { get; }

    /// <summary>The pace of the cluster whose seconds are predicted; null where none are, or the method runs in rounds.</summary>
    public ClusterPace? Pace { get; }

    public OptimalRates? Optimal { get; }

    public TimeVaryingGraph Schedule { get; }

    /// <summary>The rows of all nodes, where a process of a cluster knows them.</summary>
    private IReadOnlyDictionary<int, long>? RowsByNode { get; init; }

    /// <summary>χ₁ as DADAO was given it, or that of the rates. Long steps bear only a fifth more than the largest safe one.</summary>
    public double Chi1 =>
        Experiment.Method switch
        {
            Dadao { HasLongSteps: true, Chi1: { } given } when given > 1.2 * LargestChi1 => LargestChi1,
            Dadao { Chi1: { } given } => given,
            _ => Schedule.Chi1,
        };

    private double LargestChi1 => Experiment.LargestChiProduct / Schedule.Chi2;

    /// <summary>Reads the data, and builds the nodes.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="options">Who is told what takes long, and who the other processes are.</param>
    /// <param name="own">The nodes of a process, given how many there are; null builds all.</param>
    public static GraphParts Of(Experiment experiment, SetupOptions options, Func<int, IReadOnlyList<int>>? own = null)
    {
        options.Begin("building the graph");
        GraphFile[] graphs = Networks.Graphs(experiment);
        int nodes = graphs[0].Graph.Nodes;
        IReadOnlyList<int>? mine = own?.Invoke(nodes);
        options.Begin("reading the data");
        Problem problem = mine is null
            ? EarlierTasks.Before(Problems.Build(experiment, nodes, options), experiment, options)
            : Problems.BuildFor(experiment, nodes, mine, setup: options);
        try
        {
            if (mine is null && !options.OnlyPredicts)
                experiment = SideWork.Limited(experiment, problem, experiment.Profile.LocalSteps);
            return new(experiment, options, graphs, problem, mine) { RowsByNode = problem.RowsByNode };
        }
        catch
        {
            problem.Release();
            throw;
        }
    }

    /// <summary>The method for the rates of <see cref="Schedule"/>.</summary>
    public LinearMethod Method() => GossipSetup.Method(Experiment, Problem.Curvature, Chi1, () => Schedule.Chi2);

    /// <summary>What makes some nodes of a cluster minimise the objective of their pooled rows.</summary>
    public Pooling PoolingOf(IReadOnlyList<int> members)
    {
        Dictionary<int, double>? weights = Experiment.Clients.CountsRows
            ? RowsByNode?.ToDictionary(node => node.Key, node => (double)node.Value)
            : Experiment.Clients.Given?.Index().ToDictionary();
        if (weights is null || members.Count == 0)
            return Pooling.None;
        double mean = members.Average(weights.GetValueOrDefault) / weights.Values.Average();
        return Pooling.Of(mean, PrivateGradient.L2Of(Problem.Objectives[0]), FreeIntercepts.Of(Problem.Objectives[0]));
    }

    /// <summary>What the user should know, whichever command runs it. The arguments are notes that need more than these parts.</summary>
    public IEnumerable<string> Notes(IEnumerable<string> ofMethod, IEnumerable<string> ofTheory, IEnumerable<string> ofClip) =>
        [
            .. Experiment.Choices,
            .. Graphs.SelectMany(graph => graph.Notes).Distinct(),
            .. Theories.OfMethod(Experiment, Schedule.Graphs[0].Graph),
            .. ofMethod,
            .. Problem.Notes,
            .. _ofWhitening,
            .. _separation is null ? [] : (string[])[_separation.Note],
            .. Optimal?.Notes ?? [],
            .. Graphs.Distinct().SelectMany(graph => EdgeTimes.Notes(Experiment, graph, Problem.Dimension)).Distinct(),
            .. Networks.Notes(Schedule),
            .. Terms.Notes(Experiment),
            .. ofTheory,
            .. Disclosure.Notes(Experiment),
            .. ofClip,
            .. Liars.Notes(Experiment, Schedule.Union),
        ];

    /// <summary>The experiment with the constants that its objectives allow, and without a goal that these cannot measure.</summary>
    private Experiment WithConstantsFor(Experiment experiment, Problem problem, SetupOptions options)
    {
        bool IsNoisy(IObjective f, int node) => experiment.Kept.Probed("noise", node, () => GradientCheck.IsNoisy(f, Points?[0]));

        experiment = AdaptiveRules.WhereNeeded(experiment, problem.Curvature);
        if (experiment.IsAdaptive && problem.Objectives.Zip(Own, IsNoisy).Contains(true))
            experiment =
                AutoConstants.AreAsked(experiment) && problem is { Mu: > 0, L: < double.PositiveInfinity }
                    ? AutoConstants.Fixed(experiment)
                    : throw InputException.At(
                        experiment.Source.Root.Place("problem"),
                        "gradients that differ between draws",
                        "exact ones, from which L can be measured; or problem.mu and problem.l with constants: auto, "
                            + "or ad-psgd with a step-size"
                    );
        return !experiment.IsAdaptive && !options.OnlyPredicts && AutoConstants.WithoutGoal(experiment.Stop) is var (stop, note)
            ? experiment with
            {
                Stop = stop,
                Choices = [.. experiment.Choices, note],
            }
            : experiment;
    }
}
