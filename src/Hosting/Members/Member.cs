using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Objectives.Problems;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Members;

/// <summary>
/// A real process as a member of an <see cref="Agreement"/>: its clock, its disk and the person who watches it. It gains two things, in either
/// order: a place among the members, and the <see cref="MemberWork"/> of its nodes.
/// </summary>
internal sealed class Member : IMember, IDisposable
{
    private readonly AgreementState? _earlier;
    private readonly long _began;
    private readonly TaskCompletionSource<Task> _running = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly HashSet<string> _said = [];
    private readonly Lock _storing = new();
    private volatile Attendee? _attendee;
    private volatile MemberWork? _work;
    private bool _isLeaving;
    private bool _isSetUpTogether;
    private string _standing = "";

    /// <exception cref="InputException">The checkpoints are damaged, or the results would replace a file of the user.</exception>
    public Member(Experiment experiment, MemberRequest request)
    {
        (Experiment, Request, Digest, _began) = (experiment, request, MemberDigest.Of(experiment), request.Wall.GetTimestamp());
        Folder = request.Out is null ? null : new(request.Out);
        History = request.Checkpoints is null ? null : new(experiment, request);
        _earlier = Past?.Earlier;
        Id = History?.StoredId ?? MemberDigest.IdOf(Digest, request.Invitation);
        // A parent has completed the experiment of nodes with clocks, and has begun their measurements.
        bool isPrepared = request.WithParent && experiment is { Profile.EndsByItself: false, Serves: false };
        Continues = Folder is not null && (isPrepared || HasOwnFiles(Folder));
        if (Folder is not null && !request.WithParent)
        {
            RunOutput.Check(experiment, Folder, isNew: !Continues, atSite: true);
            RunExports.Check(experiment);
        }
        State = new() { EndsWithResult = request.Ends, Pause = request.Ends ? MemberWords.Starting : null };
        if (!isPrepared && NodeCount.Of(experiment) is { } nodes)
            Others = new(request, PlanOf(nodes), request.Given is { } given ? () => given(nodes) : null, Decided, Ask)
            {
                IsMasked = experiment.Exchange.Secure == true,
                // Even a single replica sets up as a member, or no further one could join it. Results of earlier releases have no set-up.
                IsReplica = request.IsReplica && (Decided(Decision.Result) is null || HasToldRows),
            };
    }

    public Experiment Experiment { get; }

    public MemberRequest Request { get; }

    /// <summary>The digest by which members know each other before they have hosts for their nodes.</summary>
    public byte[] Digest { get; private set; }

    /// <summary>What marks the files of this run.</summary>
    public string Id { get; }

    /// <summary>The earlier starts in its folder of checkpoints; null without one, as in a pool.</summary>
    public MemberHistory? History { get; }

    /// <summary>What it knows of the run so far; null for nothing.</summary>
    public IMemberHistory? Past => Request.History ?? History;

    /// <summary>What the process's hosts know of the run.</summary>
    public MemberState State { get; }

    /// <summary>The other processes, for the builder; null where only the data tell how many nodes there are.</summary>
    public SetupExchange? Others { get; }

    /// <inheritdoc cref="IMemberContext.Folder"/>
    public RunFolder? Folder { get; }

    /// <inheritdoc cref="IMemberContext.Continues"/>
    public bool Continues { get; }

    /// <summary>Whether an earlier start of the same command has finished the run.</summary>
    public bool WasOver => _earlier is { IsOver: true };

    /// <summary>A hash of the stored result, and of the stop that this start asks for.</summary>
    public string HashOfResult =>
        MemberDigest.OfEnd(
            Experiment,
            [Convert.ToHexString(System.Security.Cryptography.SHA256.HashData(Decided(Decision.Result)!.Value))]
        );

    /// <summary>Whether an earlier start has told the other sites of the rows.</summary>
    public bool HasToldRows => Decided(SiteRows.Topic) is not null;

    /// <summary>Done when the run is over for this member; faulted where it cannot go on.</summary>
    public Task Ended => field ??= _running.Task.Unwrap();

    /// <summary>The verdict on the builder's last question. One that starts again cancels the builder, which gets no answer.</summary>
    public Verdict VerdictOnSetup { get; private set; } = Verdict.Keep;

    /// <summary>The training and its result; null until the nodes are ready.</summary>
    public MemberWork? Work => _work;

    /// <inheritdoc cref="IMemberContext.Lane"/>
    public SumLane Lane => _attendee!.Lane;

    public double Now => Request.Wall.GetElapsedTime(_began).TotalSeconds;

    public AbsenceRegister Register => State.Register!;

