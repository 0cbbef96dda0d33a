using System.CommandLine;
using Gossip.Core;
using Gossip.Dashboard;
using Gossip.Dashboard.Feeds;
using Gossip.Dashboard.Operation;
using Gossip.Dashboard.Serving;
using Gossip.Dashboard.Views;
using Gossip.Experiments;
using Gossip.Experiments.Cluster.Sites;
using Gossip.Experiments.Federated;
using Gossip.Experiments.Measures;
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

/// <summary>One process of a cluster with its page, folders and signals, for <c>gossip node</c> and <c>gossip join</c>.</summary>
internal sealed class ClusterProcess(ParseResult parsed, Experiment experiment, string name)
{
    /// <summary>How long a process may still write that has lost its parent.</summary>
    private static readonly TimeSpan s_endPatience = TimeSpan.FromSeconds(20);

    public required SiteAddress Address { get; init; }

    public required ClusterSecurity Security { get; init; }

    /// <summary>The process's place among equal ones; null for none.</summary>
    public NodeAssignment? Layout { get; init; }

    /// <summary>The process's nodes in a layout; null for a site, which the roster seats.</summary>
    public Func<NodeAssignment?, NodeSetup.OwnOf>? Nodes { get; init; }

    /// <inheritdoc cref="SiteRequest.Out"/>
    public string? Out { get; init; }

    /// <inheritdoc cref="SiteRequest.Invitation"/>
    public string? Invitation { get; init; }

    /// <inheritdoc cref="SiteRequest.Data"/>
    public string? Data { get; init; }

    /// <summary>The file for its events; null records none.</summary>
    public string? Events { get; init; }

    /// <summary>The folder of the plans that it must take; null finds them.</summary>
    public RunFolder? Plans { get; init; }

    public bool IsInsecure { get; init; }

    /// <summary>Whether it reads all data, to show the error on its page.</summary>
    public bool MeasuresError { get; init; }

    /// <summary>Whether it belongs to <c>gossip cluster</c>, which measures and ends the run.</summary>
    public bool WithParent { get; init; }

    private bool IsVirtual => experiment.Runtime.IsVirtualCluster;

    /// <summary>Threads of the pool spin before they sleep, which is most of what a waiting process computes. To be called before the first starts.</summary>
    public static void PrepareThreads() => AppContext.SetData("System.Threading.ThreadPool.UnfairSemaphoreSpinLimit", 0);

    /// <summary>Runs the process to its end, and returns the exit code.</summary>
    public int Run()
    {
        string? kept = NodeOptions.Checkpoint.Of(parsed) ?? (experiment.Cluster.Checkpoint is { } path ? experiment.Locate(path) : null);
        StudyCheckpoints? checkpoints = (kept ?? (Out is null ? null : Path.Combine(Out, RunFolder.Checkpoints))) is { } folder
            ? new(Path.GetFullPath(folder), name, Invitation, Data)
            : null;
        if (experiment.Profile.EndsByItself && Out is null && !(WithParent && checkpoints is not null))
            throw InputException.At("--out", "nothing", $"a folder for the results: {experiment.Method.Name} ends by itself");
        using Signals signals = new(ignoreInterrupt: WithParent);
        using ProgressView view = new();
        (int code, Summary? summary) = ExitCode.UndoingBadInput(
            () =>
                Out is null
                    ? Live(checkpoints, signals, view, progress: null)
                    : view.Show(experiment.Name, "reading", progress => Live(checkpoints, signals, view, progress)),
            ended => ended.Code,
            () => checkpoints?.DiscardUnused(isShared: kept is not null)
        );
        if (Out is null)
            return code;
        if (summary is null)
            return Unfinished(code);
        if (kept is null && summary.StopReason != StopReason.Diverged)
            NodeCheckpoints.Remove(checkpoints!.Folder);
        return Conclude(summary, new(Out));
    }

