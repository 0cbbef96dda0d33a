using Gossip.Core;
using Gossip.Experiments.Building;
using Gossip.Experiments.Cluster.Members;
using Gossip.Experiments.Cluster.Node;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Results;
using Gossip.Nodes.Cluster.Agreements;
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
/// The life of a member of a pool. It stays one member of the cluster, and takes the steps of <see cref="ProcessStages"/> for each hand
/// that it is dealt. The nodes that stay keep their <see cref="KeptParts"/>. To the others, a new hand is the return of its nodes. It ends
/// when its checkpoints have the result.
/// </summary>
internal sealed class PoolStages : IDisposable
{
    private static readonly TimeSpan s_endPatience = TimeSpan.FromSeconds(9);

    /// <summary>How long a member with the result waits for the others to fetch it.</summary>
    private static readonly TimeSpan s_offer = TimeSpan.FromSeconds(60);

    /// <summary>How long a last line is given to reach the others, and the pause before a failed request is repeated.</summary>
    private static readonly TimeSpan s_moment = TimeSpan.FromSeconds(0.5);

    private readonly ProcessFiles _files;
    private readonly ProcessObserver _observer;
    private readonly Health _health;
    private readonly CancellationToken _stop;
    private readonly Task _stopped;
    private readonly Platform _platform;
    private readonly int _nodes;
    private readonly ProcessStages _stages;
    private readonly HostOptions _options;
    private readonly PoolSeat _seat;
    private readonly KeptParts _kept = new();
    private readonly FileHashes _hashes = new();
    private ProcessPlan _plan;
    private PoolAddresses? _addresses;

    /// <summary>Whether it may have kept rows of an earlier hand.</summary>
    private bool _hasPlayed;

    /// <summary>The present host; null until the process needs the others.</summary>
    private ClusterHost? _host;

    /// <param name="plan">What the process is started with.</param>
    /// <param name="files">Its checkpoints.</param>
    /// <param name="observer">Whoever looks on.</param>
    /// <param name="health">The state that its probes report.</param>
    /// <param name="stop">Makes it leave.</param>
    public PoolStages(ProcessPlan plan, ProcessFiles files, ProcessObserver observer, Health health, CancellationToken stop)
    {
        (_plan, _files, _observer, _health, _stop) = (plan, files, observer, health, stop);
        _stopped = Background.Never.WaitAsync(stop);
        _platform = Platform.Of(plan.Options.TimeProvider);
        _nodes = NodeCount.Of(plan.Experiment)!.Value;
        _stages = StagesOf(plan);
        _seat = new(_nodes, new(plan.Options.MostNodes ?? _nodes, CardsOf(plan.Experiment)), _platform, TellNews);
        _options = _stages.HostOptions().For(_nodes, _nodes, 0) with { Pool = _seat };
    }

    /// <inheritdoc cref="ProcessStages.OfNewRun"/>
    public ProcessPlan? OfNewRun { get; init; }

    private MemberCheckpoints Checkpoints => _files.Checkpoints!;

    public async Task<ProcessEnd> Run()
    {
        ProcessEnd? end = null;
        try
        {
            while (end is null)
                end = await Step();
            if (end.Work?.Agreed is not null)
                await OfferResult();
            return end;
        }
        finally
        {
            Dispose();
            await Leave(withAll: _seat.Deal.IsOver);
            _kept.Clear();
        }
    }

    /// <summary>Takes the address out of the folder of checkpoints.</summary>
    public void Dispose() => _addresses?.Dispose();

    /// <summary>The GPUs among which the process would deal its nodes; 1 for any other device.</summary>
    private static int CardsOf(Experiment experiment)
    {
        string? device = experiment.Problem.Program is { } program ? program.Devices?[0] : DeviceChoice.Of(experiment);
        return device is "round-robin" or AutoChoice.Word && CudaDevices.All() is [_, ..] cards ? LocalRank.Share(cards).Count : 1;
    }

    private static bool IsShortage(Exception? cause) =>
        cause is InputException { IsShortage: true } or RunFailedException { IsShortage: true }
        || (cause is not null && IsShortage(cause.InnerException));

