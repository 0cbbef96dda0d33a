using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Hosting;
using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Diagnostics;
using Gossip.Objectives.Models;
using Gossip.Objectives.Programs;
using Gossip.Objectives.Streams;
using Gossip.Peers;
using Gossip.Runs.Results;
using Gossip.Serving;
using Gossip.Sites;

namespace Gossip.Experiments;

/// <summary>
/// A member of a cluster inside your program, as <c>gossip node</c> and <c>gossip join</c> run one. It has an actor system of its own,
/// writes nothing to the console, and never ends the process. Each instance runs once.
/// </summary>
/// <example>
/// <code>
/// using GossipNode node = new(experiment, new() { Nodes = [1], Objectives = [own], Seeds = "127.0.0.1:4053" });
/// TrainingResult result = await node.RunAsync(stop);
/// </code>
/// </example>
public sealed class GossipNode : IDisposable, IAsyncDisposable
{
    /// <summary>Whether this thread is inside a callback of the caller, for which a node may be waiting.</summary>
    [ThreadStatic]
    private static bool t_isInCallback;

    private readonly FolderLock? _held;
    private readonly TaskCompletionSource<TrainingResult> _completion = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationTokenSource _disposed = new();
    private volatile MemberSight? _sight;
    private volatile IReadOnlyList<string> _members = [];
    private volatile bool _runs;
    private int _starts;

    /// <summary>Prepares a member that hosts some nodes of an experiment, and locks its folder. It reads no files of data yet.</summary>
    /// <param name="experiment">The same at all members, from <see cref="Experiment.Read(string, IEnumerable{string})"/> or <see cref="Experiment.From"/>.</param>
    /// <param name="options">The nodes, and all else that is this member's own.</param>
    /// <exception cref="InputException">An option is wrong, or does not suit the experiment.</exception>
    public GossipNode(Experiment experiment, GossipNodeOptions options)
        : this(ProcessPlan.Of(experiment, options), Lock(options)) { }

    private GossipNode(ProcessPlan plan, FolderLock? held)
    {
        (Plan, _held) = (plan, held);
        if (plan.Experiment.Serves)
            Health.Unavailable = () => Services.Unavailable;
    }

    /// <summary>The name by which the other members know this one.</summary>
    public string Name => Plan.Name;

    /// <summary>The names of the members that are present, with this one; empty until it has joined.</summary>
    public IReadOnlyList<string> Members => _members;

    /// <summary>The time and the loss at the last measurement of the common model; null before the first.</summary>
    public Progress? Progress => _sight?.Progress;

    /// <summary>The d parameters of the common model at that measurement; empty before the first, and for <c>method: peers</c>.</summary>
    public IReadOnlyList<double> Parameters => _sight?.Parameters ?? [];

    /// <summary>The same as a linear model, in the units of the data; null for other models. A service gives the present model of its first node.</summary>
    public TrainedModel? Model =>
        Plan.Experiment.Serves ? (Services.All is [var first, ..] && Services.Ready.IsCompleted ? first.Model() : null) : _sight?.Model;

    /// <summary>The task of <see cref="RunAsync"/>, also before that is called, as by a hosted service.</summary>
    public Task<TrainingResult> Completion => _completion.Task;

    /// <summary>
    /// Done when <see cref="Predict"/> and <see cref="Learn"/> can be called, in an experiment with <c>problem.stream.input: http</c>.
    /// If the run ends before that, it ends as <see cref="Completion"/> does.
    /// </summary>
    public Task Serving => field ??= Task.WhenAny(Services.Ready, Completion).Unwrap();

    internal ProcessPlan Plan { get; }

    /// <summary>The learners of its nodes, where the run is a service.</summary>
    internal ServedNodes Services { get; } = new();

    /// <summary>What probes report of it.</summary>
    internal Health Health { get; } = new();

    /// <summary>Hears all that <see cref="GossipNodeOptions.Notice"/> does.</summary>
    internal Action<string>? Log { get; set; }

    /// <summary>The folder that was made for the files of an invitation; null where there is none, or it was there before.</summary>
    private string? Unpacked { get; init; }

    /// <summary>How to allow the code that an invitation names; null where it may run.</summary>
    private string? Withheld { get; init; }

    /// <summary>Prepares a site of the study that an invitation describes, and locks its folder.</summary>
    /// <param name="invitation">The file that <c>gossip invite</c> wrote.</param>
    /// <param name="options">The site's data, and all else that is its own.</param>
    /// <exception cref="InputException">The invitation or an option is wrong.</exception>
    public static GossipNode Invited(string invitation, GossipNodeOptions options) =>
        Invited(Invitation.Read(invitation), invitation, options, "AllowPrograms = true, once you have read it in the invitation");

