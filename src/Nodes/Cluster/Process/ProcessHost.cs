using System.Collections.Concurrent;
using System.Collections.Immutable;
using Akka.Actor;
using Gossip.Core;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Engines.State;
using Gossip.Objectives;
using Gossip.Objectives.Programs;
using Gossip.Wire;
using Inbox = Gossip.Nodes.Actors.Inbox;

namespace Gossip.Nodes.Cluster.Process;

/// <summary>A process of a cluster in real time, with its clock, its checkpoints and the orders in force. What its nodes do is said by who derives from it.</summary>
internal abstract class ProcessHost : ClusterHost, IOrderKeeper
{
    private static readonly TimeSpan CertificateWarning = TimeSpan.FromDays(3), QuitAfter = TimeSpan.FromSeconds(2), ShowDivergenceFor = TimeSpan.FromSeconds(5);
    private readonly Lock _ordering = new();
    private readonly ConcurrentDictionary<int, string> _suspects = new();
    private readonly IDisposable _clockThread;
    private readonly WorkWatch _work;
    private ImmutableArray<ICanTell> _actors = [];
    private volatile string? _heldBecause, _divergence;

    private protected ProcessHost(HostOptions options, IReadOnlyList<int> nodes, ReadOnlyMemory<byte> digest, int numbers, uint incarnation, double checkSeconds = 0.01)
        : base(options, nodes, digest, numbers, incarnation)
    {
        Checkpoints = options.Shelf is { } shelf ? new(shelf, Notice, options.Wall) : null;
        Post = new(Wire, options.Float32);
        Clock = new(options.Unit, options.Wall);
        Clocks = new(Clock, checkSeconds);
        _clockThread = Platform.Drive(Clocks);
        Mean = new(options.Wall);
        _work = options.Ownership.Work ?? new(options.Wall);
        TimeAway = new(() => Platform.Seconds());
        Orders = ControlState.None.After(OperatorCommand.Exclude(options.Absence.Excluded), now: 0);
    }

    /// <summary>The actors of its nodes, in the present actor system.</summary>
    private protected ImmutableArray<ICanTell> Actors => _actors;

    /// <summary>The mean of all models, for hosts whose nodes may save it in the place of their own.</summary>
    private protected SharedMean Mean { get; }

    /// <summary>What the cluster was ordered to do.</summary>
    internal ControlState Orders { get; private set; }

    /// <summary>Whether its clocks are to stand still until somebody says otherwise.</summary>
    internal bool IsHeld => _heldBecause is not null;

    /// <summary>Whether its nodes are to begin no work: it is held, its study keeps it still, or its server waits.</summary>
    internal bool IsStill => WhyStill is not null;

    /// <summary>Says for which clients the server waits; null while it waits for none.</summary>
    internal string? Awaiting { get; set; }

    /// <summary>For how long each node has been missing.</summary>
    internal TimeAway TimeAway { get; }

    private protected MessageSender Post { get; }

    /// <summary>What stands between this process and its part in the run, in words; empty where nothing does.</summary>
    internal string Standing { get; set; } = "it has not joined a cluster yet";

    /// <summary>Bytes that came from other processes' nodes.</summary>
    internal long BytesReceived => Wire.Peers.Sum(p => p.BytesReceived);

    /// <summary>Messages to other processes' nodes that were not sent.</summary>
    internal long Dropped => Wire.Peers.Sum(p => p.Dropped);

    internal MethodClock Clock { get; }

    internal Ticker Clocks { get; }

    internal abstract Pacer Pacer { get; }

    /// <summary>Has checkpoints written; null where none are kept.</summary>
    internal CheckpointWriter? Checkpoints { get; set; }

    /// <summary>Gives the last checkpoints to the members at these lanes, before the process leaves; null keeps them here alone.</summary>
    internal Func<IReadOnlyList<PeerAddress>, Task>? HandOver { get; set; }

    /// <summary>Why time stands still; null where it does not.</summary>
    internal string? PausedBecause { get; private set; } = "";

    /// <summary>How the run has diverged here, in one line; null where it has not.</summary>
    internal string? Divergence => _divergence;

    /// <summary>The gradients that hang, a sentence each.</summary>
    internal IEnumerable<string> HungWork => _work.Overdue(Options.GradientTimeout);

    /// <summary>Whether its nodes' states may be spoilt, so that the checkpoints on the disk are better than new ones.</summary>
    private bool IsSpoilt => HasFault || _divergence is not null;

