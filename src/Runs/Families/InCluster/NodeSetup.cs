using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Methods.Linear;
using Gossip.Methods.Rounds;
using Gossip.Nodes;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.OnGraph;
using Gossip.Nodes.Cluster.Server;
using Gossip.Nodes.Cluster.VirtualTime;
using Gossip.Nodes.Engines.Online;
using Gossip.Nodes.Engines.Rounds;
using Gossip.Nodes.Engines.State;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Programs;
using Gossip.Objectives.Terms;
using Gossip.Runs.Building;
using Gossip.Runs.Config;
using Gossip.Runs.Families.Federated;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Families.Online;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Runs.Support;
using Gossip.Topology;

namespace Gossip.Runs.Families.InCluster;

/// <summary>
/// An experiment made ready for one process of a cluster: what all agree on, and the objectives and starts of its own nodes.
/// The data of other nodes are read only where something that all must know has to be computed from them.
/// </summary>
internal sealed class NodeSetup
{
    private KeptParts _kept = KeptParts.None;

    private NodeSetup(LiveRun? live, VirtualRun? @virtual, IReadOnlyList<HostedNode> own, IReadOnlyList<string> warnings) =>
        (Live, Virtual, Own, OwnNodes, Warnings) = (live, @virtual, own, [.. own.Select(o => o.Node)], warnings);

    private NodeSetup(LiveFederation federated, IReadOnlyList<int> own, IReadOnlyList<string> warnings) =>
        (Federated, Own, OwnNodes, Warnings) = (federated, [], own, warnings);

    /// <summary>Nodes that need no host, and train in the lobby.</summary>
    internal NodeSetup(Setup inLobby, IReadOnlyList<int> own) => (InLobby, Own, OwnNodes, Warnings) = (inLobby, [], own, inLobby.Warnings);

    /// <summary>Nodes that the role of their process keeps, and hosts itself.</summary>
    internal NodeSetup(MemberModel model, IReadOnlyList<string> warnings) => (Model, Own, OwnNodes, Warnings) = (model, [], model.Own, warnings);

    /// <summary>What all processes of a gossip run agree on in real time; else null.</summary>
    public LiveRun? Live { get; }

    /// <summary>What all processes of a gossip run agree on in virtual time; else null.</summary>
    public VirtualRun? Virtual { get; }

    /// <summary>What all processes of a federated run agree on; else null.</summary>
    public LiveFederation? Federated { get; }

    /// <summary>This process's nodes of a gossip run.</summary>
    public IReadOnlyList<HostedNode> Own { get; private set; }

    /// <summary>The numbers of this process's nodes or clients.</summary>
    public IReadOnlyList<int> OwnNodes { get; }

    /// <summary>What the user should know, a sentence each.</summary>
    public IReadOnlyList<string> Warnings { get; }

    /// <summary>What the process measures and writes the common model by; null in virtual time.</summary>
    internal MemberModel? Model { get; private init; }

    /// <summary>The setup of a fit or of peers, which need no host of nodes and stay in the lobby; else null.</summary>
    internal Setup? InLobby { get; }

    /// <summary>The dimension of <see cref="Model"/>; 0 without one.</summary>
    internal int Dimension => Model?.Dimension ?? 0;

    /// <summary>
    /// Gives the nodes up. It ends the programs that serve their objectives, frees their rows, and gives their GPUs back. Only a linear
    /// loss's table that was read whole stays on the host, until nothing refers to this setup. A pool frees what it keeps by itself.
    /// </summary>
    public void Release()
    {
        foreach (IDisposable served in OwnObjectives.OfType<IDisposable>()) served.Dispose();
        _kept.FreeOthers(OwnObjectives.SelectMany(Objectives.Losses.DeviceObjective.CopiesOf));
        Model?.Problem?.FreeRows(_kept);
        InLobby?.FreeRows();
    }

