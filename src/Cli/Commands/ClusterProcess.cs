using System.CommandLine;
using System.Globalization;
using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Dashboard;
using Gossip.Dashboard.Feeds;
using Gossip.Dashboard.Operation;
using Gossip.Dashboard.Serving;
using Gossip.Dashboard.Views;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Hosting;
using Gossip.Hosting.Launch;
using Gossip.Hosting.Members;
using Gossip.Hosting.Monitoring;
using Gossip.Hosting.Node;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Families.Fits;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Inputs;
using Gossip.Runs.Reports;
using Gossip.Runs.Results;
using Gossip.Wire;

namespace Gossip.Cli.Commands;

/// <summary>Runs a <see cref="GossipNode"/> for <c>gossip node</c> and <c>gossip join</c>, with the console, the signals and the page.</summary>
internal sealed class ClusterProcess(ParseResult parsed, GossipNode node) : ProcessObserver
{
    private const string DrainSetting = "drain-seconds";

    private readonly string? _out = node.Plan.Options.Folder;
    private readonly bool _withParent = node.Plan.Options.WithParent;
    private readonly DashboardState _board = new();
    private readonly ExportRoom _download = new() { Services = node.Plan.Experiment.Serves ? node.Services : null };
    private ProgressView _view = null!;
    private OutsideMeter? _meter;
    private MemoryLimit? _memory;
    private Telemetry? _telemetry;

    /// <summary>The metrics of the page; null without a page.</summary>
    private Telemetry? _pageMetrics;

    /// <summary>Feeds the page of a member of a pool through all its hosts, also while it has no nodes; else null.</summary>
    private ClusterSource? _poolSource;

    /// <summary>Sets the progress line of a process with a folder for results, which has that line from start to end; else null.</summary>
    private Action<string>? _progress;

    /// <summary>Whether it reads all data, to show the error on its page.</summary>
    public bool MeasuresError { get; init; }

    /// <summary>A parent ends the run by closing standard input.</summary>
    public override Task Parent =>
        field ??= _withParent
            ? Task.Factory.StartNew(Console.In.ReadToEnd, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)
            : base.Parent;

    public override bool IsVerbose => parsed.GetValue(App.Verbose);

    public override bool EndsProcess => true;

    public override ExchangeTraces? Traces => _telemetry?.Traces;

    public override Action<MemoryNeed>? Admit => _memory is null ? null : _memory.Require;

    private Experiment Experiment => node.Plan.Experiment;

    /// <summary>Threads of the pool spin before they sleep, which is most of what a waiting process computes. To be called before the first starts.</summary>
    public static void PrepareThreads() => AppContext.SetData("System.Threading.ThreadPool.UnfairSemaphoreSpinLimit", 0);

    public override void LackResult() => ResultFiles.Withdraw(_out);

    /// <summary>Runs the process to its end, and returns the exit code.</summary>
    public int Run()
    {
        using Signals signals = new(ignoreInterrupt: _withParent);
        using ProgressView view = new();
        _view = view;
        if (node.Plan.Invitation is not null)
            ResultFiles.Withdraw(_out);
        ProcessEnd end = _out is null ? Live(signals, progress: null) : Show(progress => Live(signals, progress));
        bool isInterrupted = signals.First is { IsCompletedSuccessfully: true, Result: PosixSignal.SIGINT };
        int code = end.Failure?.Code ?? (isInterrupted ? ExitCode.Interrupted : ExitCode.Done);
        // Being stopped is how a service ends.
        if (_out is null || Experiment.Serves)
            return code;
        return end.Work is { Summary: not null } work ? Conclude(work, _out, Console.Out, Console.Error) : Unfinished(code);
    }

    /// <summary>Offers the result in a folder, says what it is, and returns the exit code.</summary>
    public static int Conclude(IProcessWork work, string path, TextWriter output, TextWriter error)
    {
        Summary summary = work.Summary!;
        RunFolder folder = new(path);
        ResultFiles.NoteLack(folder.Path, work.Lack);
        ResultFiles.Offer(folder.Path);
        bool hasDiverged = summary.StopReason == StopReason.Diverged;
        bool hasFailed = hasDiverged || summary.MissedGoal;
        (hasFailed ? error : output).WriteLine($"{(hasFailed ? "error: " : "")}{summary.Name}: {summary.Outcome}");
        foreach (
            string line in summary.Fit is { } fit ? CoefficientText.Lines(fit)
            : summary.Models is { } several ? ModelsPage.Lines(several)
            : []
        )
            output.WriteLine(line);
        if (!hasDiverged && Execution.R2Of(summary) is { } r2)
            output.WriteLine($"R²: {r2}");
        if (summary.Advice is { } advice)
            output.WriteLine($"warning: {advice}");
        string[] models = [RunFolder.Model, RunFolder.Parameters, RunFolder.State];
        if (models.FirstOrDefault(file => File.Exists(folder[file])) is { } model)
            output.WriteLine($"model: {Path.Combine(path, model)}");
        output.WriteLine($"report: {Path.Combine(path, RunFolder.Report)}");
        if (hasDiverged || work.Lack is null)
            return ExitCode.Of(summary);
        error.WriteLine($"error: {work.Lack}");
        return ExitCode.Failed;
    }

    public override T Show<T>(Func<Action<string>, T> work) =>
        _progress is null ? _view.Show(Experiment.Name, "reading", work) : work(_progress);