    /// <summary>
    /// Whether a node is given up, and the checkpoints are the only state with all rows. That lasts until a member has copied them.
    /// </summary>
    private protected bool HoldsCheckpoints =>
        Options.Absence.KeepsWholeState
        && Enumerable
            .Range(0, AllNodes)
            .Except([.. Register.Excluded, .. Options.Member?.GivenUp ?? []])
            .Any(node => Register.SecondsLeft(node, Options.Absence.WaitForReturn) <= 0);

    private string? WhyStill => _heldBecause ?? Options.Member?.Pause ?? Awaiting;

    /// <summary>Whether there is anything to let time go on for.</summary>
    private protected abstract bool IsReady { get; }

    ControlState IOrderKeeper.Orders => Orders;

    void IOrderKeeper.Adopt(ControlState orders) => Adopt(orders);

    /// <summary>Stops this process's clocks until <see cref="Release"/>; its neighbours then wait for it.</summary>
    public void Hold(string why = "held")
    {
        if (_heldBecause != why) Notice(why);
        _heldBecause = why;
        Pause(why);
    }

    /// <summary>Hears the time that the run has reached, from somebody who follows all processes.</summary>
    internal virtual void TakeUp(double time) => Clock.Hear(time);

    /// <summary>Lets the clocks run on.</summary>
    public void Release() => _heldBecause = null;

    /// <summary>Stops a run that has diverged. The process ends with code 1, after probes and people have had a moment to see why.</summary>
    internal void Diverge(string how)
    {
        if (Interlocked.CompareExchange(ref _divergence, $"diverged: {how}", null) is not null) return;
        Hold(_divergence);
        _ = Task.Delay(ShowDivergenceFor, Options.Wall).ContinueWith(_ => Fail(1, _divergence), TaskScheduler.Default);
    }

    /// <summary>Takes an order of somebody who was let in; other processes hear of it. One that cannot be carried out is an <see cref="InputException"/>.</summary>
    internal void Obey(OperatorCommand order)
    {
        if (!OperatorCommand.Words.Contains(order.Word)) throw InputException.At("order", $"'{order.Word}'", string.Join(", ", OperatorCommand.Words));
        if (order.Word == "rates") Try(RateOrder.Parse(order.Rates));
        if (order.Word == "exclude" && !MayExclude(order.Nodes)) throw InputException.At("exclude", $"nodes {string.Join(',', order.Nodes ?? [])}", $"fewer than half of the nodes 0 to {AllNodes - 1}, with those excluded before");
        lock (_ordering) Adopt(Orders.After(order, Platform.GetUtcNow().ToUnixTimeMilliseconds()));
    }

    /// <summary>Orders that another process has heard, if they are later than those in force.</summary>
    internal void Adopt(ControlState orders)
    {
        lock (_ordering)
        {
            ControlState before = Orders;
            Orders = orders = before.Merge(orders);
            Register.Exclude(orders.Excluded);
            if (orders.Rates != before.Rates) Notice(orders.Rates.Length == 0 ? "returned to the experiment's own rates, on request" : $"switched to other rates, on request: {RateOrder.Parse(orders.Rates).Label}");
            foreach (int node in orders.Excluded.Except(before.Excluded).Where(node => node < AllNodes)) Notice($"{Options.NameOf(node)} is excluded");
            if (orders.State == before.State) return;
            if (orders.IsStopping && Options.Member is { EndsWithResult: true }) Hold("stopping on request");
            else if (orders.IsStopping) Background.Start("stopping", Quit(), Notice);
            else if (orders.IsPaused) Hold("paused on request");
            else Release();
        }
    }

    /// <summary>A screen that reports to people, and excludes where the rules say so.</summary>
    private protected Screen NewScreen() => new(Options.Screening, (node, what) =>
    {
        lock (_ordering)
        {
            bool excludes = Options.Screening.Exclude && MayExclude([node]);
            if (_suspects.TryAdd(node, $"{Options.NameOf(node)} sent {what}")) Notice(excludes ? _suspects[node] : $"{_suspects[node]}; unless the whole run diverges, 'gossip exclude {node}' removes it");
            if (excludes) Obey(OperatorCommand.Exclude([node]));
        }
    });

    private bool MayExclude(IReadOnlyList<int>? nodes) => nodes is not null && nodes.All(node => (uint)node < AllNodes) && 2 * nodes.Union(Orders.Excluded).Count() < AllNodes;

    /// <summary>Throws <see cref="InputException"/> where rates cannot be taken.</summary>
    private protected virtual void Try(RateOrder rates) => throw InputException.At("order", "rates", "none: this run has no edges with rates");

