using Gossip.Core;
using Gossip.Experiments.Federated;
using Gossip.Experiments.Online;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Experiments.Trust;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Methods.Linear;
using Gossip.Methods.Online;
using Gossip.Methods.Rounds;
using Gossip.Nodes;
using Gossip.Nodes.Federated.Live;
using Gossip.Nodes.Live;
using Gossip.Nodes.Online;
using Gossip.Nodes.Rounds;
using Gossip.Nodes.Virtual;
using Gossip.Objectives;
using Gossip.Topology;

namespace Gossip.Experiments.Processes;

/// <summary>
/// An experiment made ready for one process of a cluster: what all agree on, and the objectives and starts of its own nodes.
/// The data of other nodes are read only where something that all must know has to be computed from them.
/// </summary>
public sealed class NodeSetup
{
    private NodeSetup(LiveRun? live, VirtualRun? @virtual, IReadOnlyList<HostedNode> own, IReadOnlyList<string> warnings) =>
        (Live, Virtual, Own, OwnNodes, Warnings) = (live, @virtual, own, [.. own.Select(o => o.Node)], warnings);

    private NodeSetup(LiveFederation federated, IReadOnlyList<int> own, IReadOnlyList<string> warnings) =>
        (Federated, Own, OwnNodes, Warnings) = (federated, [], own, warnings);

    /// <summary>What all processes of a gossip run agree on in real time; else null.</summary>
    public LiveRun? Live { get; }

    /// <summary>What all processes of a gossip run agree on in virtual time; else null.</summary>
    public VirtualRun? Virtual { get; }

    /// <summary>What all processes of a federated run agree on; else null.</summary>
    public LiveFederation? Federated { get; }

    /// <summary>This process's nodes of a gossip run.</summary>
    public IReadOnlyList<HostedNode> Own { get; }

    /// <summary>The numbers of this process's nodes or clients.</summary>
    public IReadOnlyList<int> OwnNodes { get; }

    /// <summary>What the user should know, a sentence each.</summary>
    public IReadOnlyList<string> Warnings { get; }

    /// <summary>Ends the programs that serve its nodes' objectives, where some do.</summary>
    public void Release()
    {
        foreach (IDisposable served in Own.Select(node => Composite.SmoothOf(node.Objective)).Concat(Federated?.Federation.Objectives ?? []).OfType<IDisposable>()) served.Dispose();
    }

    /// <summary>What people call a node or a client, with its name if the graph has one.</summary>
    public string NameOf(int node) => Federated is not null ? $"client {node}" : Live?.Graph.Names is { IsEmpty: false } names ? $"node {node} ({names[node]})" : $"node {node}";

    /// <summary>The speeds of nodes by number; nothing where all have the speed of their machine.</summary>
    public static Dictionary<int, double> Speeds(Experiment experiment) =>
        experiment.Method is ServerOptions || experiment.Nodes is { Speed: null, Attack: null } ? new() : SimulatedMachines.Speeds(experiment, Networks.Graphs(experiment)[0].Graph).Index().ToDictionary();

    /// <summary>Reads and checks what the nodes need, given as text such as <c>0-3,7</c>. Throws <see cref="InputException"/> for the user's mistakes.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="nodes">The process's nodes.</param>
    /// <param name="place">Where <paramref name="nodes"/> was given.</param>
    /// <param name="options">Who is told what takes long, and what ends it.</param>
    public static NodeSetup Of(Experiment experiment, string nodes, string place, SetupOptions? options = null) =>
        Of(experiment, (all, said) => NodeList.Parse(nodes, all, place, said), options);

    /// <summary>The same for a process that is one of several equal ones, and has its share of the nodes.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="layout">How nodes are shared out.</param>
    /// <param name="place">Where the number of processes was given.</param>
    /// <param name="options">Who is told what takes long, and what ends it.</param>
    public static NodeSetup Of(Experiment experiment, NodeAssignment layout, string place, SetupOptions? options = null) =>
        Of(experiment, (all, said) => layout.Replicas <= all ? layout.Share(all)
            : throw InputException.At(place, $"{layout.Replicas} processes", $"at most {all}, one node for each: {said ?? $"the graph has {all} nodes"}"), options);