    public string? SettingsHash => _work?.SettingsHash;

    public bool HasRunClocks => _work?.Run.HasRunClocks == true;

    public double Progress => Request.Ownership.Progress;

    public bool HasPartialResult => _work?.Lack is not null;

    private DecisionLog Log => (_attendee?.Agreement.AgreementState ?? _earlier ?? AgreementState.Blank).Log;

    /// <summary>Compares the built nodes with those of the stored run. Then it joins, if a stored set-up has spared it that.</summary>
    public Verdict CompareNodes(NodeSetup setup)
    {
        Verdict verdict = Past?.CompareNodes(SetupOf(setup), setup.Model?.Problem ?? setup.InLobby?.Data, setup.OwnNodes) ?? Verdict.Keep;
        if (!verdict.StartsAgain && History is not null && PartialResultOf(SetupOf(setup)) is not null)
            verdict = VerdictOnPartialResult(SetupOf(setup));
        if (!verdict.StartsAgain)
            verdict = CompareConstants(setup.Model?.Problem);
        if (verdict.StartsAgain || WasOver || Request.OnlyLoads)
            return verdict;
        MakeRoom();
        if (_isSetUpTogether)
            Join();
        return verdict;
    }

    /// <summary>The agreed result if it is partial; else null. A parent judges for its processes, and a pool gives no node up.</summary>
    public PartialResult? PartialResultOf(Setup setup) =>
        Decided(Decision.Result) is { } result && Request is { WithParent: false, Ownership.NodesMove: false }
            ? PartialResult.Of(setup, result.Value, Log, Request.Absence)
            : null;

    /// <summary>The line with which the member ends after such a result.</summary>
    public string LineOn(PartialResult partial, Setup setup)
    {
        string wayOn =
            VerdictOnPartialResult(setup).StartsAgain ? $"start all {Request.Noun}s again with the same command"
            : Request.Invitation is not null ? "start a new study with a new invitation"
            : "start a new run with new folders at all members";
        string cost = Experiment.Privacy is null ? "" : ", whose epsilon adds to the spent one";
        return partial.Line(wayOn + cost, $"start the other {Request.Noun}s again", Request.Absence);
    }

    /// <summary>Tells the others why this member cannot take part; done when one of them has heard it.</summary>
    public Task Withdraw(string trouble)
    {
        _isLeaving = true;
        Request.Notice($"{Request.Name}: {trouble}; telling the other sites");
        Attendee attendee = Join();
        return attendee.Lane.Run(() => attendee.Agreement.Withdraw(trouble));
    }

    /// <summary>
    /// Takes nodes that need no host: those of a fit, of peers, or of a finished run. The process joins the others, unless it has finished
    /// and all members had the result at once.
    /// </summary>
    public void Begin(NodeSetup setup)
    {
        MemberWork work = _work = new(this, SetupOf(setup), host: null);
        if (Request.OnlyLoads)
            return;
        if (!WasOver)
        {
            Join();
            return;
        }
        // Nobody waits for excluded nodes to fetch the result.
        if (work.Setup.LackingIn(Decided(Decision.Result)!.Value).Count > 0 && PartialResultOf(work.Setup) is null)
            return;
        IReadOnlyList<string> late = _earlier!.Latecomers;
        bool mustCompare = _earlier.HasGivenUpMember && History is { MayTrainAnew: true, Reopens: false };
        if (Others is null || Request.WithParent || (late.Count == 0 && !mustCompare))
            return;
        if (late.Count > 0)
        {
            string wait = MemberWords.Duration(PlanOf(work.Setup.Nodes).Absence.WaitForReturn);
            Request.Notice($"the result has not reached {WordList.Of(late, 8)}; this {Request.Noun} offers it for {wait}, or until Ctrl-C");
        }
        // Without a common set-up, a latecomer knows only the digest of the built nodes.
        if (!_isSetUpTogether && (setup.Live?.Digest ?? setup.Federated?.Digest) is { } ofNodes)
            Digest = ofNodes.ToArray();
        Join();
    }

    /// <summary>Takes nodes that have their host, and can train.</summary>
    public void Begin(NodeSetup setup, ProcessHost host)
    {
        MemberWork work = _work = new(this, SetupOf(setup), host);
        if (_attendee is null)
            Attend(host, work.Setup.Nodes, keepsState: Folder is not null || Request.History is not null);
    }

    /// <summary>Writes the result of a run that <see cref="WasOver"/> again.</summary>
    public Task WriteAgain() => Write(Decided(Decision.Result)!.Value);

    public Task Write(byte[] result) => _work!.Write(result);

    public void Abandon(string reason) => new Verdict(reason).CarryOut(Request.Checkpoints!, Request.Notice);

