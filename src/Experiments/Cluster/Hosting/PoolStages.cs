using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Experiments.Building;
using Gossip.Experiments.Cluster.Members;
using Gossip.Experiments.Cluster.Node;
using Gossip.Experiments.Cluster.Pools;
using Gossip.Experiments.Processes;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Wire;
using Gossip.Nodes.Live;
using Gossip.Nodes.Vitals;
using Gossip.Nodes.Wire;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Programs;

namespace Gossip.Experiments.Cluster.Hosting;

/// <summary>
/// The life of a member of a pool. It stays one member of the cluster, and takes the steps of <see cref="ProcessStages"/> for each
/// assignment that it is dealt or offered. The nodes that stay keep their <see cref="KeptParts"/>. To the others, a new assignment is
/// the return of its nodes. It ends when it has stored the result.
/// </summary>
internal sealed class PoolStages
{
    private static readonly TimeSpan s_endPatience = TimeSpan.FromSeconds(9);

    /// <summary>How long a member with the result waits for the others to fetch it, and for a gradient of its own that hangs.</summary>
    private static readonly TimeSpan s_offer = TimeSpan.FromSeconds(60);

    /// <summary>How long it waits for nodes that still load, since it needs some to write the result.</summary>
    private static readonly TimeSpan s_slowLoading = TimeSpan.FromMinutes(10);

    /// <summary>How long a last line is given to reach the others, and the pause before a failed request is repeated.</summary>
    private static readonly TimeSpan s_moment = TimeSpan.FromSeconds(0.5);

    /// <summary>How long nodes wait for their latest checkpoints. Without these, they get the model from the other nodes.</summary>
    private static readonly TimeSpan s_handover = TimeSpan.FromSeconds(2);

    private static readonly WorkKind s_loading = WorkKind.OfProcess("loading") with { Varies = true };

    private readonly PoolStart _start;
    private readonly ProcessPlan _plan;
    private readonly ProcessObserver _observer;
    private readonly Health _health;
    private readonly CancellationToken _stop;
    private readonly Task _stopped;
    private readonly Platform _platform;
    private readonly int _nodes;
    private readonly ProcessStages _stages;
    private readonly HostOptions _options;
    private readonly PoolRun _run;
    private readonly PoolMembership _membership;
    private readonly PoolKeeping _keeping;
    private readonly KeptParts _kept = new();

    /// <summary>Whether it may have kept rows of an earlier assignment.</summary>
    private bool _hasHeldNodes;

    /// <summary>Whether its last step has failed, although its inputs could be read afterwards.</summary>
    private bool _hasFailedToRead;

    /// <summary>The present host; null until the process needs the others.</summary>
    private ClusterHost? _host;

    /// <param name="start">What the process has found in its folders.</param>
    /// <param name="observer">Whoever looks on.</param>
    /// <param name="health">The state that its probes report.</param>
    /// <param name="stop">Makes it leave.</param>
    public PoolStages(PoolStart start, ProcessObserver observer, Health health, CancellationToken stop)
    {
        (_start, _plan, _run, _observer, _health, _stop) = (start, start.Plan, start.Stored, observer, health, stop);
        _stopped = Background.Never.WaitAsync(stop);
        _platform = Platform.Of(_plan.Options.TimeProvider);
        _nodes = NodeCount.Of(_plan.Experiment)!.Value;
        _stages = StagesOf(_plan, assignment: null);
        Claim claim = new(_plan.Options.MostNodes ?? _nodes)
        {
            Progress = _run.Time,
            // A pod that takes the place of another has a new name and address, but the same host name.
            Machine = InputFile.IsInPod ? Environment.MachineName : _plan.Options.Name ?? PoolOptions.MachineOf(_plan.Address),
        };
        _membership = new(_nodes, _run.State, claim, _platform, TellNews);
        _membership.Work.Meter.Processors = ProcessorsOf(_plan.Experiment);
        _options = _stages.HostOptions().For(_nodes, _nodes, 0) with { Ownership = _membership };
        _keeping = new(start.Folders, start.Keeper, _run, _membership, _options) { Ends = !_plan.Options.IsEndless };
    }