    /// <summary>Does what is due now. Returns the end of the process; null if it goes on.</summary>
    private async Task<ProcessEnd?> Step()
    {
        Task changed = _seat.Changed;
        Decision? result = StoredResult();
        double progress = new ProgressFile(Checkpoints.OwnFile(ProgressFile.Ending), _platform).Time;
        _seat.Amend(claim => claim with { HasResult = result is not null, Progress = Math.Max(claim.Progress, progress) });
        if (_stop.IsCancellationRequested)
            return new();
        if (result is not null)
            return await WriteStored();
        _observer.LackResult();
        if (_host is null)
            await Join();
        if (_host!.Ended.IsCompleted)
            return new(_stages.Told(await _host.Ended));
        if (_seat.Finisher is { } finisher)
            await Fetch(finisher);
        else if (_seat.Hand is { Nodes.IsEmpty: false } hand)
            return await Play(hand);
        else
            await StandBy(changed);
        return null;
    }

    private Decision? StoredResult() => Checkpoints.Read().Agreement?.State.Log.On(Decision.Result);

    /// <summary>Ends some time after the folder has got a result, as from members that this one is cut off from.</summary>
    private async Task AwaitStoredResult(CancellationToken stop)
    {
        for (bool isThere = false; !isThere; await Task.Delay(s_endPatience, _platform, stop))
            isThere = await _platform.OnOwnThread(StoredResult) is not null;
    }

    private async Task Join()
    {
        _host = await LobbyHost.Start(_options with { Member = new() }, _nodes, MemberDigest.Of(_plan.Experiment));
        RequestChannel.Open(_host, ControlChannel.Checkpoints, _ => Task.FromResult(Checkpoints.PackResult()));
        _addresses = new(Checkpoints.Folder, _host, _seat);
        _stages.Announce(_host);
    }

    /// <summary>
    /// A spare counts as ready, or a scheduler would end the whole job. It looks for a result in its folder now and then.
    /// </summary>
    private async Task StandBy(Task changed)
    {
        bool isSpare = _seat.Hand.Life > 0;
        string standing =
            isSpare ? "waiting as a spare"
            : _seat.Deal.Hands.IsEmpty ? "looking for the pool"
            : "waiting for the pool's next move";
        _observer.Progress(_host!.Options.Member!.Standing = standing);
        if (isSpare)
        {
            _seat.Amend(claim => claim with { Held = [] });
            _kept.KeepFor([]);
            _health.Trust();
        }
        else
            _health.StandBy("it is looking for its pool");
        await Task.WhenAny(changed, _host.Ended, _stopped, Task.Delay(s_endPatience, _platform));
    }

    /// <summary>Builds the nodes of a hand, and trains until the run or the hand is over.</summary>
    private async Task<ProcessEnd?> Play(Hand hand)
    {
        _seat.Amend(claim => claim with { Held = hand.Nodes });
        _health.StandBy("it is loading its nodes");
        ProcessPlan plan = PlanFor(hand.Nodes);
        bool hasKept = _hasPlayed;
        _hasPlayed = true;
        ProcessStages stages = StagesOf(plan);
        HostOptions options = _options with { Hand = hand, Nodes = hand.Nodes };
        using CancellationTokenSource building = CancellationTokenSource.CreateLinkedTokenSource(_stop);
        using Member member = stages.MemberOf(options, Verdict.Keep, (_, _, _) => _host!, building.Token);
        if (member.WasOver)
            return null;
        options = options with { Member = member.State };
        await Swap(options);
        Task<ProcessStages.Built> built = stages.BuildAside(options, member, building.Token);
        Task finished = AwaitStoredResult(building.Token);
        HostExit? exit;
        try
        {
            Task first = await Task.WhenAny(built, _stopped, _host!.Ended, member.Ended, finished);
            if (first == built && !_stop.IsCancellationRequested)
                await Train(stages, new(plan, _files), await built, member, options, finished);
            if (member.Ended.IsFaulted)
                await member.Ended;
            exit = _host.Ended.IsCompleted ? await _host.Ended : null;
        }
        catch (Exception cause) when (hand.Nodes.Length > 1 && IsShortage(cause))
        {
            exit = new(1, cause.Message) { Cause = cause };
        }
        finally
        {
            await building.CancelAsync();
            // The failure of a builder has been told, or has come after another end.
            Background.Start("building the nodes", built, report: _ => { });
        }

        member.Dispose();
        bool isTooMany = hand.Nodes.Length > 1 && IsShortage(exit?.Cause);
        if (member.Work?.Agreed is null && (_stop.IsCancellationRequested || (exit is { IsRedealt: false } && !isTooMany)))
        {
            ProcessEnd end = new(_stages.Told(exit), member.Work);
            await Leave(withAll: false);
            Release(built);
            return end;
        }
        await Swap(_options with { Member = new() });
        await Task.WhenAny(built, _stopped);
        Release(built);
        if (isTooMany)
            FreeKept();
        // Kept rows may have counted twice, so the hand is first tried without them.
        if (isTooMany && !hasKept)
            await Decline(hand, exit!.Line);
        return member.Work?.Agreed is null ? null : new(Work: member.Work);
    }

