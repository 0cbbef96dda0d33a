using Gossip.Core;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Agreements;

/// <summary>
/// A member's way through a run without a coordinator: the roll call, the topics of the set-up, the training, the agreed result, and the
/// farewell. All members run this same program on the same sums, so all take the same turns. When the members change, it starts again
/// from the log (docs/adr/sites.md). All calls must come one after another, on the scheduler that runs it.
/// </summary>
internal sealed class Agreement(AgreementPlan plan, AgreementState state, IMember self)
{
    /// <summary>Seconds between two roll calls, while all are present and while some are missing.</summary>
    private const double Soon = 0.1,
        Later = 0.5;

    /// <summary>Seconds that a member spends in a minority before it says that the others may have finished.</summary>
    private const double Doubt = 5;

    private readonly LogReplicator _replicator = new(plan, state, self.Store);
    private readonly Patience _patience = new(plan.Absence, self);
    private readonly HashSet<string> _written =
    [
        .. state.Informed ?? state.Log.On(Decision.Result)?.Members.Where(_ => state.IsOver) ?? [],
    ];
    private readonly TaskCompletionSource _troubleHeard = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>The nodes that are known to have come. Sums wait only for these, and the others are awaited as at the start.</summary>
    private readonly HashSet<int> _metNodes = [];

    /// <summary>The nodes whose members are known to have written the result.</summary>
    private readonly HashSet<int> _informedNodes = [];

    /// <summary>The nodes whose members are known to have heard that all have written the result.</summary>
    private readonly HashSet<int> _releasedNodes = [];
    private MemberSums _sums = null!;
    private (Question Question, TaskCompletionSource<Decision> Answer)? _asked;
    private string? _trouble;
    private bool _hasTrained;
    private bool _hasWritten;
    private bool _mayLeave;

    public AgreementState AgreementState => _replicator.AgreementState;

    private AbsencePolicy Policy => plan.Absence;

    private string MayHaveFinished =>
        $"the other {(plan.IsOfSites ? "sites" : "members")} may have finished without this one; "
        + "then they have to start their commands again";

    private bool HasBegun => _hasTrained || _replicator.Log.Confirmed > 0;

    /// <summary>Seconds until this member would go on without the missing ones.</summary>
    private double PatienceLeft => plan.SetUpNeedsAll && !_patience.AreMissingExcluded ? double.PositiveInfinity : _patience.Left;

    /// <summary>The decision on a topic, when there is one.</summary>
    /// <exception cref="InputException">This member's share does not fit the others.</exception>
    public Task<Decision> Ask(Question question)
    {
        TaskCompletionSource<Decision> answer = new(TaskCreationOptions.RunContinuationsAsynchronously);
        _asked = (question, answer);
        Answer();
        return answer.Task;
    }

    /// <summary>Tells the others why this member is about to leave. The task ends when one of them has heard it.</summary>
    public Task Withdraw(string trouble)
    {
        _trouble = trouble;
        return _troubleHeard.Task;
    }

    /// <summary>Takes part until the result is written and no other member needs this one. A member that has left before serves latecomers.</summary>
    /// <exception cref="RunFailedException">Too few members were present for too long, or the stored result no longer holds.</exception>
    public async Task Run(MemberSums sums)
    {
        _sums = sums;
        while (!_mayLeave)
        {
            SumRound round = sums.Round;
            try
            {
                await Attend(round);
            }
            catch (OperationCanceledException) when (round.Over.IsCancellationRequested) { }
        }
    }

    private async Task Attend(SumRound round)
    {
        if (await _replicator.Recall(round, self.HasPartialResult) is { } renewed)
            await DropResult(round, renewed);
        while (!_mayLeave)
        {
            Answer();
            if (_mayLeave = plan.PartsGoOn && _replicator.Log.On(Decision.Result) is not null)
                return;
            Quorum quorum = new(plan, round.Members, _replicator.Log);
            round.Tree = quorum.Tree;
            _patience.See(quorum, HasBegun);
            MemberStatus[] all = await round.Union(OwnStatus(round, quorum));
            quorum.SumsWait = all.All(member => member.GivenUp is not null);
            _patience.Adopt(all.SelectMany(member => member.Waits ?? []));
            bool hasAdvanced = _replicator.Log.On(Decision.Result) is { } result
                ? await Part(result, quorum, all)
                : await Advance(round, quorum, all);
            if (!hasAdvanced)
                await self.Delay(quorum.IsComplete ? Soon : Later, round.Over);
        }
    }

    /// <summary>Members that have the outdated result move it aside, and leave. The others wait until they have gone.</summary>
    private async Task DropResult(SumRound round, string renewed)
    {
        if (_replicator.Log.On(Decision.Result) is not null)
        {
            self.Abandon($"{renewed} has other inputs, or a new folder");
            throw new RunFailedException($"the stored result no longer holds; start the same command again, to train anew with {renewed}");
        }
        await Background.Never.WaitAsync(round.Over);
    }