    /// <summary>
    /// Joins the other members, trains until the experiment's <c>stop</c> ends the run, and returns the model that all have agreed on.
    /// When the task ends, the port and the folder are free again, unless a gradient has kept it waiting for ten seconds.
    /// </summary>
    /// <param name="stop">Makes this member save its nodes and leave. With a folder, the next start continues.</param>
    /// <exception cref="InputException">The data are wrong, the port is taken, or this member does not fit the others.</exception>
    /// <exception cref="RunFailedException">
    /// The run diverged, too few members came, the model lacks the rows of a node that is not excluded, or an objective threw its inner
    /// exception.
    /// </exception>
    /// <exception cref="OperationCanceledException"><paramref name="stop"/> was cancelled, or the node disposed of.</exception>
    public Task<TrainingResult> RunAsync(CancellationToken stop = default)
    {
        if (Interlocked.Increment(ref _starts) > 1)
            throw new InvalidOperationException("this GossipNode has run or is disposed of; make a new one");
        _runs = true;
        _ = Task.Run(() => Train(stop), CancellationToken.None).ContinueWith(_completion.SetFromTask, TaskScheduler.Default);
        return Completion;
    }

    /// <summary>Predicts a row, as <c>POST /api/predict</c> does. Any number of threads may call it, and it never waits for learning.</summary>
    /// <param name="row">The features, and an id if a label will follow.</param>
    /// <exception cref="InputException">The row does not suit the experiment.</exception>
    /// <exception cref="InvalidOperationException">The node is not <see cref="Serving"/>.</exception>
    public Prediction Predict(LiveRow row) => ServiceRequest.Predict(ServiceOf(row), row.ToJson());

    /// <summary>Accepts a label, as <c>POST /api/learn</c> does. The node learns from it within a moment. Any number of threads may call it.</summary>
    /// <param name="row">The label, with the features or with the id of an earlier prediction.</param>
    /// <exception cref="InputException">The row does not suit the experiment, or no prediction waits under its id.</exception>
    /// <exception cref="InvalidOperationException">The node is not <see cref="Serving"/>, too many rows wait, or a node that may have the id is away.</exception>
    public void Learn(LiveRow row) => ServiceRequest.Learn(ServiceOf(row), row.ToJson());

    /// <summary>Makes the node leave, and waits until it has saved and has freed its folder and its port. Inside one of its callbacks, it does not wait.</summary>
    public void Dispose() => DisposeAsync().AsTask().GetAwaiter().GetResult();