    private IEnumerable<IObjective> OwnObjectives => Own.Select(node => Composite.SmoothOf(node.Objective)).Concat(Federated?.Federation.Objectives ?? []);

    /// <summary>Frees the nodes' rows of the start, and what building them has left behind, once a host has copied them.</summary>
    internal void ForgetStarts()
    {
        Own = [.. Own.Select(node => node with { Start = [], Origin = null })];
        LongVectors.Release(Dimension);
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
        Of(experiment, NodesOf(nodes, place), options);

    /// <summary>The same for a process that is one of several equal ones, and has its share of the nodes.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="layout">How nodes are shared out.</param>
    /// <param name="place">Where the number of processes was given.</param>
    /// <param name="options">Who is told what takes long, and what ends it.</param>
    public static NodeSetup Of(Experiment experiment, NodeAssignment layout, string place, SetupOptions? options = null) =>
        Of(experiment, NodesOf(layout, place), options);

    /// <summary>The nodes of a text such as <c>0-3,7</c>.</summary>
    internal static OwnOf NodesOf(string nodes, string place) => (all, said) => NodeList.Parse(nodes, all, place, said);

    /// <summary>The share of one of several equal processes.</summary>
    internal static OwnOf NodesOf(NodeAssignment layout, string place) => (all, said) => layout.Replicas <= all ? layout.Share(all)
        : throw InputException.At(place, $"{layout.Replicas} processes", $"at most {all}, one node for each: {said ?? $"the graph has {all} nodes"}");

    /// <summary>The nodes of a process, of how many there are, with words for that or none.</summary>
    internal delegate IReadOnlyList<int> OwnOf(int all, string? said);

    /// <summary>The same for the nodes that a function chooses. A process runs in real time unless its file asks for a cluster in virtual time.</summary>
    internal static NodeSetup Of(Experiment experiment, OwnOf ownOf, SetupOptions? options, NodeBuilder? build = null)
    {
        options ??= new();
        // what the defaults take from the data of all nodes has to be the same in every process
        if (experiment.Profile.IsOfPeers && experiment.Defaults.Any(usual => usual.Path == "graph")) throw InputException.At(experiment.Source.Root.Place("graph"), "nothing", "a graph of all processes' nodes, such as complete:4");
        if (experiment.Defaults.Any(usual => options.Sites is null || usual.Path == "graph")) throw InputException.At(experiment.Source.Root.Place("method"), "no name", $"a method: 'gossip run' chooses one, and leaves an {RunFolder.Experiment} that works here");
        experiment = OnCluster(experiment) with { Auto = experiment.Kept.Of("device", node: null, () => new AutoChoice()) };
        Refuse(experiment, options.Ledger);
        if (Tuning.IsNeeded(experiment) && options.Sites is not null && NodeCount.Of(experiment) is { } nodes)
            experiment = MemberTuning.Complete(experiment, nodes, options);
        NodeSetup setup = (build ?? FamilyList.Of(experiment).InCluster)(experiment, ownOf, options);
        Resolving.TargetUnits.Require(experiment);
        setup._kept = experiment.Kept;
        experiment.Kept.EndSetUp();
        return setup;
    }

    /// <summary>Refuses what a process of a cluster cannot run, before any data are read.</summary>
    internal static void Refuse(Experiment experiment, Ledger? ledger)
    {
        experiment = OnCluster(experiment);
        SupportTable.Require(experiment, SupportTable.PlaceOf(experiment), isNew: ledger?.IsNew == true);
        if (experiment is { Privacy: not null, Runtime.IsReal: true } && ledger is null)
            throw InputException.At("--checkpoint", "nothing", "a folder: a restart must know how much privacy is spent");
    }

    /// <summary>A process runs in real time unless its file asks for a cluster in virtual time.</summary>
    private static Experiment OnCluster(Experiment experiment) => experiment.Runtime.IsVirtualCluster ? experiment
        : experiment with { Runtime = experiment.Runtime with { Kind = RuntimeSettings.Cluster, Time = RuntimeSettings.Real } };

    internal static NodeSetup OnGraph(Experiment experiment, OwnOf ownOf, SetupOptions options)
    {
        GraphParts parts = GraphParts.Of(experiment, options, all => ownOf(all, null));
        experiment = parts.Experiment;
        if (experiment.Method is RoundOptions) return InRounds(experiment, parts);
        (Problem problem, TimeVaryingGraph schedule) = (parts.Problem, parts.Schedule);
        LinearMethod method = parts.Method();
        bool isOnDevice = !experiment.Runtime.IsVirtualCluster && parts.Objectives.All(objective => DeviceRows.AreUsed(objective, method));
        options.AdmitNodes?.Invoke(MemoryNeeds.OfNodes(schedule.Graphs[0].Graph, parts.Own, method.Rows.Length, problem.Dimension, isOnDevice));
        HostedNode[] own = Hosted(experiment, parts, method);
        string[] notes = [.. parts.Notes([], [], [])];
        if (experiment.Runtime.IsVirtualCluster)
        {
            VirtualEventRun all = new()
            {
                Method = method,
                Schedule = schedule,
                Dimension = problem.Dimension,
                Seed = experiment.Seed,
                Outbox = experiment.Outbox,
                Recorded = experiment.Clocks is { } clocks ? EventFile.ReadClocks(experiment.Locate(clocks), schedule) : null,
                Digest = ClusterDigest.OfVirtual(experiment, schedule, problem),
            };
            return new(null, all, own, notes);
        }
        RatedGraph rated = schedule.Graphs[0];
        double product = experiment.LargestChiProduct;
        EpochRates rates = new(experiment, rated, double.IsFinite(product) ? product : RateValidator.Kappa, product, parts.Optimal?.Plans[0].Program.Costs ?? default);
        LiveRun definition = new()
        {
            Graph = rated.Graph,
            Rate = rates.Of,
            Overlap = experiment.Overlaps,
            IsAccelerated = ((GossipOptions)experiment.Method).Is(Traits.UsesBothChi),
            MeasuresCosts = experiment.Rates.Plan is { MeasuresCosts: true },
            CorrectsSpeed = experiment.CorrectsSpeed,
            IsPrivate = experiment.Privacy is not null,
            SharesModel = SharesModel(experiment),
            Method = (chi1, chi2) => GossipSetup.Method(experiment, problem.Curvature, chi1, () => chi2),
            PoolingOf = parts.PoolingOf,
            PooledMethod = (pooling, chi1, chi2) => GossipSetup.Method(experiment, problem.Curvature.For(pooling), chi1, () => chi2),
            SafeMethod = experiment.Method is Dadao { Constants: DadaoConstantSet.Tuned } tuned
                && experiment with { Method = tuned with { Constants = DadaoConstantSet.Certified } } is var safe
                ? (pooling, chi1, chi2) => GossipSetup.Method(safe, problem.Curvature.For(pooling), chi1, () => chi2)
                : null,
            Dimension = problem.Dimension,
            Seed = experiment.Seed,
            Digest = ClusterDigest.Of(experiment, rated, problem),
        };
        return new(definition, null, own, [.. notes, .. RealTimeNotes.Of(experiment)]) { Model = MemberModel.Of(experiment, parts) };
    }

    /// <summary>A liar could hand out any model, and plain averaging needs the value of each node.</summary>
    private static bool SharesModel(Experiment experiment) =>
        experiment is { Method: GossipSgd or A2cid2, Profile.TakesGradients: true, Distrust: null, Cluster.Screening: null };

    internal static NodeSetup OfFederated(Experiment experiment, OwnOf ownOf, SetupOptions options)
    {
        FederatedSetup setup = FederatedSetup.Of(experiment, options, Own);
        IReadOnlyList<int> own = Own(setup.Federation.Clients);
        options.AdmitNodes?.Invoke(MemoryNeeds.OfClients(experiment, own.Count, setup.Dimension, setup.Federation.Clients));
        return new(setup.Live(), own, setup.Warnings) { Model = MemberModel.Of(setup, own) };

        IReadOnlyList<int> Own(int all) => ownOf(all, $"there are {all} clients");
    }

    private static NodeSetup InRounds(Experiment experiment, GraphParts parts)
    {
        (Problem problem, TimeVaryingGraph schedule) = (parts.Problem, parts.Schedule);
        RoundRunDefinition part = RoundMethods.Of(experiment, problem.Curvature, parts.Objectives, schedule);
        using RoundState start = RoundState.Start(part, parts.Points);
        byte[] digest = ClusterDigest.OfVirtual(experiment, schedule, problem);
        return new(null, VirtualRounds.Of(part, digest), Hosted(parts, start), [.. parts.Notes(part.Notes, [], [])]);
    }

    internal static NodeSetup OfLearners(Experiment experiment, OwnOf ownOf, SetupOptions options)
    {
        // whoever measures knows the comparators
        OnlineSetup setup = OnlineSetup.Of(experiment, options, compares: false);
        LearnerGraph graph = setup.Graph!;
        HostedLearners share = setup.Share(ownOf(graph.Schedule.Nodes, null));
        byte[] digest = setup.Digest.ToArray();
        if (experiment.Runtime.IsVirtualCluster)
        {
            VirtualEventRun all = new() { Method = share.Method, Schedule = graph.Schedule, Dimension = share.Dimension, Seed = experiment.Seed, Digest = digest, Outbox = experiment.Outbox };
            return new(null, all, share.Nodes, setup.Warnings);
        }
        RatedGraph rated = graph.Schedule.Graphs[0];
        options.AdmitNodes?.Invoke(MemoryNeeds.OfNodes(rated.Graph, [.. share.Nodes.Select(node => node.Node)], share.Method.Rows.Length, share.Dimension));
        LiveRun definition = new()
        {
            Graph = rated.Graph,
            Rate = new EpochRates(experiment, rated, RateValidator.Kappa, double.PositiveInfinity).Of,
            MeasuresCosts = experiment.Rates.Plan is { MeasuresCosts: true },
            CorrectsSpeed = experiment.CorrectsSpeed,
            IsAccelerated = false,
            Method = (_, _) => share.Method,
            Dimension = share.Dimension,
            Seed = experiment.Seed,
            Digest = digest,
        };
        return new(definition, null, share.Nodes, [.. setup.Warnings, .. RealTimeNotes.Of(experiment)]) { Model = MemberModel.Of(setup, [.. share.Nodes.Select(node => node.Node)]) };
    }

    /// <summary>A live node makes its rows where they live. A private run takes its first gradient here, while its ledger is being opened.</summary>
    private static HostedNode[] Hosted(Experiment experiment, GraphParts parts, LinearMethod method)
    {
        bool isWarm = experiment.Start.Kind == StartSettings.Gradient;
        if (experiment is { Runtime.IsVirtualCluster: false, Privacy: null })
            return [.. parts.Own.Select((node, k) => new HostedNode(node, parts.Objectives[k], []) { Origin = new(method, parts.Points?[k] ?? [], isWarm) })];
        using NodeStates start = NodeStates.Start(method, parts.Objectives, parts.Points, isWarm);
        return Hosted(parts, start);
    }

    private static HostedNode[] Hosted(GraphParts parts, StateVectors start) => [.. parts.Own.Select((node, k) => new HostedNode(node, parts.Objectives[k], Rows(start, k)))];

    private static double[] Rows(StateVectors start, int k)
    {
        double[] rows = LongVectors.New(start.RowCount * start.Dimension);
        for (int r = 0; r < start.RowCount; r++) start.Row(k, r).CopyTo(rows.AsSpan(r * start.Dimension));
        return rows;
    }
}
