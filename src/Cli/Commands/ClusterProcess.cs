using System.CommandLine;
using Gossip.Core;
using Gossip.Dashboard;
using Gossip.Dashboard.Feeds;
using Gossip.Dashboard.Operation;
using Gossip.Dashboard.Serving;
using Gossip.Dashboard.Views;
using Gossip.Experiments;
using Gossip.Experiments.Cluster.Node;
using Gossip.Experiments.Cluster.Sites;
using Gossip.Experiments.Families.Graphs;
using Gossip.Experiments.Federated;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Outside;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Reports;
using Gossip.Experiments.Results;
using Gossip.Experiments.Running;
using Gossip.Experiments.Trust;
using Gossip.Methods.Federated;
using Gossip.Methods.Messages;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Live;
using Gossip.Nodes.Vitals;
using Gossip.Nodes.Wire;
using Gossip.Objectives.Shares;

namespace Gossip.Cli.Commands;

/// <summary>One process of a cluster with its page, folders and signals, for <c>gossip node</c> and <c>gossip join</c>.</summary>
internal sealed class ClusterProcess(ParseResult parsed, Experiment experiment, string name)
{
    /// <summary>How long a process may still write that has lost its parent.</summary>
    private static readonly TimeSpan s_endPatience = TimeSpan.FromSeconds(20);

    private readonly DashboardState _board = new();
    private readonly ExportRoom _download = new();
    private ProgressView _view = null!;
    private OutsideMeter? _meter;

    /// <summary>The metrics of the page; null without a page.</summary>
    private Telemetry? _pageMetrics;

    /// <summary>Sets the progress line of a process with <see cref="Out"/>, which has that line from start to end; else null.</summary>
    private Action<string>? _progress;

    public required SiteAddress Address { get; init; }

    public required ClusterSecurity Security { get; init; }

    /// <summary>The process's place among equal ones; null for none.</summary>
    public NodeAssignment? Layout { get; init; }

    /// <inheritdoc cref="SiteRequest.Out"/>
    public string? Out { get; init; }

    /// <inheritdoc cref="SiteRequest.Invitation"/>
    public string? Invitation { get; init; }

    /// <inheritdoc cref="SiteRequest.Data"/>
    public string? Data { get; init; }

