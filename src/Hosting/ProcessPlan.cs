using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Hosting.Members;
using Gossip.Hosting.Node;
using Gossip.Methods.Messages;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Runs.Config;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Runs.Stored;
using Gossip.Wire;

namespace Gossip.Hosting;

/// <summary>All that a process of a cluster is started with, checked and complete. No data have been read, and no port is open.</summary>
/// <param name="Experiment">The experiment, on this process's device and with what its caller brings.</param>
/// <param name="Options">The caller's options.</param>
/// <param name="Name">The process's name.</param>
/// <param name="Address">Where it listens, and whom it contacts first.</param>
/// <param name="Security">What lets it in.</param>
internal sealed record ProcessPlan(
    Experiment Experiment,
    GossipNodeOptions Options,
    string Name,
    MemberAddress Address,
    ClusterSecurity Security
)
{
    /// <inheritdoc cref="MemberRequest.Invitation"/>
    public string? Invitation { get; init; }

    /// <inheritdoc cref="MemberRequest.Gate"/>
    public IGate? Gate { get; init; }

    /// <inheritdoc cref="MemberRequest.Data"/>
    public string? Data { get; init; }

    /// <summary>The folder for checkpoints that the user has named; null where they go with the results.</summary>
    public string? KeptCheckpoints => Options.Checkpoint ?? (Experiment.Cluster.Checkpoint is { } path ? Experiment.Locate(path) : null);

    /// <summary>The folder for checkpoints; null for none.</summary>
    public string? CheckpointFolder =>
        KeptCheckpoints ?? (Options.Folder is { } results ? Path.Combine(results, RunFolder.Checkpoints) : null);

    public bool HasServer => Experiment.Profile.HasServer;

    public bool IsVirtual => Experiment.Runtime.IsVirtualCluster;

    public AbsencePolicy Absence =>
        Options.AnyNodes ? AbsenceRules.InPool(AbsenceRules.PolicyOf(Experiment, Kind)) : AbsenceRules.PolicyOf(Experiment, Kind);

    private ClusterKind Kind =>
        Invitation is not null ? ClusterKind.Invited
        : Options.WithParent ? ClusterKind.Launched
        : Options.IsEndless ? ClusterKind.Endless
        : ClusterKind.Job;

    /// <summary>The plan of a process that was given its nodes.</summary>
    /// <exception cref="InputException">An option is wrong, or does not suit the experiment.</exception>
    public static ProcessPlan Of(Experiment experiment, GossipNodeOptions options)
    {
        options = PoolOptions.Checked(options);
        if (options is { NodeText: "", Layout: null, AnyNodes: false })
            throw InputException.At(options.Place("nodes"), "nothing", "the numbers of the nodes to host, such as [0]");
        if (OfSites(options) is { } setting)
            throw InputException.At(options.Place(setting), "an option of a site", "an invitation as well, or no such option");
        experiment = OwnParts.Into(OnCluster(experiment), options);
        if (experiment.Runtime.IsVirtualCluster && !options.IsEndless)
            throw experiment.Refusal("runtime.time", "real: only 'gossip cluster' drives a run in virtual time");
        experiment = options.AnyNodes ? PoolOptions.Counted(experiment) : experiment;
        ClusterSecurity security = ClusterSecurity.Of(experiment, options.Security);
        // A server's noise follows from the secret, so that a new leader repeats a round with the same noise.
        if (security.SecondSecret is not null && experiment is { Privacy: not null, Profile.HasServer: true })
            throw InputException.At(
                options.Place("second-secret"),
                "a second secret in a private run with a server",
                "none: another secret could release a round twice"
            );
        MemberAddress address = AddressOf(options, options.Replicas, (seeds, host, outer) =>
            new(seeds, host ?? PoolOptions.UsualHost(options, security, seeds) ?? "127.0.0.1", outer, options.Port)
        );
        experiment = options.WithParent ? experiment with { DeviceNotes = [] } : experiment;
        if (options.AnyNodes)
            return new(experiment, options, options.Name ?? PoolOptions.UsualName(address), address, security);
        ProcessPlan plan = new(experiment, options, options.Name ?? $"n{options.NodeText}", address, security);
        return options.Name is null ? plan with { Name = plan.StoredName() ?? plan.Name } : plan;
    }

    /// <summary>The change by which a command says that its process is one of a cluster, whatever the file says.</summary>
    public static Change ToCluster(string command) => new("runtime.kind", RuntimeSettings.Cluster, command);

    /// <summary>The address that some options give.</summary>
    /// <param name="options">The options.</param>
    /// <param name="usualSeeds">The seeds of options that name none.</param>
    /// <param name="listening">Makes the address of a process that listens, from its seeds, its host and its public host.</param>
    public static MemberAddress AddressOf(
        GossipNodeOptions options,
        IReadOnlyList<PeerAddress> usualSeeds,
        Func<IReadOnlyList<PeerAddress>, string?, string?, MemberAddress> listening
    )
    {
        IReadOnlyList<PeerAddress> seeds = options.Seeds is { } text ? PeerAddress.ParseAll(text, options.Place("seeds")) : usualSeeds;
        _ = ProcessSettings.Port($"{options.Port}", options.Place("port"));
        if (!options.OutboundOnly)
            return listening(seeds, Host(options.Host, "host"), Host(options.PublicHost, "public-host"));
        string? setting = options switch
        {
            { Host: not null } => "host",
            { PublicHost: not null } => "public-host",
            { Port: not 0 } => "port",
            _ => null,
        };
        return MemberAddress.OutboundOnly(seeds, setting is null ? null : options.Place(setting));

        string? Host(string? given, string name) => given is null ? null : PeerAddress.ParseHost(given, options.Place(name));
    }

    /// <summary>The process's nodes in a layout; null for a site, which the roster seats.</summary>
    public NodeSetup.OwnOf? NodesIn(NodeAssignment? layout) =>
        Invitation is not null ? null
        : layout is null ? NodeSetup.NodesOf(Options.NodeText, Options.Place("nodes"))
        : Experiment.Serves ? (_, _) => [layout.Replica]
        : NodeSetup.NodesOf(layout, Options.Place("replicas"));

    /// <summary>The plan with the defaults of a stored run, which is null for none. Notes say what it keeps.</summary>
    public ProcessPlan Continuing(RunIdentity? stored, Action<string> tell)
    {
        if (stored is null)
            return this;
        if (StoredIdentity.NoteOn(stored) is { } release)
            tell($"note: {release}");
        Experiment? kept = KeptDefaults.For(Experiment, stored, note => tell($"note: {note}"));
        return kept is null ? this : this with { Experiment = OwnParts.Into(kept, Options) };
    }

    /// <summary>The plan of a member of a pool for one assignment. The caller is asked only for the parts of new nodes.</summary>
    public ProcessPlan With(IReadOnlyList<int> nodes, KeptParts kept)
    {
        IObjective[]? objectives = Given(nameof(Options.ObjectiveOf), Options.ObjectiveOf);
        GivenRows[]? rows = Given(nameof(Options.RowsOf), Options.RowsOf);
        GossipNodeOptions own = Options with { Nodes = nodes, NodeText = NodeList.Text(nodes), Objectives = objectives, Rows = rows };
        return this with { Options = own, Experiment = OwnParts.OfNodes(Experiment, own) with { Kept = kept } };

        T[]? Given<T>(string name, Func<int, T>? of) => of is null ? null : [.. nodes.Select(node => kept.Of(name, node, () => of(node)))];
    }

    /// <summary>The options of its hosts, without nodes and listeners.</summary>
    public HostOptions HostOptions(string? checkpoints, Ledger? ledger) =>
        Address.OptionsOf(Name, Security) with
        {
            Layout = Options.Layout,
            SiteNames = (Invitation is null ? null : NodeCount.GraphOf(Experiment))?.Names ?? [],
            Insecure = Options.IsInsecure,
            Float32 = !IsVirtual && Experiment.Messages is SinglePrecision,
            Speeds = NodeSetup.Speeds(Experiment),
            Screening = Experiment.Cluster.Screening ?? new(),
            Epsilon = ofServer => ledger?.Epsilon(ofServer),
            Spending = ledger?.Share(Experiment),
            Absence = Absence,
            HasLauncher = Options.WithParent,
            GradientTimeout = Experiment.Problem.GradientTimeout,
            StableAfter = Experiment.Cluster.StableAfter,
            CheckpointFolder = checkpoints,
            CheckpointEvery = Experiment.Cluster.CheckpointEvery,
            Unit = Math.Max(Experiment.Cluster.TimeScale, Experiment.Cluster.MinTimeScale),
            // Ordered events need no limit of speed, unless the user sets one.
            LeastUnit =
                !HasServer && Experiment.Cluster.MinTimeScale == ClusterSettings.UsualMinTimeScale ? 0 : Experiment.Cluster.MinTimeScale,
            IsUnattended = Options is { IsEndless: true, WithParent: false },
            DivergenceAdvice = GraphDescription.CureOfDivergence(Experiment, problem: null),
            Wall = Options.TimeProvider,
        };

    /// <summary>The usual name as an earlier start has spelt it, such as n0 for the nodes 0-0. Its files bear that name.</summary>
    private string? StoredName()
    {
        string[] stored = ProcessFiles.CheckpointsOf(this)?.NamesOfMembers() ?? [];
        return stored.Contains(Name)
            ? Name
            : Array.Find(stored, name => name.StartsWith('n') && NodeList.AreSame(name[1..], Options.NodeText));
    }

    /// <summary>Some defaults depend on the runtime, so an experiment for another one is read again from its keys.</summary>
    private static Experiment OnCluster(Experiment experiment)
    {
        if (experiment.Source is null || !ReferenceEquals(experiment, experiment.Source.AsRead))
            throw new ArgumentException(
                "expected an experiment as Experiment.Read, Parse or From returns it: members compare their keys, so change these instead",
                nameof(experiment)
            );
        return experiment.Runtime.Kind == RuntimeSettings.Cluster ? experiment : experiment.With(ToCluster("GossipNode"));
    }

    /// <summary>The first setting that only an invited site has; null for none.</summary>
    private static string? OfSites(GossipNodeOptions options) =>
        options switch
        {
            { Data: not null } => "data",
            { MinCount: not null } => "min-count",
            { Columns: not null } => "columns",
            _ => null,
        };
}