    /// <summary>Settles a topic, or trains to the end, where the members are ready for that.</summary>
    private async Task<bool> Advance(SumRound round, Quorum quorum, MemberStatus[] all)
    {
        bool ends = all.Any(member => member.WantsResult);
        bool mayDecide = quorum.IsComplete || (quorum.IsMajority && all.Any(member => member.IsImpatient));
        bool hasBegun = all.Any(member => member.HasTrained && member.SettingsHash == self.SettingsHash);
        self.Stand(quorum, PatienceLeft, ends, trainsOn: Policy.Mode == AbsenceMode.TrainOn && hasBegun);
        if (HearTrouble(round, all))
            return false;
        if (mayDecide && all[0].Topic is { } topic && all.All(member => member.Topic == topic))
            return await Settle(round, quorum, _asked!.Value.Question);
        _metNodes.UnionWith(all.SelectMany(member => member.MetNodes ?? []));
        bool sumsWait = quorum.SumsWait && ends && quorum.IsMajority && _metNodes.IsSupersetOf(AwaitedBy(quorum, all));
        if (sumsWait && !mayDecide)
            quorum.Awaited = AwaitedBy(quorum, all);
        if ((mayDecide || !ends || sumsWait) && AreReady(all, ends))
            return await Train(round, quorum, ends);
        bool mayBeLate = plan is { WantsResult: true, PartsGoOn: false } && HasBegun && quorum.IsMinority;
        if (mayBeLate && _patience.Waited > Doubt)
            self.Tell(MayHaveFinished);
        if (plan.WantsResult && !quorum.IsMajority && _patience.Waited > Math.Max(Policy.WaitToStart, Policy.WaitForReturn))
            throw new RunFailedException(
                $"only {quorum.Count} of {quorum.All} {quorum.Unit} are present after {_patience.Waited:0} s, "
                    + "and a run needs more than half; start the same command again when the others are ready"
                    + (mayBeLate ? ", or have finished and start theirs again" : "")
            );
        return false;
    }

    private async Task<bool> Settle(SumRound round, Quorum quorum, Question question)
    {
        question.Sending?.Invoke(round, quorum);
        Share[] shares = [.. (await round.Union(question.Own.ToArray())).OrderBy(share => share.Node)];
        IReadOnlyDictionary<string, string> objections = question.Objections(shares);
        foreach ((string member, string why) in objections)
        {
            if (member == NameOfSelf(round))
                Refuse(why);
            else
                AwaitMending(member, why);
        }
        if (objections.Count > 0)
            return false;
        if (question.Total is { } total)
            shares = [await total(round, shares), .. shares];
        await _replicator.Decide(round, question.Topic, Folds.Lines(question.Kept?.Invoke(shares) ?? shares));
        _patience.GoOn(withoutMissing: true);
        return true;
    }

    private async Task<bool> Train(SumRound round, Quorum quorum, bool ends)
    {
        if (ends && !plan.PartsGoOn)
            await _replicator.NoteMembers(round, quorum);
        _hasTrained = true;
        _patience.GoOn(withoutMissing: ends);
        Task<byte[]> training = self.Train(round, quorum, ends);
        while (quorum.Awaited.Count > 0 && !training.IsCompleted && !round.Over.IsCancellationRequested)
        {
            // A new roll call decides what follows from the end of a wait.
            if (_patience.Overdue.Intersect(quorum.Awaited).Any())
                _sums.Renew();
            else
                await Task.WhenAny(training, self.Delay(Later, round.Over));
        }
        byte[] result = await training;
        if (!plan.PartsGoOn)
            await _replicator.NoteExcluded(round, self.Register.Excluded);
        await _replicator.Decide(round, Decision.Result, await round.Broadcast(round.Self == MemberTree.Root ? result : null));
        return true;
    }

    /// <summary>Writes the result, and then stays until the others have written theirs: one that crashed may need to be told it.</summary>
    private async Task<bool> Part(Decision result, Quorum quorum, MemberStatus[] all)
    {
        _written.UnionWith(all.SelectMany(member => member.Written ?? []));
        _informedNodes.UnionWith(all.SelectMany(member => member.InformedNodes ?? []));
        bool isOwedToAbsent = quorum.SumsWait && AwaitedBy(quorum, all).Except(_informedNodes).Any();
        bool hasCompared = !plan.MayTrainAnew || quorum.IsComplete || _patience.Waited >= Policy.WaitToCompare;
        bool hasWaited = state.IsOver
            ? (_written.IsSupersetOf(state.Latecomers) && hasCompared) || _patience.Left <= 0
            : (_written.IsSupersetOf(result.Members) && !isOwedToAbsent) || all.Any(member => member.IsImpatient);
        if (hasWaited && all.All(member => member.Written is not null))
        {
            if (_releasedNodes.Count == 0)
                _replicator.Close(_written);
            _releasedNodes.UnionWith([.. all.SelectMany(member => member.ReleasedNodes ?? []), .. quorum.NodesOf.SelectMany(own => own)]);
            // A member that has gone after writing would wait for others that have long left.
            bool mustRelease = quorum is { SumsWait: true, IsMajority: true } && AwaitedBy(quorum, all).Except(_releasedNodes).Any();
            return _mayLeave = state.IsOver || !mustRelease;
        }
        if (_hasWritten || self.SettingsHash is null)
            return false;
        await self.Write(result.Value);
        _hasWritten = true;
        return true;
    }