    /// <summary>A service that has its node keeps the roll call going only for latecomers, and so takes its time.</summary>
    public Task Delay(double seconds, CancellationToken stop) =>
        Task.Delay(TimeSpan.FromSeconds(Experiment.Serves && State.Roster is not null ? 2 : seconds), Request.Wall, stop);

    public void Store(AgreementState state)
    {
        lock (_storing)
            if (_attendee is { KeepsState: true })
                Past?.Store(state, Digest);
    }

    public void Stand(Quorum quorum, double patience, bool ends, bool trainsOn)
    {
        Request.Members(quorum.Present);
        if (_isLeaving)
            return;
        bool areGivenUp =
            quorum is { IsMajority: true, MissingNodes: [_, ..] missing } && missing.All(node => Register[node] == Presence.GivenUp);
        string standing = State.Standing = MemberWords.Waiting(quorum, Absent(quorum), areGivenUp);
        if (_work is { IsHosted: true } hosted)
        {
            if (trainsOn)
                hosted.Run.Resume();
            else if (ends)
                hosted.Run.Pause(quorum.IsComplete ? MemberWords.Starting : $"paused: {standing}");
            if (!ends)
                return;
        }
        if (_standing.Length == 0 && quorum is { IsAlone: true, IsComplete: false } && Now < Timeouts.FirstContact.TotalSeconds)
        {
            Request.Progress($"looking for the other {Request.Noun}s");
            return;
        }
        string line = standing + MemberWords.Patience(quorum, patience);
        Request.Progress(line);
        if (standing != _standing && Request is { Ownership.TellsOfMembers: false, WithParent: false })
            Request.Notice(line);
        _standing = standing;
    }

    public string Absent(Quorum quorum) => MemberWords.Absent(quorum, Request.Name, Request.Layout);

    public void Tell(string line)
    {
        // A parent knows better who is missing. Only a common set-up has other news.
        if (_said.Add(line) && !(Request.WithParent && Others is null))
            Request.Notice(line);
    }

    public Task<byte[]> Train(SumRound round, Quorum quorum, bool ends)
    {
        // What was said of an absence is news again at the next one.
        if (quorum.IsComplete)
            _said.Clear();
        else if (ends && quorum.Lacking is [_, ..] lacking)
            Tell($"going on without {string.Join(", ", lacking)}");
        Request.Gate?.LogTraining(quorum);
        return _work!.Run.Train(round, quorum, ends);
    }

    public void Dispose()
    {
        if (_attendee is { } attendee)
        {
            // No write may outlast the run, whose folder the next one may take at once.
            lock (_storing)
                _attendee = attendee with { KeepsState = false };
            attendee.Lane.Dispose();
        }
        _work?.Run.Dispose();
    }

    private Setup SetupOf(NodeSetup setup) =>
        setup.InLobby
        ?? new MemberSetup(setup.Model!, setup.Warnings, Request.Ledger)
        {
            IsInvited = Request.Invitation is not null,
            AllRows = Request.ReadsAllRows ? new(Experiment) : null,
        };

    private Decision? Decided(string topic) => Log.On(topic);

    /// <summary>
    /// What the next start does with a partial result. It goes on from the state with all rows, or trains anew where the set-up lacks a
    /// node. A run that can do neither keeps the result, and fails again.
    /// </summary>
    private Verdict VerdictOnPartialResult(Setup setup)
    {
        if (History is null)
            return new(WhyAnew: "it keeps no state");
        if (Log.IsSetUpWithoutSome(setup.Nodes))
            return History.MayTrainAnew ? new(WhyAnew: "it was set up without some nodes") : Verdict.Keep;
        bool hasWholeState = Experiment.Profile.EndsByItself || File.Exists(Request.Checkpoints!.OwnFile(NodeCheckpoints.Restart));
        return new(Reopens: hasWholeState);
    }

    /// <summary>Blocks the builder until the members have decided on its question.</summary>
    private Decision Ask(Question question)
    {
        _isSetUpTogether = true;
        if (Decided(question.Topic) is { } stored)
            return stored;
        VerdictOnSetup = Past?.CompareTopic(question.Topic) ?? Verdict.Keep;
        if (VerdictOnSetup.StartsAgain)
            throw new OperationCanceledException();
        Attendee attendee = Join();
        Task<Decision> asked = attendee.Lane.Run(() => attendee.Agreement.Ask(question with { Sending = Sending }));
        Request.Loading?.Pause();
        Decision decision = Request.Platform.Wait(asked.WaitAsync(Request.Stop));
        Request.Loading?.Resume();
        return decision;

        void Sending(SumRound round, Quorum quorum)
        {
            if (question.Total is not null)
                MaskCover.Require(Experiment, round, quorum);
            Request.Gate?.LogAnswer(question, quorum);
        }
    }