    /// <summary>The nodes of a process, of how many there are, with words for that or none.</summary>
    private delegate IReadOnlyList<int> OwnOf(int all, string? said);

    private static NodeSetup Of(Experiment experiment, OwnOf ownOf, SetupOptions? options)
    {
        // what the defaults take from the data of all nodes has to be the same in every process
        if (experiment.Defaults.Count > 0) throw InputException.At(experiment.Source.Root.Place("method"), "no name", $"a method: 'gossip run' chooses one, and leaves an {RunFolder.Experiment} that works here");
        if (experiment is { Privacy: not null, Runtime.IsVirtualCluster: false })
        {
            // a process runs in real time whatever its file says, so its noise must be secret
            experiment = experiment with { Runtime = new(RuntimeSettings.Cluster) };
            TrustRules.Refuse(experiment);
            if (options?.Ledger is null) throw InputException.At("--checkpoint", "nothing", "a folder: a restart must know how much privacy is spent");
        }
        if (experiment.Method is ServerOptions) return OfFederated(experiment, ownOf, options);
        if (experiment.Method is LearnerOptions) return OfLearners(experiment, ownOf, options);
        GraphFile[] graphs = Networks.Graphs(experiment);
        bool isVirtual = experiment.Runtime.IsVirtualCluster;
        if (isVirtual) ClusterRules.CheckVirtual(experiment);
        else ClusterRules.Check(experiment);
        int n = graphs[0].Graph.Nodes;
        IReadOnlyList<int> own = ownOf(n, null);
        LocalProblem problem = Problems.BuildFor(experiment, n, own, setup: options);
        if (PrivacyAccount.Of(experiment, n, options) is { } account) problem = problem with { Objectives = [.. problem.Objectives.Zip(own, new Protection(experiment, account, options ?? new()).OnGraph)] };
        problem = problem with { Objectives = [.. problem.Objectives.Zip(Constraints.Terms.Of(experiment, graphs[0].Graph, own, problem.Features, problem.Dimension), Composite.Of)] };
        double product = experiment.LargestChiProduct;
        OptimalRates? optimal = experiment.Rates.Plan is null ? null : new(experiment, options ?? new(), problem.Dimension);
        TimeVaryingGraph schedule = Networks.Rate(experiment, graphs, product, optimal);
        if (experiment.Method is RoundOptions) return InRounds(experiment, problem, schedule, own, optimal);
        LinearMethod method = GossipSetup.Method(experiment, problem.Curvature, GossipSetup.Chi1Of(experiment, schedule), () => schedule.Chi2);
        HostedNode[] nodesHere = Nodes(experiment, problem, method, own, n);
        string[] notes = [.. graphs[0].Notes, .. problem.Notes, .. optimal?.Notes ?? []];
        if (isVirtual)
        {
            VirtualEventRun all = new()
            {
                Method = method,
                Schedule = schedule,
                Dimension = problem.Dimension,
                Seed = experiment.Seed,
                Outbox = experiment.Outbox,
                Recorded = experiment.Clocks is { } clocks ? EventFile.ReadClocks(experiment.Locate(clocks), schedule) : null,
                Digest = ClusterDigest.OfVirtual(experiment, schedule, problem.Mu, problem.L, problem.Dimension),
            };
            return new(null, all, nodesHere, notes);
        }
        RatedGraph rated = schedule.Graphs[0];
        EpochRates rates = new(experiment, rated, double.IsFinite(product) ? product : RateValidator.Kappa, product, optimal?.Plans[0].Program.Costs ?? default);
        LiveRun definition = new()
        {
            Graph = rated.Graph,
            Rate = rates.Of,
            Overlap = experiment.Overlaps,
            IsAccelerated = ((GossipOptions)experiment.Method).Is(Traits.UsesBothChi),
            MeasuresCosts = experiment.Rates.Plan is { MeasuresCosts: true },
            Method = (chi1, chi2) => GossipSetup.Method(experiment, problem.Curvature, chi1, () => chi2),
            Dimension = problem.Dimension,
            Seed = experiment.Seed,
            Digest = ClusterDigest.Of(experiment, rated, problem.Mu, problem.L, problem.Dimension),
        };
        return new(definition, null, nodesHere, [.. notes, .. ClusterRules.Warnings(experiment), .. Disclosure.Notes(experiment)]);
    }