    /// <summary>Why a new run is to take the place of the result that the process has found; null if none is.</summary>
    public string? WhyAnew { get; private set; }

    /// <summary>Done when the process cannot go on with what it does, whatever its assignment is.</summary>
    private Task Interrupted => Task.WhenAny(_stopped, _host!.Ended, _keeping.Refused, _run.Finished);

    /// <summary>Runs to the end of the process, or until <see cref="WhyAnew"/> has a reason.</summary>
    public async Task<ProcessEnd> Run()
    {
        Background.Start("telling of the result", ClaimResult(), _options.Notice);
        try
        {
            ProcessEnd? end = null;
            while (end is null)
                end = await Step();
            if (end.Work?.Agreed is not null)
                await OfferResult();
            return end;
        }
        finally
        {
            Task patience = Task.Delay(s_endPatience, _platform, CancellationToken.None);
            await Leave(withAll: _membership.Deal.IsOver);
            // Only a signal is in a hurry.
            await Task.WhenAny(_keeping.End(), Task.WhenAll(patience, Task.WhenAny(_stopped, Task.Delay(s_offer, _platform, _stop))));
            _kept.Clear();
        }
    }

    /// <summary>The GPUs among which the process would share its nodes out, or else its cores.</summary>
    private static int ProcessorsOf(Experiment experiment)
    {
        string? device = experiment.Problem.Program is { } program ? program.Devices?[0] : DeviceChoice.Of(experiment);
        return device switch
        {
            "round-robin" or AutoChoice.Word when CudaDevices.All() is [_, ..] cards => LocalRank.Share(cards).Count,
            null or DeviceChoice.Cpu or "round-robin" or AutoChoice.Word => Environment.ProcessorCount,
            _ => experiment.Problem.Program?.Devices?.Distinct().Count() ?? 1,
        };
    }

    private static bool IsShortage(Exception? cause) =>
        cause is InputException { IsShortage: true } or RunFailedException { IsShortage: true }
        || (cause is not null && IsShortage(cause.InnerException));

    /// <summary>Does what is due now. Returns the end of the process; null if it goes on.</summary>
    private async Task<ProcessEnd?> Step()
    {
        Task changed = _membership.Changed;
        if (_stop.IsCancellationRequested)
            return new();
        if (_keeping.Refused.IsFaulted)
            await _keeping.Refused;
        if (_run.Result is not null)
            return await WhileReadable(WriteStored);
        if (_host is null)
            await Join();
        else if (_host.Ended.IsCompleted)
            return new(_stages.Told(await _host.Ended));
        else if (_membership.Finisher is { } finisher)
            await Fetch(finisher);
        else if (_membership.Assignment is { Nodes.IsEmpty: false } assignment)
            return await WhileReadable(() => Work(assignment));
        else if (_membership.Offered is var offered && offered.Except(_membership.Claim.Loaded).Any())
            return await WhileReadable(() => Load(offered));
        else
            await StandBy(changed);
        return null;
    }

    private async Task ClaimResult()
    {
        await _run.Finished;
        _membership.Amend(claim => claim with { HasResult = true });
    }

    private async Task Join()
    {
        _host = await LobbyHost.Start(_options with { Member = new() }, _nodes, _run.Inputs.Digest);
        _keeping.Exchange.Open(_host, isSaving: () => _host.IsOutdated);
        _stages.Announce(_host);
        _keeping.Begin(_host);
    }

    /// <summary>A spare counts as ready, or a scheduler would end the whole job.</summary>
    private async Task StandBy(Task changed)
    {
        bool isSpare = _membership.Assignment.Incarnation > 0;
        string standing =
            isSpare ? "waiting as a spare"
            : _membership.Deal.Assignments.IsEmpty ? "looking for the pool"
            : "waiting for the pool's next move";
        _observer.Progress(_host!.Options.Member!.Standing = standing);
        if (isSpare && _membership.Offered.IsEmpty)
            KeepFor([]);
        if (isSpare)
            _health.Trust();
        else
            _health.StandBy("it is looking for its pool");
        await Task.WhenAny(changed, Interrupted);
    }