    internal void Pause(string why, NoticeKind kind = NoticeKind.Pause)
    {
        Clock.Pause();
        if (PausedBecause == why) return;
        PausedBecause = why;
        if (why != _heldBecause) Notice(kind, why);
    }

    internal void Resume()
    {
        if (WhyStill is { } why) Pause(why);
        if (Clock.IsRunning || !IsReady || IsStill) return;
        if (Options.Spending is { IsEstablished: false, Unknown: var unknown })
        {
            if (unknown is [var node, ..]) Pause($"paused: no process here knows how much privacy {Options.NameOf(node)} has spent; waiting for all nodes", NoticeKind.General);
            return;
        }
        Clock.Run();
        Clocks.CheckNow();
        if (PausedBecause?.Length > 0) Notice(NoticeKind.Pause, "continues");
        PausedBecause = null;
    }

    /// <summary>Starts a host, or disposes of it where it cannot start.</summary>
    private protected static new async Task<THost> Started<THost>(THost host) where THost : ProcessHost
    {
        host.Pacer.Paces.AnswersNewAssignments = host.Options.Ownership.NodesMove;
        host.Pacer.Beat();
        host.Options.Spending?.Host(host.OwnNodes, host.AllNodes);
        _ = host.Stopped.Register(() => host.Options.Spending?.Host([], host.AllNodes));
        await ClusterHost.Started(host).ConfigureAwait(false);
        if (host.Options.Shelf is not null)
            Background.Start("saving checkpoints", host.SaveEvery(TimeSpan.FromSeconds(host.Options.CheckpointEvery)), host.Notice);
        return host;
    }

    /// <summary>
    /// About how long gradients take when all nodes here want one, after the first, which compiles. A unit that began shorter would lose
    /// gradients until it has grown. Only gradients that are functions of the point and the draw are tried; a program has been timed at its start.
    /// </summary>
    private protected static double GradientSeconds(IObjective objective, int nodes, TimeProvider clock, Action? differentiate = null)
    {
        if (objective is Objectives.Privacy.PrivateGradient { Plain: var plain }) return 3 * GradientSeconds(plain, nodes, clock);
        double together = Math.Max(1, (double)nodes / WorkersFor(objective));
        if (objective is not (Minibatch or IFiniteSum)) return together * ObjectiveProgram.GradientSecondsOf(objective);
        double[] x = new double[differentiate is null ? Padding.Of(objective.Dimension) : 0], gradient = new double[x.Length];
        differentiate ??= () => objective.Gradient(x, 0, gradient);
        double seconds = 0;
        for (int turn = 0; turn < 2; turn++)
        {
            long began = clock.GetTimestamp();
            differentiate();
            seconds = clock.GetElapsedTime(began).TotalSeconds;
        }
        return seconds * together;
    }

    /// <summary>How many gradients can be under way at once.</summary>
    private protected static int WorkersFor(IObjective objective) =>
        Math.Max(Environment.ProcessorCount, ObjectiveProgram.CopiesOf(Minibatch.WholeOf(objective)));

    /// <summary>Starts the actors of its nodes, in the place of those of an earlier actor system.</summary>
    private protected void Spawn(ICluster cluster, IEnumerable<ActorPlan> plans)
    {
        Dictionary<int, (ICanTell, Inbox)> places = [];
        List<ICanTell> actors = [];
        foreach (ActorPlan plan in plans)
        {
            // Light work cannot block, but a pool compares its members' durations.
            actors.Add(cluster.Spawn(plan.HasLightWork && Options.Ownership.Work is null ? plan : _work.Around(plan)));
            foreach (int node in plan.Nodes) places[node] = (actors[^1], plan.Inbox);
        }
        _actors = [.. actors];
        Post.Know(places.ToImmutableDictionary());
    }

    /// <summary>Sends a message to the actors of all its nodes.</summary>
    private protected void Tell(object message)
    {
        foreach (ICanTell actor in _actors) actor.Tell(message, ActorRefs.NoSender);
    }

    /// <summary>What each actor says of its nodes, whose models have so many numbers. One that is too busy to answer is a <see cref="TimeoutException"/>.</summary>
    private protected Task<NodesReport[]> Ask(Detail detail, long numbers) => Task.WhenAll(_actors.Select(actor =>
    {
        TaskCompletionSource<NodesReport> answer = new(TaskCreationOptions.RunContinuationsAsynchronously);
        actor.Tell(new Look(answer, detail), ActorRefs.NoSender);
        return answer.Task.WaitAsync(TimeSpan.FromSeconds(5) + ClusterClient.TimeFor(numbers), Options.Wall);
    }));