    /// <inheritdoc cref="Dispose"/>
    public async ValueTask DisposeAsync()
    {
        _disposed.Cancel();
        if (Interlocked.Increment(ref _starts) == 1)
        {
            Remove(Unpacked);
            _held?.Dispose();
            _completion.SetCanceled();
        }
        if (_runs && !t_isInCallback)
            await ((Task)Completion).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Prepares a site. Unless it allows programs, <paramref name="remedy"/> tells how to.</summary>
    internal static GossipNode Invited(Invitation invitation, string file, GossipNodeOptions options, string remedy)
    {
        string folder = options.Folder ?? Path.Combine("runs", Invitations.NameOf(invitation, file));
        string? withheld = options.AllowPrograms ? null : remedy;
        if (options.AnyNodes)
            throw InputException.At(
                options.Place("any-nodes"),
                "true",
                "false: an invited site keeps its own rows, so its node cannot move"
            );
        FolderLock held = Lock(options with { Folder = folder })!;
        string? made = null;
        try
        {
            RunFolder.KeepApart(folder, RunFolder.Sweep, "a sweep");
            string unpacked = InvitationFiles.FolderFor(invitation, folder);
            made = Path.Exists(unpacked) ? null : unpacked;
            ProcessPlan plan = Guarded(withheld, () =>
                new InvitedProcess(invitation, file, options with { Folder = folder }).Plan(unpacked)
            );
            return new(plan, held) { Unpacked = made, Withheld = withheld };
        }
        catch
        {
            Remove(made);
            held.Dispose();
            throw;
        }
    }

    /// <summary>Runs the process to its end. One that is refused for bad input leaves nothing behind.</summary>
    internal async Task<ProcessEnd> Run(ProcessObserver observer, CancellationToken stop)
    {
        Interlocked.Increment(ref _starts);
        using FolderLock? held = _held;
        using Health health = Health;
        MemberCheckpoints? checkpoints = null;
        try
        {
            checkpoints = ProcessFiles.CheckpointsOf(Plan);
            ProcessEnd end;
            using (ProcessFiles files = new(Plan, checkpoints, stop))
            {
                end = await WhileHeld(files, either => Guarded(Withheld, () => Live(files, observer, either)), stop);
            }
            if (end.Failure is { Code: ProcessEnd.BadInput })
                Undo();
            return end;
        }
        catch (InputException)
        {
            Undo();
            throw;
        }

        void Undo()
        {
            checkpoints?.DiscardUnused(isShared: Plan.KeptCheckpoints is not null);
            Remove(Unpacked);
        }
    }

    private static FolderLock? Lock(GossipNodeOptions options) =>
        options is { Folder: { } folder, AnyNodes: false } ? FolderLock.Take(folder, writer: null, LockKind.Lease) : null;

    /// <summary>Does the process's work, and stops it if its folders pass to another process.</summary>
    private async Task<ProcessEnd> WhileHeld(ProcessFiles files, Func<CancellationToken, Task<ProcessEnd>> work, CancellationToken stop)
    {
        using CancellationTokenSource either = CancellationTokenSource.CreateLinkedTokenSource(stop);
        Task<ProcessEnd> working = work(either.Token);
        TimeProvider clock = Platform.Of(Plan.Options.TimeProvider);
        while (!working.IsCompleted && !IsLost())
            await Task.WhenAny(working, Task.Delay(TimeSpan.FromSeconds(1), clock, CancellationToken.None));
        if (!IsLost())
            return await working;
        await either.CancelAsync();
        // However the work ends now, the loss is the cause.
        await ((Task)working).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        throw new RunFailedException($"{Name}: another process has taken its folder over, while this one was stopped");

        bool IsLost() => files.IsLost || _held?.IsLost == true;
    }

    private Task<ProcessEnd> Live(ProcessFiles files, ProcessObserver observer, CancellationToken stop)
    {
        RunningProcess process = new(Plan, files, observer, Health, stop) { RoleOf = RoleOf };
        if (Plan is { Options.AnyNodes: true, Experiment.Method: Methods.Peers.PeerMethod })
            return NetworkMember.Run(process);
        return ProcessLoop.Run(process, Plan.Options.AnyNodes ? new PoolStart(process).Open : earlier => FixedNodes.Open(process, earlier));

        IProcessRole RoleOf(ProcessPlan plan) =>
            plan.Experiment.Serves ? new ServiceRole(plan, files, observer, Services) : new TrainingRole(plan, files);
    }

    private LearnerService ServiceOf(LiveRow row) =>
        Plan.Experiment.Serves
            ? Services.Find(row.Node)
            : throw new InvalidOperationException("only an experiment with problem.stream.input: http predicts and learns on request");

    private static T Guarded<T>(string? remedy, Func<T> work) => remedy is null ? work() : Consent.Withheld(remedy, work);

    private static void CallBack(Action callback)
    {
        t_isInCallback = true;
        try
        {
            callback();
        }
        finally
        {
            t_isInCallback = false;
        }
    }

    private static void Remove(string? folder)
    {
        if (Directory.Exists(folder))
            Directory.Delete(folder, recursive: true);
    }

    private async Task<TrainingResult> Train(CancellationToken stop)
    {
        using CancellationTokenSource either = CancellationTokenSource.CreateLinkedTokenSource(stop, _disposed.Token);
        if (Plan.Experiment.Problem is { Network: not null } or { Device: not null })
            Torch.Libtorch.KeepsThreadsOfHost = true;
        ProcessObserver observer = new(line => CallBack(() => (Plan.Options.Notice + Log)?.Invoke(line)))
        {
            Measured = See,
            Members = names => _members = names,
        };
        ProcessEnd end = await Run(observer, either.Token);
        _members = [];
        if (end.Failure is { } failure)
            throw PeerStart.FailureOf(failure with { Line = failure.Line.ReplaceLineEndings(" ") });
        if (end.Work is not { Agreed: { } agreed } work)
            throw new OperationCanceledException(stop);
        TrainingResult result = TrainingResult.OfStudy(work.Setup, agreed, work.Summary).With(work.Stored);
        string? why = result.Summary.StopReason == StopReason.Diverged ? result.Summary.Outcome : work.Lack;
        return why is null ? result : throw new RunFailedException($"{result.Summary.Name}: {why}");
    }

    private void See(MemberSight sight)
    {
        _sight = sight;
        CallBack(() => Plan.Options.Progress?.Report(sight.Progress));
    }
}