    /// <summary>Makes the process a member without a host for its nodes, unless it is one.</summary>
    private Attendee Join()
    {
        if (_attendee is { } attendee)
            return attendee;
        Request.Stop.ThrowIfCancellationRequested();
        // What a site has told under an invitation must outlast a crash. Other members set up again, so their folder can wait.
        if (Request.Invitation is not null)
            MakeRoom();
        int nodes = NodeCount.Of(Experiment)!.Value;
        State.Pause = MemberWords.Starting;
        return Attend(Request.Enter(this, Request.Given?.Invoke(nodes) ?? [], nodes), nodes, keepsState: true);
    }

    private Attendee Attend(ClusterHost host, int nodes, bool keepsState)
    {
        AgreementState state = _earlier ?? AgreementState.Blank;
        Attendee attendee = _attendee = new(new(host, state.Attempt), new(PlanOf(nodes), state, this), keepsState);
        _running.SetResult(attendee.Lane.Run(() => attendee.Agreement.Run(attendee.Lane.Sums)));
        return attendee;
    }

    private AgreementPlan PlanOf(int nodes)
    {
        AbsencePolicy policy = Request.Absence;
        if (WasOver)
            policy = policy with { WaitForReturn = Math.Max(Timeouts.ShortWait.TotalSeconds, policy.WaitForReturn) };
        return new(nodes, NodeCount.GraphOf(Experiment), policy)
        {
            IsOfSites = Request.Invitation is not null,
            WantsResult = Request.Ends,
            // A replica that came after the set-up could never take part in a run without an end.
            SetUpNeedsAll = Request is { Layout: not null, Ends: false },
            MayTrainAnew = History?.MayTrainAnew == true,
            PartsGoOn = Request.Ownership.PartsGoOn,
        };
    }

    /// <summary>Moves the checkpoints and the result of another run aside. A run that goes on to a later stop keeps its measurements.</summary>
    private void MakeRoom()
    {
        Past?.TakeOver();
        // A member keeps its result until the next run trains, and so does a run that starts from that result.
        bool mayWait = Request.Invitation is not null || Folder?.Replaces(Experiment.Locate(Experiment.Start.From)) == true;
        if (Continues ? Decided(Decision.Result) is not null : mayWait)
            return;
        if (Folder is null || Request.WithParent || !RunFiles.HasStudy(Folder) || !Folder.Files().Contains(RunFolder.Summary))
            return;
        RunOptions options = new() { Folder = Request.Out!, Notice = note => Request.Notice($"note: {note}") };
        RunOutput.MakeRoom(
            Folder,
            options,
            keepsResult: true,
            keepsNodes: true,
            staying: Continues ? [RunFolder.Experiment, RunFolder.Metrics] : []
        );
    }

    /// <summary>A member with a new folder takes μ and L from the set-up of the others, which may have been for other code.</summary>
    private Verdict CompareConstants(Objectives.Problem? problem)
    {
        foreach (Objectives.Contracts.IUserObjective f in problem?.Objectives.OfType<Objectives.Contracts.IUserObjective>() ?? [])
        {
            bool fits = (Experiment.Problem.Mu ?? f.Mu) * 1.01 >= problem!.Mu && (Experiment.Problem.L ?? f.L) * 0.99 <= problem.L;
            if (fits || Decided("L") is null)
                continue;
            if (WasOver)
                return Past!.Abandon("mu or L has changed");
            throw InputException.At(
                f.Place,
                $"mu {f.Mu} and L {f.L}",
                $"at least {problem.Mu} and at most {problem.L}, as when this run began; or new folders at all members"
            );
        }
        return Verdict.Keep;
    }

    /// <summary>Whether the files in the output folder are this run's. Earlier releases did not stamp them.</summary>
    private bool HasOwnFiles(RunFolder folder)
    {
        if (_earlier is null || !Directory.Exists(folder.Path))
            return false;
        if (RunFiles.StudyOf(folder) is { } study)
            return study == Id || History?.HasUnmarkedFiles == true;
        bool hasResult = _earlier.Log.On(Decision.Result) is not null;
        return RunFiles.IsOwn(folder, RunFolder.Metrics) && (hasResult || !File.Exists(folder[RunFolder.Experiment]));
    }

    /// <summary>The process's place among the members, and whether their decisions are stored.</summary>
    private sealed record Attendee(SumLane Lane, Agreement Agreement, bool KeepsState);
}