    /// <summary>What the only actor says of all nodes. The port opens before that actor is made, and until then no node is reported.</summary>
    private protected async Task<NodesReport> AskOnlyActor(Detail detail, long numbers) =>
        (await Ask(detail, numbers).ConfigureAwait(false)).SingleOrDefault() ?? new([]);

    /// <summary>The nodes are no members any more, and are to come back as the next incarnation.</summary>
    private protected abstract void ReturnNodes();

    private protected override bool ComesBack(string why)
    {
        Pause(why, Options.Ownership.TellsOfMembers ? NoticeKind.General : NoticeKind.Pause);
        // a gradient that waits for the members would keep the old actor system alive
        Options.Spending?.Host([], AllNodes);
        return true;
    }

    private protected override void Return()
    {
        Options.Spending?.Host(OwnNodes, AllNodes);
        base.Return();
        ReturnNodes();
    }

    private protected override async Task Finish()
    {
        Clock.Pause();
        if (IsSpoilt || HoldsCheckpoints) return;
        await Waits.Explain(SaveAll(), Platform, () => Notice("leaving; waiting for the nodes' checkpoints")).ConfigureAwait(false);
        if (HandOver is not null && !Orders.IsStopping) await HandOver(Others()).ConfigureAwait(false);
    }

    private protected override void DisposeClocks()
    {
        Pacer.Dispose();
        _clockThread.Dispose();
        // whoever takes the folder over must not meet a periodic write
        Checkpoints?.Flush().Wait();
    }

    /// <summary>What processes of all kinds say of themselves.</summary>
    private protected ProcessReport Reported(ulong epoch, int members, IEnumerable<NodeReport> nodes) =>
        new(Name, Environment.ProcessId, epoch, members, PausedBecause ?? "", Pacer.Time, Clock.Unit, Pacer.Margin, BytesSent, Others(), [.. nodes])
        {
            Lane = Lane,
            Seconds = Clock.Seconds,
            Standing = epoch == 0 ? Standing : "",
            AllNodes = AllNodes,
            IsHeld = IsHeld,
            Epsilon = Options.Epsilon(0),
            Excluded = Orders.Excluded,
            IsStopping = Orders.IsStopping,
            CheckpointAge = Checkpoints?.Age(CheckpointKeys) ?? double.NaN,
            CheckpointFailures = Checkpoints?.Failures ?? 0,
            Run = Options.Run,
            Measured = Options.Member?.Measured,
            Counted = Options.Member?.Counted,
            Pool = Options.Ownership.Report(),
            Trouble = string.Join("; ", Troubles()),
        };

    /// <summary>What checkpoints it writes, by number.</summary>
    private protected virtual IEnumerable<int> CheckpointKeys => OwnNodes;

    /// <summary>What is wrong, a sentence each.</summary>
    private protected virtual IEnumerable<string> Troubles()
    {
        if (_divergence is not null) yield return _divergence;
        foreach (string hung in HungWork) yield return hung;
        if (Pacer.Trouble is { } slow) yield return slow;
        foreach (int node in _suspects.Keys.Except(Orders.Excluded).Order().Take(10)) yield return _suspects[node];
        if (Checkpoints?.Trouble is { Length: > 0 } trouble) yield return trouble;
        if (Options.Certificate?.TimeLeft is { } left && left < CertificateWarning)
            yield return left < TimeSpan.Zero ? "its certificate has expired: it cannot rejoin" : $"its certificate expires in {left.TotalHours:0} h";
    }

    /// <summary>Ends when the others have heard that they are to end too, and who looks on has seen where the run stood.</summary>
    private async Task Quit()
    {
        Hold("stopping on request");
        await Task.Delay(QuitAfter, Options.Wall).ConfigureAwait(false);
        await Stop().ConfigureAwait(false);
    }

    private async Task SaveEvery(TimeSpan period)
    {
        using PeriodicTimer timer = new(period, Options.Wall);
        try
        {
            while (await timer.WaitForNextTickAsync(Stopped).ConfigureAwait(false))
            {
                if (IsSpoilt || HoldsCheckpoints || !Checkpoints!.TryBeginRound()) continue;
                Tell(Mean.Order());
            }
        }
        catch (OperationCanceledException)
        {
        }
    }

    private async Task SaveAll()
    {
        if (Options.Shelf is null) return;
        // the nodes' buffers are then free for the last copies
        await Checkpoints!.Flush().ConfigureAwait(false);
        Tell(Mean.Order());
        try
        {
            await Report(Detail.Counts).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            Notice("leaving without confirmation of the last checkpoints: the nodes are too busy to answer");
        }
        await Checkpoints.Flush().ConfigureAwait(false);
    }
}