    private (int Code, Summary? Summary) Live(StudyCheckpoints? study, Signals signals, ProgressView view, Action<string>? progress)
    {
        string? checkpoints = study?.Folder;
        using Health health = new();
        SiteOptions? page = SiteSettings.Of(parsed);
        using Telemetry? telemetry = page is not null || Telemetry.IsWanted ? new(name, health) : null;
        using MemoryLimit? memory = MemoryLimit.Watch(Tell);
        DashboardState board = new();
        ExportRoom download = new();
        using TemporaryPageHost hosted = TemporaryPageHost.Start(
            page,
            telemetry is null ? [] : [new PageRoom(board), new HealthRoom(health), telemetry, download]
        );
        OutsideMeter? meter = MeasuresError
            ? Shown(told => OutsideMeter.Of(experiment, new() { Told = told, Stop = signals.Token }))
            : null;
        bool isFederated = experiment.Profile.HasServer;
        using FolderLock? locked = checkpoints is null ? null : FolderLock.Take(checkpoints, name, s_endPatience, signals.Token);
        using FolderLock? recorded = Events is null
            ? null
            : FolderLock.Take(Path.GetDirectoryName(Path.GetFullPath(Events))!, Path.GetFileName(Events));
        using EventRecorder? recorder = Events is not null && !isFederated ? new(Events) : null;
        using UpdateLog? updates = Events is not null && isFederated ? new(Events) : null;
        Ledger? ledger = checkpoints is null || IsVirtual ? null : new(checkpoints);
        NodeHostLoop loop = new()
        {
            Builder = new(
                experiment,
                Nodes,
                new()
                {
                    Folder = Plans,
                    Log = Tell,
                    Ledger = ledger,
                    Advises = !WithParent,
                    Secret = Security.Secret,
                    Stop = signals.Token,
                }
            )
            {
                Show = Shown,
            },
            Request =
                (WithParent || IsVirtual) && !experiment.Profile.EndsByItself
                    ? null
                    : new(name, Notice, progress ?? (_ => { }))
                    {
                        Out = Out ?? (WithParent ? Path.Combine(checkpoints!, name) : null),
                        WithParent = WithParent,
                        Checkpoints = study,
                        Ledger = ledger,
                        Invitation = Invitation,
                        Data = Data,
                    },
            Experiment = experiment,
            Options = HostOptions(checkpoints, ledger) with
            {
                Notice = Notice,
                NoticeOfKind = NoticeOfKind,
                Record = recorder is null ? null : recorder.Add,
                Traces = telemetry?.Traces,
            },
            Updates = updates?.Recording,
            Health = health,
            Memory = memory,
            Ledger = ledger,
            Watch = hosted.IsOpen ? (setup, options, lane) => Watch(board, telemetry!, download, setup, options, lane, meter) : null,
            Signals = signals,
            WithParent = WithParent,
            Tell = Tell,
        };
        return (loop.Run().GetAwaiter().GetResult(), loop.Summary);

        T Shown<T>(Func<Action<string>, T> work) => progress is null ? view.Show(experiment.Name, "reading", work) : work(progress);

        void Tell(string line) => (progress is null ? Console.Error.WriteLine : (Action<string>)view.Line)(line);

        void Notice(string line) => NoticeOfKind(NoticeKind.General, line);

        void NoticeOfKind(NoticeKind kind, string line)
        {
            // A site says by name who is there. Its nodes' words on members, pauses and connections would only repeat that.
            if (Invitation is null || kind == NoticeKind.General)
                Tell(line);
            board.Note(Invitation is null ? NodeOptions.Name.Of(parsed) ?? "" : name, line);
        }
    }

    private HostOptions HostOptions(string? checkpoints, Ledger? ledger) =>
        Address.OptionsOf(name, Security) with
        {
            Layout = Layout,
            LanePort = NodeOptions.DataPort.Port(parsed),
            Insecure = IsInsecure,
            Float32 = !IsVirtual && (experiment.Cluster.Float32 || experiment.Messages is SinglePrecision),
            Speeds = NodeSetup.Speeds(experiment),
            Screening = experiment.Cluster.Screening ?? new(),
            Epsilon = ofServer => ledger?.Epsilon(ofServer),
            Spending = ledger?.Share(experiment),
            StableAfter = experiment.Cluster.StableAfter,
            CheckpointFolder = checkpoints,
            CheckpointEvery = experiment.Cluster.CheckpointEvery,
            Unit = Math.Max(experiment.Cluster.TimeScale, experiment.Cluster.MinTimeScale),
            LeastUnit = experiment.Cluster.MinTimeScale,
            EndsAt = (WithParent ? experiment.Stop.Time : null) ?? double.PositiveInfinity,
        };

    /// <summary>A process looks at the cluster as anybody may who has its secret: through lanes, its own first.</summary>
    private ClusterSource Watch(
        DashboardState board,
        Telemetry telemetry,
        ExportRoom download,
        NodeSetup setup,
        HostOptions options,
        Func<PeerAddress> lane,
        OutsideMeter? meter
    )
    {
        download.Prepare = async (scratch, stop) =>
        {
            ClusterClient client = new(options.Visitor($"download {Guid.NewGuid():N}"));
            await using ClusterInspector visit = ClusterInspector.Through(client, lane(), options);
            return await ExportRoom.OfCluster(visit, scratch, stop);
        };
        ClusterFeed feed = new(board, experiment.Name, $"{experiment.Method.Name}, seen by {options.Name}")
        {
            Measured = measured => telemetry.Cluster.Show(measured.Where(each => IsNew(each.Column))),
        };
        return new(new(options.Visitor($"page {Guid.NewGuid():N}")), [lane()], feed, setup.Live?.Graph, meter) { Own = lane };

        // The process has its own metrics of time and counts. With a meter, the counts of the cluster stand beside them.
        bool IsNew(string column) => column != "time" && (meter is not null || !Column.Of(column).IsCount);
    }

    /// <summary>Code 0 means that the folder has the result.</summary>
    private static int Unfinished(int code)
    {
        if (code is not (ExitCode.Done or ExitCode.Interrupted))
            return code;
        Console.Error.WriteLine("interrupted before the end; the same command continues");
        return ExitCode.Interrupted;
    }

    private int Conclude(Summary summary, RunFolder folder)
    {
        bool hasDiverged = summary.StopReason == StopReason.Diverged;
        (hasDiverged ? Console.Error : Console.Out).WriteLine($"{(hasDiverged ? "error: " : "")}{summary.Name}: {summary.Outcome}");
        foreach (string line in summary.Fit is { } fit ? Experiments.Report.CoefficientText.Lines(fit) : [])
            Console.Out.WriteLine(line);
        if (summary.Advice is { } advice)
            Console.Out.WriteLine($"warning: {advice}");
        if (
            ((string[])[RunFolder.Model, RunFolder.Parameters, RunFolder.State]).FirstOrDefault(file => File.Exists(folder[file])) is
            { } model
        )
            Console.Out.WriteLine($"model: {Path.Combine(Out!, model)}");
        Console.Out.WriteLine($"report: {Path.Combine(Out!, RunFolder.Report)}");
        return ExitCode.Of(summary);
    }
}