    /// <summary>What an invited site lets leave.</summary>
    public SiteGuards Guards { get; init; } = new();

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
        _view = view;
        (int code, Summary? summary) = ExitCode.UndoingBadInput(
            () => Out is null ? Live(checkpoints, signals, progress: null) : Show(progress => Live(checkpoints, signals, progress)),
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

    /// <summary>The process's nodes in a layout; null for a site, which the roster seats.</summary>
    public NodeSetup.OwnOf? NodesIn(NodeAssignment? layout) =>
        Invitation is not null ? null
        : layout is null ? NodeSetup.NodesOf(NodeOptions.Nodes.Of(parsed)!, NodeOptions.Nodes.Place(parsed))
        : NodeSetup.NodesOf(layout, NodeOptions.Replicas.Place(parsed));

    /// <summary>Runs work, and shows its progress.</summary>
    public T Show<T>(Func<Action<string>, T> work) => _progress is null ? _view.Show(experiment.Name, "reading", work) : work(_progress);

    /// <summary>Prints a line that stays.</summary>
    public void Tell(string line) => (_progress is null ? Console.Error.WriteLine : (Action<string>)_view.Line)(line);

    /// <summary>Opens the page, the locks and the logs, and runs the stages.</summary>
    private (int Code, Summary? Summary) Live(StudyCheckpoints? study, Signals signals, Action<string>? progress)
    {
        _progress = progress;
        string? checkpoints = study?.Folder;
        using Health health = new();
        SiteOptions? page = SiteSettings.Of(parsed);
        using Telemetry? telemetry = page is not null || Telemetry.IsWanted ? new(name, health) : null;
        using MemoryLimit? memory = MemoryLimit.Watch(Tell);
        using TemporaryPageHost hosted = TemporaryPageHost.Start(
            page,
            telemetry is null ? [] : [new PageRoom(_board), new HealthRoom(health), telemetry, _download]
        );
        _pageMetrics = hosted.IsOpen ? telemetry : null;
        _meter = MeasuresError ? Show(told => OutsideMeter.Of(experiment, new() { Told = told, Stop = signals.Token })) : null;
        bool isFederated = experiment.Profile.HasServer;
        using FolderLock? locked = checkpoints is null ? null : FolderLock.Take(checkpoints, name, s_endPatience, signals.Token);
        using FolderLock? recorded = Events is null
            ? null
            : FolderLock.Take(Path.GetDirectoryName(Path.GetFullPath(Events))!, Path.GetFileName(Events));
        using EventRecorder? recorder = Events is not null && !isFederated ? new(Events) : null;
        using UpdateLog? updates = Events is not null && isFederated ? new(Events) : null;
        Ledger? ledger = checkpoints is null || IsVirtual ? null : new(checkpoints);
        HostOptions options = HostOptions(checkpoints, ledger) with
        {
            Record = recorder is null ? null : recorder.Add,
            Traces = telemetry?.Traces,
        };
        SetupOptions building = new()
        {
            Folder = Plans,
            Log = Tell,
            Ledger = ledger,
            Guards = Guards,
            Advises = !WithParent,
            Secret = Security.Secret,
            Stop = signals.Token,
        };
        ProcessStages stages = new(this, experiment, options, building, signals, health) { Updates = updates?.Recording, Memory = memory };
        return stages.Run(RequestAsSite(study, ledger)).GetAwaiter().GetResult();
    }

    private SiteRequest? RequestAsSite(StudyCheckpoints? checkpoints, Ledger? ledger) =>
        (WithParent || IsVirtual) && !experiment.Profile.EndsByItself
            ? null
            : new(name, Notice, _progress ?? (_ => { }))
            {
                Out = Out ?? (WithParent ? Path.Combine(checkpoints!.Folder, name) : null),
                WithParent = WithParent,
                Checkpoints = checkpoints,
                Ledger = ledger,
                Invitation = Invitation,
                Data = Data,
            };

    private void Notice(string line) => Notice(NoticeKind.General, line);

    private void Notice(NoticeKind kind, string line)
    {
        // A site says by name who is there. Its nodes' words on members, pauses and connections would only repeat that.
        if (Invitation is null || kind == NoticeKind.General)
            Tell(line);
        _board.Note(Invitation is null ? NodeOptions.Name.Of(parsed) ?? "" : name, line);
    }

    private HostOptions HostOptions(string? checkpoints, Ledger? ledger) =>
        Address.OptionsOf(name, Security) with
        {
            Notice = Notice,
            NoticeOfKind = Notice,
            Layout = Layout,
            SiteNames = (Invitation is null ? null : SiteCount.GraphOf(experiment))?.Names ?? [],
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
            IsUnattended = Out is null && !WithParent,
            DivergenceAdvice = GraphDescription.CureOfDivergence(experiment, problem: null),
            EndsAt = (WithParent ? experiment.Stop.Time : null) ?? double.PositiveInfinity,
        };

    /// <summary>Feeds the page, if any. It looks at the cluster as anybody may who has its secret: through lanes, its own first.</summary>
    public ClusterSource? Watch(NodeSetup setup, HostOptions options, ClusterHost host)
    {
        if (_pageMetrics is not { } telemetry)
            return null;
        _download.Prepare = async (scratch, stop) =>
        {
            ClusterClient client = new(options.Visitor($"download {Guid.NewGuid():N}"));
            await using ClusterInspector visit = ClusterInspector.Through(client, host.Lane, options);
            return await ExportRoom.OfCluster(visit, scratch, stop);
        };
        ClusterFeed feed = new(_board, experiment.Name, $"{experiment.Method.Name}, seen by {options.Name}")
        {
            Measured = measured => telemetry.Cluster.Show(measured.Where(each => IsNew(each.Column))),
        };
        return new(new(options.Visitor($"page {Guid.NewGuid():N}")), [host.Lane], feed, setup.Live?.Graph, _meter)
        {
            Own = () => host.Lane,
        };

        // The process has its own metrics of time and counts. With a meter, the counts of the cluster stand beside them.
        bool IsNew(string column) => column != "time" && (_meter is not null || !Column.Of(column).IsCount);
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
        foreach (
            string line in summary.Fit is { } fit ? CoefficientText.Lines(fit)
            : summary.Models is { } several ? ModelsPage.Lines(several)
            : []
        )
            Console.Out.WriteLine(line);
        if (summary.Advice is { } advice)
            Console.Out.WriteLine($"warning: {advice}");
        string[] models = [RunFolder.Model, RunFolder.Parameters, RunFolder.State];
        if (models.FirstOrDefault(file => File.Exists(folder[file])) is { } model)
            Console.Out.WriteLine($"model: {Path.Combine(Out!, model)}");
        Console.Out.WriteLine($"report: {Path.Combine(Out!, RunFolder.Report)}");
        return ExitCode.Of(summary);
    }
}
