using System.CommandLine;
using Gossip.Core;
using Gossip.Dashboard;
using Gossip.Dashboard.Feeds;
using Gossip.Dashboard.Operation;
using Gossip.Dashboard.Serving;
using Gossip.Dashboard.Views;
using Gossip.Experiments;
using Gossip.Experiments.Federated;
using Gossip.Experiments.Outside;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Running;
using Gossip.Experiments.Trust;
using Gossip.Methods.Federated;
using Gossip.Methods.Messages;
using Gossip.Nodes.Live;
using Gossip.Nodes.Vitals;
using Gossip.Nodes.Wire;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip node</c>.</summary>
internal static class NodeCommand
{
    private static readonly Argument<string> File = new("FILE") { Description = "The experiment file, the same for all processes." };

    /// <summary>How long a process may still write that has lost its parent.</summary>
    private static readonly TimeSpan EndPatience = TimeSpan.FromSeconds(20);

    private static readonly Option<bool> WithParent = new("--with-parent") { Description = "Exit when standard input closes, and ignore Ctrl-C." };

    private static readonly Option<bool> Measure = new("--measure") { Description = "Measure the whole cluster, for this process's page and metrics; reads the data of all nodes." };

    public static Command Create()
    {
        Command command = new("node", "Run one process of a cluster; it hosts one or more nodes of the experiment.") { File };
        foreach (NodeOption option in NodeOptions.All) command.Add(option.Option);
        command.Add(NodeOptions.Insecure);
        command.Add(Measure);
        command.Add(WithParent);
        command.Add(Execution.Set);
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        // threads of the pool spin before they sleep: in a process that waits that is more than all the rest. It has to be said before the first of them starts
        AppContext.SetData("System.Threading.ThreadPool.UnfairSemaphoreSpinLimit", 0);
        string file = parsed.GetValue(File)!;
        Options.RefuseAsArgument(file, parsed.CommandResult.Command);
        NodeAssignment? layout = NodeOptions.LayoutOf(parsed);
        Experiment experiment = NodeOptions.OnDevice(parsed, set => Experiment.Read(file, [.. parsed.GetValue(Execution.Set) ?? [], .. set]));
        if (layout is not null && experiment.Runtime.IsVirtualCluster) throw InputException.At(NodeOptions.Replicas.Place(parsed), "a number of processes", "--nodes, as required in virtual time");
        ClusterSecurity security = ClusterSecurity.Of(experiment, NodeOptions.Security(parsed));
        string? events = NodeOptions.Events.Of(parsed);
        if (experiment.Runtime.IsVirtualCluster && events is not null) throw InputException.At(NodeOptions.Events.Place(parsed), "a file", "none: in virtual time, the seed fixes all events");
        using Signals signals = new(ignoreInterrupt: parsed.GetValue(WithParent));
        using Health health = new();
        SiteOptions? site = SiteSettings.Of(parsed);
        string name = NodeOptions.Name.Of(parsed) ?? NodeOptions.UsualName(parsed, layout);
        using Telemetry? telemetry = site is not null || Telemetry.IsWanted ? new(name, health) : null;
        DashboardState board = new();
        using TemporaryPageHost hosted = TemporaryPageHost.Start(site, telemetry is null ? [] : [new PageRoom(board), new HealthRoom(health), telemetry]);
        using ProgressView view = new();
        if (parsed.GetValue(Measure) && (site is null || experiment.Runtime.IsVirtualCluster)) throw InputException.At("--measure", site is null ? "no page" : "a run in virtual time", site is null ? "--http as well" : "a run in real time");
        OutsideMeter? meter = parsed.GetValue(Measure) ? view.Show(experiment.Name, "reading", told => OutsideMeter.Of(experiment, new() { Told = told, Stop = signals.Token })) : null;
        bool isFederated = experiment.Method is ServerOptions;
        string? checkpoints = CheckpointFolder(experiment, NodeOptions.Checkpoint.Of(parsed));
        using FolderLock? kept = checkpoints is null ? null : FolderLock.Take(checkpoints, name, EndPatience, signals.Token);
        using FolderLock? recorded = events is null ? null : FolderLock.Take(Path.GetDirectoryName(Path.GetFullPath(events))!, Path.GetFileName(events));
        using EventRecorder? recorder = events is not null && !isFederated ? new(events) : null;
        using UpdateLog? updates = events is not null && isFederated ? new(events) : null;
        Ledger? ledger = checkpoints is null || experiment.Runtime.IsVirtualCluster ? null : new(checkpoints);
        HostOptions options = new()
        {
            Name = name,
            Nodes = [],
            Layout = layout,
            Seeds = NodeOptions.SeedAddresses(parsed, layout),
            Host = NodeOptions.Host.Host(parsed) ?? "127.0.0.1",
            PublicHost = NodeOptions.PublicHost.Host(parsed),
            Port = NodeOptions.Port.Port(parsed),
            LanePort = NodeOptions.DataPort.Port(parsed),
            Secret = security.Secret,
            Certificate = security.Certificate,
            Insecure = parsed.GetValue(NodeOptions.Insecure),
            Float32 = !experiment.Runtime.IsVirtualCluster && (experiment.Cluster.Float32 || experiment.Messages is SinglePrecision),
            Speeds = NodeSetup.Speeds(experiment),
            Screening = experiment.Cluster.Screening ?? new(),
            Epsilon = ofServer => ledger?.Epsilon(ofServer),
            Spending = ledger?.Share(experiment),
            StableAfter = experiment.Cluster.StableAfter,
            CheckpointFolder = checkpoints,
            CheckpointEvery = experiment.Cluster.CheckpointEvery,
            Unit = Math.Max(experiment.Cluster.TimeScale, experiment.Cluster.MinTimeScale),
            LeastUnit = experiment.Cluster.MinTimeScale,
            Notice = line =>
            {
                Tell(line);
                board.Note(NodeOptions.Name.Of(parsed) ?? "", line);
            },
            Record = recorder is null ? null : recorder.Add,
            Traces = telemetry?.Traces,
        };
        return new NodeHostLoop
        {
            Setup = of => view.Show(experiment.Name, "reading", told =>
            {
                SetupOptions reading = new()
                {
                    // in virtual time rates must be the very bits of whoever drives the run, who left its plan beside the file
                    Folder = experiment.Runtime.IsVirtualCluster ? new(Path.GetDirectoryName(Path.GetFullPath(file))!) : null,
                    Told = told,
                    Log = Tell,
                    Ledger = ledger,
                    Advises = !parsed.GetValue(WithParent),
                    Secret = security.Secret,
                    Stop = signals.Token,
                };
                return of is null ? NodeSetup.Of(experiment, NodeOptions.Nodes.Of(parsed)!, NodeOptions.Nodes.Place(parsed), reading) : NodeSetup.Of(experiment, of, NodeOptions.Replicas.Place(parsed), reading);
            }),
            Experiment = experiment,
            Options = options,
            Updates = updates?.Recording,
            Health = health,
            Ledger = ledger,
            Watch = hosted.IsOpen ? (setup, of, lane) => Watch(board, telemetry!, experiment, setup, of, lane, meter) : null,
            Signals = signals,
            WithParent = parsed.GetValue(WithParent),
            Tell = Tell,
        }.Run().GetAwaiter().GetResult();
    }

    /// <summary>A process looks at the cluster as anybody may who has its secret: through lanes, its own first.</summary>
    private static ClusterSource Watch(DashboardState board, Telemetry telemetry, Experiment experiment, NodeSetup setup, HostOptions options, PeerAddress lane, OutsideMeter? meter)
    {
        ClusterFeed feed = new(board, experiment.Name, $"{experiment.Method.Name}, seen by {options.Name}")
        {
            // the process has a metric of its time already
            Measured = measured => telemetry.Cluster.Show(measured.Where(each => each.Column != "time")),
        };
        return new(PageClient.Of($"page of {options.Name}", options.Secret, options.Certificate), [lane], feed, setup.Live?.Graph, meter);
    }

    private static string? CheckpointFolder(Experiment experiment, string? given) =>
        (given ?? (experiment.Cluster.Checkpoint is { } path ? experiment.Locate(path) : null)) is { } folder ? Path.GetFullPath(folder) : null;

    private static void Tell(string line) => Console.Error.WriteLine(line);
}