    /// <summary>The data may lie in a folder that is gone for a while. The member then waits, and the others get its nodes.</summary>
    private async Task<ProcessEnd?> WhileReadable(Func<Task<ProcessEnd?>> work)
    {
        bool isRepeated = _hasFailedToRead;
        try
        {
            _hasFailedToRead = false;
            return await work();
        }
        catch (Exception cause) when (_host is not null && _run.IsConfirmed && (cause is InputException || SharedFolder.IsFault(cause)))
        {
            // The folder may have come back since the failure, so that is tried once more.
            _hasFailedToRead = await _platform.OnOwnThread(_run.Inputs.AreReadable);
            if (_hasFailedToRead && isRepeated)
                throw;
            if (_hasFailedToRead)
                return null;
            _options.Notice($"warning: the inputs cannot be read ({cause.Message.TrimEnd('.')}); this member waits for them");
        }
        WorkWatch.Watched waiting = _membership.Work.Begin(s_loading);
        while (!_stopped.IsCompleted && !await _platform.OnOwnThread(_run.Inputs.AreReadable))
            await Task.WhenAny(_stopped, Task.Delay(s_handover, _platform));
        waiting.Drop();
        return null;
    }

    /// <summary>Builds the nodes that a spare is offered, while all others train on. What is costly in them is kept.</summary>
    private async Task<ProcessEnd?> Load(ImmutableArray<int> nodes)
    {
        _observer.Progress(_host!.Options.Member!.Standing = "loading as a spare");
        _health.StandBy("it is loading its nodes");
        bool hasKept = _hasHeldNodes;
        KeepFor(nodes);
        // The set-up tells it how to prepare its rows, and the holders what their code has answered.
        await Task.WhenAny(Task.WhenAll(_membership.HoldersOf(nodes).Select(_keeping.Exchange.Pull)), Interrupted);
        try
        {
            if (!Interrupted.IsCompleted && await BuildAlone(nodes, (_, _) => Task.FromResult(new ProcessEnd())) is not null)
                _membership.Amend(claim => claim with { Loaded = nodes });
            else
                await Task.WhenAny(Interrupted, Task.Delay(s_handover, _platform));
        }
        catch (Exception cause) when (nodes.Length > 1 && IsShortage(cause))
        {
            await MakeRoom(nodes, hasKept, cause.Message, isOutdated: () => _membership.Offered.Length < nodes.Length);
        }
        return null;
    }