    public override void Tell(string line) => (_progress is null ? Console.Error.WriteLine : (Action<string>)_view.Line)(line);

    public override void Note(string line) =>
        _board.Note(node.Plan.Invitation is null ? NodeOptions.Name.Of(parsed) ?? "" : node.Name, line);

    public override void Progress(string line) => _progress?.Invoke(line);

    /// <summary>Tells programs, in JSON.</summary>
    public override void Announce(ClusterHost host)
    {
        Console.Out.WriteLine(new NodeReady(node.Name, Environment.ProcessId, host.Address.ToString(), host.Lane.ToString()).ToJson());
        Console.Out.Flush();
        if (node.Plan.Options.AnyNodes && _pageMetrics is { } telemetry)
            _poolSource ??= SourceOf(host.Options, host, telemetry);
    }

    public override void Fail(HostExit end)
    {
        bool hasTold = end.Cause is OutOfMemoryException && MemoryLimit.TryTellCure();
        if (!hasTold && end.Code != ExitCode.Interrupted)
            Console.Error.WriteLine($"error: {end.Line.ReplaceLineEndings(" ")}");
        if (end.IsFault && _withParent)
            Console.Out.WriteLine(NodeProcess.FaultWord + end.Line.ReplaceLineEndings(" "));
    }

    /// <summary>Opens the page, and runs the node.</summary>
    private ProcessEnd Live(Signals signals, Action<string>? progress)
    {
        _progress = progress;
        SiteOptions? page = Experiment.Serves ? SiteSettings.OrDefault(parsed) : SiteSettings.Of(parsed);
        using ServiceRoom? service = Experiment.Serves ? new(node.Services) : null;
        using Telemetry? telemetry = _telemetry = page is not null || Telemetry.IsWanted ? new(node.Name, node.Health) : null;
        using MemoryLimit? memory = _memory = MemoryLimit.Watch(Tell);
        using TemporaryPageHost hosted = TemporaryPageHost.Start(
            page,
            telemetry is null
                ? []
                :
                [
                    new PageRoom(_board),
                    new HealthRoom(node.Health),
                    telemetry,
                    _download,
                    .. service is null ? [] : (IEndpointModule[])[service],
                ]
        );
        _pageMetrics = hosted.IsOpen ? telemetry : null;
        _meter = MeasuresError ? Show(told => OutsideMeter.Of(Experiment, new() { Told = told, Stop = signals.Token })) : null;
        ProcessEnd end = node.Run(this, DrainTime() is { } time ? AfterDrain(signals, hosted, time) : signals.Token)
            .GetAwaiter()
            .GetResult();
        _poolSource?.DisposeAsync().AsTask().GetAwaiter().GetResult();
        if (end.OfRun is { } ofRun)
            _board.End(ofRun);
        else if (end.Failure is { Code: not (ExitCode.Done or ExitCode.Interrupted) } failure)
            _board.End("failed", failure.Line);
        else if (signals.First.IsCompleted)
            _board.End("left", "the process of this page has left; other processes may go on with the run");
        else
            _board.End("stopped", "the process of this page has ended");
        return end;
    }

    /// <summary>How long the process goes on answering requests after a signal; null for not at all.</summary>
    private static TimeSpan? DrainTime() =>
        ProcessSettings.ValueOf(DrainSetting) is not { } text ? null
        : ushort.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out ushort seconds) ? TimeSpan.FromSeconds(seconds)
        : throw InputException.At(ProcessSettings.VariableOf(DrainSetting), $"'{text}'", "a whole number of seconds");

    /// <summary>Cancelled when a signal has come, and the page has then been drained of its clients.</summary>
    private static CancellationToken AfterDrain(Signals signals, TemporaryPageHost page, TimeSpan time)
    {
        CancellationTokenSource drained = new();
        Background.Start("draining the requests", Drain(), Console.Error.WriteLine);
        return drained.Token;

        async Task Drain()
        {
            await signals.First;
            await page.Drain(time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await drained.CancelAsync();
        }
    }

    /// <summary>Feeds the page, if any.</summary>
    public override IAsyncDisposable? Watch(NodeSetup setup, HostOptions options, ClusterHost host)
    {
        if (_pageMetrics is not { } telemetry)
            return null;
        _download.Prepare = async (scratch, stop) =>
        {
            ClusterClient client = new(options.Visitor($"download {Guid.NewGuid():N}"));
            await using ClusterInspector visit = ClusterInspector.Through(client, host.Lane, options);
            return await ExportRoom.OfCluster(visit, scratch, stop);
        };
        ClusterSource source = _poolSource ?? SourceOf(options, host, telemetry);
        source.Graph = setup.Live?.Graph;
        return source == _poolSource ? null : source;
    }

    /// <summary>Looks at the cluster as anybody may who has its secret: through lanes, its own first.</summary>
    private ClusterSource SourceOf(HostOptions options, ClusterHost host, Telemetry telemetry)
    {
        ClusterFeed feed = new(_board, Experiment.Name, $"{Experiment.Method.Name}, seen by {options.Name}")
        {
            Measured = measured => telemetry.Cluster.Show(measured.Where(each => IsNew(each.Column))),
            OwnTiles = () => ServiceFigureViews.Tiles(node.Services),
        };
        return new ClusterSource(new(options.Visitor($"a dashboard ({Guid.NewGuid():N})")), [host.Lane], feed, graph: null, _meter)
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
}