    /// <summary>The missing nodes that no member has given up.</summary>
    private static int[] AwaitedBy(Quorum quorum, MemberStatus[] all) =>
        [.. quorum.MissingNodes.Except(all.SelectMany(member => member.GivenUp ?? []))];

    private MemberStatus OwnStatus(SumRound round, Quorum quorum) =>
        new(NameOfSelf(round))
        {
            Topic = _asked?.Question.Awaited,
            SettingsHash = self.SettingsHash,
            WantsResult = plan.WantsResult,
            HasTrained = self.HasRunClocks,
            Progress = self.Progress,
            IsImpatient = PatienceLeft <= 0,
            MetNodes = Policy.SumsWait && self.SettingsHash is not null ? [.. _metNodes.Union(quorum.NodesOf[round.Self])] : null,
            GivenUp = Policy.SumsWait ? _patience.Overdue : null,
            Waits = Policy.SumsWait ? _patience.Waits : null,
            InformedNodes = Policy.SumsWait && _hasWritten ? [.. _informedNodes.Union(quorum.NodesOf[round.Self])] : null,
            ReleasedNodes = [.. _releasedNodes],
            Trouble = _trouble,
            Written = _hasWritten ? [.. _written.Append(NameOfSelf(round)).Distinct()] : null,
        };

    private bool AreReady(MemberStatus[] all, bool ends)
    {
        if (all.Any(member => member.SettingsHash is null))
            return false;
        // In a pool, newcomers cannot outvote those that have trained.
        MemberStatus usual = all.GroupBy(member => member.SettingsHash)
            .MaxBy(alike => (alike.Max(member => member.Progress), alike.Count()))!
            .First();
        if (all.FirstOrDefault(member => member.SettingsHash != usual.SettingsHash) is not { } other)
            return true;
        string difference =
            $"{other.Name} has another 'stop', other measures, another preparation of its data or a model of another size than {usual.Name}";
        if (ends && self.SettingsHash != usual.SettingsHash)
            throw new InputException($"{difference}; start both from the same file, with the same model");
        self.Tell(ends ? difference : $"{difference}, so the cluster does not measure its model");
        return false;
    }

    private bool HearTrouble(SumRound round, MemberStatus[] all)
    {
        MemberStatus[] troubled = [.. all.Where(member => member.Trouble is not null)];
        foreach (MemberStatus member in troubled)
        {
            if (member.Name != NameOfSelf(round))
                AwaitMending(member.Name, $"{member.Name}: {member.Trouble}");
            else if (all.Length > 1)
                _troubleHeard.TrySetResult();
        }
        return troubled.Length > 0;
    }

    private void AwaitMending(string member, string why)
    {
        _patience.AwaitMending(member);
        self.Tell(why);
    }

    private void Answer()
    {
        if (_asked is not var (question, answer) || _replicator.Log.On(question.Topic) is not { } decision)
            return;
        _asked = null;
        answer.SetResult(decision);
    }

    private void Refuse(string why)
    {
        _asked!.Value.Answer.SetException(new InputException(why));
        _asked = null;
    }

    private static string NameOfSelf(SumRound round) => round.Members[round.Self].Name;
}

/// <summary>What a member says of itself whenever the run is not training.</summary>
/// <param name="Name">The member.</param>
internal sealed record MemberStatus(string Name)
{
    /// <summary>The topic that it waits for; null while it works, or is ready.</summary>
    public string? Topic { get; init; }

    /// <summary>A hash of its <c>stop</c>, its measures and its features; null until its nodes are ready to train.</summary>
    public string? SettingsHash { get; init; }

    /// <summary>Whether it wants a result, so that the run has to end.</summary>
    public bool WantsResult { get; init; }

    /// <summary>Whether it has let its clocks run with the others since its start.</summary>
    public bool HasTrained { get; init; }

    /// <inheritdoc cref="IMember.Progress"/>
    public double Progress { get; init; }

    /// <summary>Whether it has waited long enough for those that are missing.</summary>
    public bool IsImpatient { get; init; }

    /// <summary>Where sums wait, the nodes that it knows to have been ready to train.</summary>
    public IReadOnlyList<int>? MetNodes { get; init; }

    /// <summary>The missing nodes for which it would let no sum wait; null where sums never wait.</summary>
    public IReadOnlyList<int>? GivenUp { get; init; }

    /// <summary>Where sums wait, its <see cref="Patience.Waits"/>.</summary>
    public Dictionary<int, double>? Waits { get; init; }

    /// <summary>Where sums wait, the nodes whose members it knows to have written the result.</summary>
    public IReadOnlyList<int>? InformedNodes { get; init; }

    /// <summary>The nodes whose members it knows to have heard that all have written the result.</summary>
    public IReadOnlyList<int>? ReleasedNodes { get; init; }

    /// <summary>Why it is about to leave, without any value of its rows; null while it stays.</summary>
    public string? Trouble { get; init; }

    /// <summary>The members that it knows to have written the result.</summary>
    public IReadOnlyList<string>? Written { get; init; }
}