    /// <summary>Builds the nodes of an assignment, and trains until the run or the assignment is over.</summary>
    private async Task<ProcessEnd?> Work(Assignment assignment)
    {
        _health.StandBy("it is loading its nodes");
        bool hasKept = _hasHeldNodes;
        KeepFor(assignment.Nodes);
        using WorkWatch.Watched loading = _membership.Work.Begin(s_loading, assignment.Nodes.Length);
        ProcessPlan plan = _plan.With(assignment.Nodes, _kept);
        ProcessStages stages = StagesOf(plan, ContextOf(plan, loading));
        HostOptions options = _options with { Assignment = assignment, Nodes = assignment.Nodes };
        using CancellationTokenSource building = CancellationTokenSource.CreateLinkedTokenSource(_stop);
        using Member member = stages.MemberOf(options, Verdict.Keep, (_, _, _) => _host!, building.Token);
        if (member.WasOver)
            return null;
        options = options with { Member = member.State };
        await Swap(options);
        Task fetched = Task.WhenAny(FetchCheckpoints(assignment.Nodes), Task.Delay(s_handover, _platform));
        Task<ProcessStages.Built> built = stages.BuildAside(options, member, building.Token);
        HostExit? exit;
        try
        {
            if (await Task.WhenAny(built, Interrupted, member.Ended) == built && !_stop.IsCancellationRequested)
            {
                await fetched;
                await Train(stages, new(plan, _start.Files), (await built).Nodes!, member, options);
            }
            if (member.Ended.IsFaulted)
                await member.Ended;
            exit = _host!.Ended.IsCompleted ? await _host.Ended : null;
        }
        catch (Exception cause) when (built.IsFaulted && (cause is InputException || SharedFolder.IsFault(cause)) && !IsShortage(cause))
        {
            member.Dispose();
            await Swap(_options with { Member = new() });
            throw;
        }
        catch (Exception cause) when (assignment.Nodes.Length > 1 && IsShortage(cause))
        {
            exit = new(1, cause.Message) { Cause = cause };
        }
        finally
        {
            await building.CancelAsync();
            // The failure of a builder has been told, or has come after another end.
            Background.Start("building the nodes", built.ContinueWith(_ => loading.Dispose(), TaskScheduler.Default), report: _ => { });
        }

        member.Dispose();
        bool isTooMany = assignment.Nodes.Length > 1 && IsShortage(exit?.Cause);
        try
        {
            if (_run.Result is null && (_stop.IsCancellationRequested || (exit is { IsRedealt: false } && !isTooMany)))
                return await LeaveWithNodes(new(_stages.Told(exit), member.Work));
            await Swap(_options with { Member = new() });
            await AwaitWork(built, s_slowLoading);
            if (_run.Result is not null && member.Work is not null)
                return await Publish(member);
        }
        finally
        {
            Release(built);
        }
        if (isTooMany)
            await MakeRoom(assignment.Nodes, hasKept, exit!.Line, isOutdated: () => _membership.Outdates(assignment));
        return null;
    }

    private async Task Train(ProcessStages stages, TrainingRole role, NodeSetup setup, Member member, HostOptions options)
    {
        _stages.Introduce(setup, member);
        if (ProcessStages.NeedsHost(setup, member))
            Succeed((await role.Start(setup, member, options, (LobbyHost)_host!)).Item1);
        stages.Connect(_host!, setup, member, transfer: null);
        stages.Assignment!.Loading.Dispose();
        await using IAsyncDisposable? watching = _observer.Watch(setup, options, _host!);
        await Task.WhenAny(Interrupted, member.Ended);
        _health.StandBy("it is giving its nodes up");
    }

    /// <summary>The members that had some nodes have their checkpoints. Those of a lost member are only in its snapshots.</summary>
    private Task FetchCheckpoints(ImmutableArray<int> nodes) =>
        Task.WhenAll([
            .. _membership.HoldersOf(nodes).Select(_keeping.Exchange.Pull),
            _run.State.NeedsEachNode ? _keeping.Recall() : Task.CompletedTask,
        ]);

    /// <summary>The last member with nodes gives its model to some spares, before they hear that it leaves.</summary>
    private async Task<ProcessEnd> LeaveWithNodes(ProcessEnd end)
    {
        if (end.Failure is null && _membership.LanesOf(_membership.Holds) is [] && _membership.LanesOf(_ => true) is [_, ..] spares)
        {
            await Swap(_options with { Member = new() });
            await Task.WhenAny(Task.WhenAll(spares.Take(2).Select(_keeping.Exchange.Push)), Task.Delay(s_handover, _platform));
        }
        await Leave(withAll: false);
        return end;
    }

    /// <summary>Frees all that it has kept, since some nodes have not fitted.</summary>
    /// <param name="nodes">The nodes.</param>
    /// <param name="hadKept">Whether kept rows may have counted twice. The nodes are then first tried without them.</param>
    /// <param name="why">The shortage.</param>
    /// <param name="isOutdated">Whether the dealer has taken these nodes back.</param>
    private async Task MakeRoom(ImmutableArray<int> nodes, bool hadKept, string why, Func<bool> isOutdated)
    {
        _kept.Clear();
        _hasHeldNodes = false;
        if (hadKept)
            return;
        _options.Notice($"pool: {nodes.Length} nodes do not fit here, so this member takes fewer ({why})");
        _membership.Amend(claim => claim with { Most = nodes.Length - 1 });
        for (Task changed = _membership.Changed; !isOutdated() && !Interrupted.IsCompleted; changed = _membership.Changed)
            await Task.WhenAny(changed, Interrupted);
    }