    private static NodeSetup OfFederated(Experiment experiment, OwnOf ownOf, SetupOptions? options)
    {
        ClusterRules.Check(experiment);
        FederatedSetup setup = FederatedSetup.Of(experiment, options, Own);
        return new(setup.Live(), Own(setup.Federation.Clients), setup.Warnings);

        IReadOnlyList<int> Own(int all) => ownOf(all, $"there are {all} clients");
    }

    private static NodeSetup InRounds(Experiment experiment, LocalProblem whole, TimeVaryingGraph schedule, IReadOnlyList<int> own, OptimalRates? optimal)
    {
        (LocalProblem problem, IReadOnlyList<IObjective> objectives, double[][]? points) = BaselineProblems.For(experiment, whole, schedule.Nodes, own);
        RoundRunDefinition part = RoundMethods.Of(experiment, problem.Curvature, objectives, schedule);
        using RoundState start = RoundState.Start(part, points);
        byte[] digest = ClusterDigest.OfVirtual(experiment, schedule, problem.Mu, problem.L, problem.Dimension);
        return new(null, VirtualRounds.Of(part, digest), [.. own.Select((node, k) => new HostedNode(node, objectives[k], Rows(start, k)))], [.. part.Notes, .. problem.Notes, .. optimal?.Notes ?? []]);
    }

    private static NodeSetup OfLearners(Experiment experiment, OwnOf ownOf, SetupOptions? options)
    {
        if (experiment.Runtime.IsVirtualCluster) ClusterRules.CheckVirtual(experiment);
        else ClusterRules.Check(experiment);
        // whoever measures knows the comparators
        OnlineSetup setup = OnlineSetup.Of(experiment, options, compares: false);
        if (setup.Graph is not { } graph) throw InputException.At(experiment.Source.Root.Place("graph"), "nothing", "a graph: processes host its nodes");
        HostedLearners share = setup.Share(ownOf(graph.Schedule.Nodes, null));
        byte[] digest = ClusterDigest.OfLearners(setup);
        if (experiment.Runtime.IsVirtualCluster)
        {
            VirtualEventRun all = new() { Method = share.Method, Schedule = graph.Schedule, Dimension = share.Dimension, Seed = experiment.Seed, Digest = digest, Outbox = experiment.Outbox };
            return new(null, all, share.Nodes, setup.Warnings);
        }
        RatedGraph rated = graph.Schedule.Graphs[0];
        LiveRun definition = new()
        {
            Graph = rated.Graph,
            Rate = new EpochRates(experiment, rated, RateValidator.Kappa, double.PositiveInfinity).Of,
            MeasuresCosts = experiment.Rates.Plan is { MeasuresCosts: true },
            Method = (_, _) => share.Method,
            Dimension = share.Dimension,
            Seed = experiment.Seed,
            Digest = digest,
        };
        return new(definition, null, share.Nodes, [.. setup.Warnings, .. ClusterRules.Warnings(experiment)]);
    }

    private static HostedNode[] Nodes(Experiment experiment, LocalProblem problem, LinearMethod method, IReadOnlyList<int> own, int nodes)
    {
        double[][]? points = StartingPoints.Of(experiment, problem, nodes, own);
        using NodeStates start = NodeStates.Start(method, problem.Objectives, points, experiment.Start.Kind == StartSettings.Gradient);
        return [.. own.Select((node, k) => new HostedNode(node, problem.Objectives[k], Rows(start, k)))];
    }

    private static double[] Rows(StateVectors start, int k)
    {
        double[] rows = new double[start.RowCount * start.Dimension];
        for (int r = 0; r < start.RowCount; r++) start.Row(k, r).CopyTo(rows.AsSpan(r * start.Dimension));
        return rows;
    }
}