    private async Task Train(
        ProcessStages stages,
        TrainingRole role,
        ProcessStages.Built built,
        Member member,
        HostOptions options,
        Task finished
    )
    {
        if (built.Nodes is not { } setup)
        {
            CarryOut(built.Verdict);
            return;
        }
        _stages.Introduce(setup, member);
        if (ProcessStages.NeedsHost(setup, member))
            Succeed((await role.Start(setup, member, options, (LobbyHost)_host!)).Item1);
        stages.Connect(_host!, setup, member, transfer: null);
        await using IAsyncDisposable? watching = _observer.Watch(setup, options, _host!);
        // A member that has agreed on the result may take long to write it.
        if (await Task.WhenAny(_host!.Ended, _stopped, member.Ended, finished) == finished && member.Work?.Agreed is not null)
            await Task.WhenAny(_host.Ended, _stopped, member.Ended);
        _health.StandBy("it is giving its nodes up");
    }

    private void FreeKept()
    {
        _kept.Clear();
        _hasPlayed = false;
    }

    /// <summary>Says that the process has room for fewer nodes, and waits for these.</summary>
    private async Task Decline(Hand hand, string why)
    {
        _options.Notice($"pool: {hand.Nodes.Length} nodes do not fit here, so this member takes fewer ({why})");
        _seat.Amend(claim => claim with { Most = hand.Nodes.Length - 1 });
        for (
            Task changed = _seat.Changed;
            !_seat.Outdates(hand) && !_stopped.IsCompleted && !_host!.Ended.IsCompleted;
            changed = _seat.Changed
        )
            await Task.WhenAny(changed, _stopped, _host.Ended);
    }

    /// <summary>Gives the process's place in the cluster to a lobby. The nodes of the present host are saved, and then freed.</summary>
    private async Task Swap(HostOptions options)
    {
        ClusterHost earlier = _host!;
        options.Member!.Register = earlier.Register;
        Succeed(await LobbyHost.Start(options with { Handover = await earlier.Retire() }, _nodes, digest: default));
        await Task.WhenAny(earlier.FreeNodes(), _stopped);
    }

    private void Succeed(ClusterHost next)
    {
        ((IOrderKeeper)next).Adopt(((IOrderKeeper)_host!).Orders);
        _host = next;
    }

    /// <summary>Takes the result from a member that has another folder. If its inputs prove to be others, this one trains anew.</summary>
    private async Task Fetch(PeerAddress finisher)
    {
        _observer.Progress("fetching the result");
        Task<byte[]?> asked = RequestChannel.Ask(
            _options.Visitor(_plan.Name),
            finisher,
            [],
            s_endPatience,
            _stop,
            ControlChannel.Checkpoints
        );
        if (await Task.WhenAny(asked, _stopped) == asked && !_stop.IsCancellationRequested && await asked is [_, ..] packed)
        {
            Checkpoints.UnpackResult(packed);
            _seat.AcceptsResult = false;
        }
        else
            await Task.Delay(s_moment, _platform);
    }