    /// <summary>Gives the process's place in the cluster to a lobby. The nodes of the present host are saved, and then freed.</summary>
    private async Task Swap(HostOptions options)
    {
        ClusterHost earlier = _host!;
        options.Member!.Register = earlier.Register;
        Succeed(await LobbyHost.Start(options with { Handover = await earlier.Retire() }, _nodes, digest: default));
        await AwaitWork(earlier.FreeNodes(), s_offer);
    }

    /// <summary>
    /// Waits for work on nodes that the member has given up. While that hangs, it can neither train nor write the result.
    /// </summary>
    private async Task AwaitWork(Task work, TimeSpan afterResult)
    {
        if (await Task.WhenAny(work, _stopped, _run.Finished) != _run.Finished)
            return;
        Task patience = Task.Delay(afterResult, _platform, CancellationToken.None);
        if (await Task.WhenAny(work, _stopped, patience) == patience)
            throw new RunFailedException($"{_plan.Name}: its work still hangs, and the other members have finished without it");
    }

    private void Succeed(ClusterHost next)
    {
        ((IOrderKeeper)next).Adopt(((IOrderKeeper)_host!).Orders);
        _host = next;
    }

    /// <summary>Takes the result from a member that has it.</summary>
    private async Task Fetch(PeerAddress finisher)
    {
        _observer.Progress("fetching the result");
        await Task.WhenAny(_keeping.Exchange.Pull(finisher), _stopped);
        await Task.WhenAny(Interrupted, Task.Delay(s_moment, _platform));
    }

    /// <summary>Writes a result that no assignment of this process has trained, unless the verdict is that the run starts again.</summary>
    private async Task<ProcessEnd?> WriteStored()
    {
        // One node tells the features. But only all show that the user's code is the same.
        bool hasCode = _plan.Options.RowsOf is not null || Running.IdentityParts.CodeOf(_plan.Experiment) is not null;
        int count = hasCode && _host is null ? _nodes : 1;
        ImmutableArray<int>[] parts = [.. Enumerable.Range(0, count).Chunk(_membership.Claim.Most).Select(part => part.ToImmutableArray())];
        try
        {
            foreach (ImmutableArray<int> part in parts[1..])
            {
                KeepFor(part);
                if (await BuildAlone(part, (_, _) => Task.FromResult(new ProcessEnd())) is null)
                    return new();
            }
            KeepFor(parts[0]);
            return await BuildAlone(parts[0], Write) ?? new();
        }
        catch (Exception cause) when (parts[0].Length > 1 && IsShortage(cause))
        {
            _kept.Clear();
            _membership.Amend(claim => claim with { Most = parts[0].Length / 2 });
            return null;
        }
    }

    private Task<ProcessEnd> Write(NodeSetup setup, Member member)
    {
        string inputs = member.Past!.HasUnknown
            ? "but not all inputs could be compared; other folders start a new run"
            : "with the same inputs";
        if (_host is null)
            _observer.Tell($"note: {member.Work!.Stored = $"this is a stored result: the run has finished before, {inputs}"}");
        _stages.Introduce(setup, member);
        return Publish(member);
    }

    /// <summary>Stores the result with the help of a member's nodes. A process that is stopped before that has no result.</summary>
    private async Task<ProcessEnd> Publish(Member member)
    {
        await member.Write(_run.Result!);
        member.Work!.Summary = await _keeping.Publish(member.Work.Setup, _stopped);
        if (member.Work.Summary is null && _start.Folders.Output is not null)
            return new();
        _membership.Amend(claim => claim with { HasStored = true });
        return new(Work: member.Work);
    }