    /// <summary>Writes a result that this hand has not agreed on, unless the verdict is that the run starts again.</summary>
    private async Task<ProcessEnd?> WriteStored()
    {
        // One node tells the features. But only all show that the user's code is the same.
        bool hasCode = _plan.Options.RowsOf is not null || Running.IdentityParts.CodeOf(_plan.Experiment) is not null;
        int count = hasCode && _host is null ? _nodes : 1;
        int[][] parts = [.. Enumerable.Range(0, count).Chunk(_seat.Claim.Most)];
        try
        {
            foreach (int[] part in parts[1..])
                if (await Compare(part, _ => Task.FromResult(new ProcessEnd())) is null || _stop.IsCancellationRequested)
                    return null;
            return await Compare(parts[0], Write);
        }
        catch (Exception cause) when (parts[0].Length > 1 && IsShortage(cause))
        {
            _kept.Clear();
            _seat.Amend(claim => claim with { Most = parts[0].Length / 2 });
            return null;
        }
    }

    private async Task<ProcessEnd> Write((NodeSetup Setup, Member Member) same)
    {
        (NodeSetup setup, Member member) = same;
        string inputs = member.History!.HasUnknown
            ? "but not all inputs could be compared; other folders start a new run"
            : "with the same inputs";
        if (_host is null)
            _observer.Tell($"note: {member.Work!.Stored = $"this is a stored result: the run has finished before, {inputs}"}");
        _stages.Introduce(setup, member);
        await member.WriteAgain();
        return new(Work: member.Work);
    }

    /// <summary>Builds some nodes, and uses them if they are those of the stored result. Returns null if the run starts again.</summary>
    private async Task<ProcessEnd?> Compare(int[] nodes, Func<(NodeSetup, Member), Task<ProcessEnd>> use)
    {
        ProcessStages stages = StagesOf(PlanFor(nodes));
        using Member member = stages.MemberOf(_options, Verdict.Keep, (_, _, _) => throw new OperationCanceledException(), _stop);
        // Another member may just have begun a new run in the same folder.
        if (!member.WasOver)
            return null;
        Task<ProcessStages.Built> built = stages.BuildAside(_options, member, _stop);
        try
        {
            if (await Task.WhenAny(built, _stopped) != built || _stop.IsCancellationRequested)
                return new();
            if (await built is { Nodes: { } setup })
                return await use((setup, member));
            CarryOut(built.Result.Verdict);
            return null;
        }
        finally
        {
            Background.Start("building the nodes", built, report: _ => { });
            Release(built);
        }
    }

    /// <summary>Other members may share the folder, so nothing waits for the new nodes.</summary>
    private void CarryOut(Verdict verdict)
    {
        verdict.CarryOut(Checkpoints, _options.Notice);
        if (verdict.WhyAnew is null)
            return;
        _plan = OfNewRun ?? _plan;
        _kept.Clear();
        _seat.Amend(claim => claim with { Progress = 0 });
    }

    /// <summary>Stays until all members have the result.</summary>
    private async Task OfferResult()
    {
        if (_host is null)
            return;
        Task enough = Task.WhenAny(_stopped, _host.Ended, Task.Delay(s_offer, _platform));
        for (Task changed = _seat.Changed; !_seat.Deal.IsOver && !enough.IsCompleted; changed = _seat.Changed)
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

    /// <summary>Frees the parts of all other nodes, before those of new nodes are made.</summary>
    private ProcessPlan PlanFor(IReadOnlyList<int> nodes)
    {
        _kept.KeepFor(nodes);
        return _plan.With(nodes, _kept);
    }

    private ProcessStages StagesOf(ProcessPlan plan) =>
        new(plan, _files, _observer, _health, new TrainingRole(plan, _files), _stop) { Hashes = _hashes };

    private void TellNews(Deal before, Deal deal)
    {
        foreach (string line in PoolWords.News(before, deal, _nodes))
            _options.Notice(line);
    }
}