    /// <summary>
    /// Builds some nodes by the set-up that it knows, without any other member, and uses them. Returns null if it is stopped, if the
    /// set-up lacks something, or if the run starts again.
    /// </summary>
    private async Task<ProcessEnd?> BuildAlone(ImmutableArray<int> nodes, Func<NodeSetup, Member, Task<ProcessEnd>> use)
    {
        using WorkWatch.Watched loading = _membership.Work.Begin(s_loading, nodes.Length);
        ProcessPlan plan = _plan.With(nodes, _kept);
        ProcessStages stages = StagesOf(plan, ContextOf(plan, loading) with { OnlyLoads = true });
        using Member member = stages.MemberOf(_options, Verdict.Keep, (_, _, _) => throw new OperationCanceledException(), _stop);
        Task<ProcessStages.Built> built = stages.BuildAside(_options, member, _stop);
        try
        {
            await (member.WasOver ? Task.WhenAny(built, _stopped) : AwaitWork(built, s_slowLoading));
            if (_stop.IsCancellationRequested || built.Exception?.InnerException is OperationCanceledException)
                return null;
            loading.Dispose();
            WhyAnew = (await built).Verdict.WhyAnew;
            return built.Result.Nodes is { } setup ? await use(setup, member) : null;
        }
        finally
        {
            Background.Start("building the nodes", built, report: _ => { });
            Release(built);
        }
    }

    /// <summary>Stays until all members have the result.</summary>
    private async Task OfferResult()
    {
        if (_host is null)
            return;
        Task enough = Task.WhenAny(_stopped, _host.Ended, Task.Delay(s_offer, _platform));
        for (
            Task changed = _membership.Changed;
            !(_membership.Deal.IsOver && _membership.Deal.IsStored) && !enough.IsCompleted;
            changed = _membership.Changed
        )
            await Task.WhenAny(changed, enough);
        await Task.Delay(s_moment, _platform);
    }

    private async Task Leave(bool withAll)
    {
        if (_host is not { } host)
            return;
        _health.Wait("it is leaving");
        await Within(host.Stop(withAll));
        if (!_observer.EndsProcess)
            await Within(host.DisposeAsync().AsTask());

        async Task Within(Task work) =>
            await work.WaitAsync(s_endPatience, _platform, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private static void Release(Task<ProcessStages.Built> built) => (built.IsCompletedSuccessfully ? built.Result.Nodes : null)?.Release();

    /// <summary>Frees all that it has of other nodes, before anything is made for new ones.</summary>
    private void KeepFor(ImmutableArray<int> nodes)
    {
        _membership.Amend(claim => claim with { Held = nodes, Loaded = [] });
        _kept.Most = _membership.Claim.Most;
        _kept.KeepFor(nodes);
        _run.State.KeepFor(nodes);
        foreach (int client in _membership.Slots.Keys.Except(nodes))
            _membership.Slots.TryRemove(client, out _);
        _hasHeldNodes |= !nodes.IsEmpty;
    }

    private AssignmentContext ContextOf(ProcessPlan plan, WorkWatch.Watched loading)
    {
        PoolHistory history = new(_run, plan.Experiment, _start.Hashes, _start.Folders.Kept?.Path ?? _plan.Name)
        {
            HasFoundResult = _host is null,
            MayReplace = _start.Folders.IsOfNewJob,
        };
        return new(history, _start.Folders.Output, loading);
    }

    private ProcessStages StagesOf(ProcessPlan plan, AssignmentContext? assignment) =>
        new(plan, _start.Files, _observer, _health, new TrainingRole(plan, _start.Files), _stop)
        {
            Hashes = _start.Hashes,
            Assignment = assignment,
        };

    private void TellNews(Deal before, Deal deal)
    {
        foreach (string line in PoolWords.News(before, deal, _nodes))
            _options.Notice(line);
    }
}
