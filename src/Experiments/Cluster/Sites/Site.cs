using System.Diagnostics;
using Gossip.Core;
using Gossip.Experiments.Cluster.Node;
using Gossip.Experiments.Exports;
using Gossip.Experiments.Families.Fits;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Results;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Cluster.Studies;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Nodes.Live;
using Gossip.Objectives.Shares;

namespace Gossip.Experiments.Cluster.Sites;

/// <summary>A real process as a member of a <see cref="Study"/>: its clock, its disk, its nodes and the person who watches it.</summary>
internal sealed class Site : ISite, ISiteContext, IDisposable
{
    /// <summary>Seconds that processes on one machine wait for each other, and the least that a finished site waits for a latecomer.</summary>
    private const double ShortWait = 60;

    /// <summary>Seconds for which a site that is alone looks for the others, before it says that they are missing.</summary>
    private const double FirstContact = 4;

    private readonly Experiment _experiment;
    private readonly SiteRequest _request;
    private readonly RunFolder? _folder;
    private readonly StudyStateFile? _file;
    private readonly StudyState? _earlier;
    private readonly SiteLog? _log;
    private readonly string _id;
    private readonly long _began = Stopwatch.GetTimestamp();
    private readonly TaskCompletionSource<Task> _running = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly HashSet<string> _said = [];
    private SetupExchange? _exchange;
    private SumLane? _lane;
    private Study? _study;
    private ProcessHost? _host;
    private Setup? _setup;
    private ISiteRun? _run;
    private bool _hasBegun;
    private bool _isLeaving;
    private volatile string? _settingsHash;
    private string _standing = "";

    /// <exception cref="InputException">The checkpoints belong to other data or keys, or the results would replace a file of the user.</exception>
    public Site(Experiment experiment, SiteRequest request)
    {
        (_experiment, _request, Digest) = (experiment, request, StudyDigest.Of(experiment));
        _folder = request.Out is null ? null : new(request.Out);
        string digest = StoredDigest() ?? Convert.ToHexStringLower(Digest);
        string id = $"{digest} {request.Invitation} {(request.Out is null ? "" : StudyDigest.OfEnd(experiment))}";
        _file = request.Checkpoints is null ? null : new(request.Checkpoints.Folder, request.Name, id);
        _earlier = _file?.Read();
        _id = StudyDigest.OfEnd(experiment, request.Invitation ?? digest);
        _log = request is { Invitation: not null, Out: not null } ? new(experiment, request) : null;
        Continues = _folder is not null && HasOwnFiles(_folder);
        if (_folder is not null && !request.WithParent)
        {
            RunOutput.Check(experiment, _folder, isNew: !Continues, atSite: true);
            RunExports.Check(experiment);
        }
        request.Checkpoints?.RequireSameData();
        State = new() { EndsWithResult = request.Out is not null, Pause = request.Out is null ? null : SiteWords.Starting };
    }

    /// <summary>The digest by which members know each other before they have built their nodes.</summary>
    public byte[] Digest { get; }

    /// <summary>What the process's hosts know of the study.</summary>
    public SiteState State { get; }

    /// <summary>Whether an earlier start of the same command has finished the run.</summary>
    public bool WasOver => _earlier is { IsOver: true };

    /// <summary>Whether an earlier start has told the other sites of the rows.</summary>
    public bool HasToldRows => Decided(SiteRows.Topic) is not null;

    /// <summary>Done when the study is over for this site; faulted where it cannot go on.</summary>
    public Task Ended => field ??= _running.Task.Unwrap();

    /// <summary>The summary that was written; null before the end, and where the site has no folder.</summary>
    public Summary? Summary { get; private set; }

    public bool Continues { get; }

    public RunFolder? Folder => _folder;

    public SumLane Lane => _lane!;

    public ProcessHost Host => _host!;

    public double Now => Stopwatch.GetElapsedTime(_began).TotalSeconds;

    public string? SettingsHash => _settingsHash;

    /// <summary>The other processes, for the builder; null where only the data tell how many nodes there are.</summary>
    /// <param name="given">The nodes that the process was given, out of so many; null for a site that the roster seats.</param>
    /// <param name="enter">Makes the process a member with these of so many nodes. It is called when the builder first needs the others.</param>
    /// <param name="stop">Ends the waiting for the others.</param>
    public SetupExchange? Others(
        Func<int, IReadOnlyList<int>>? given,
        Func<IReadOnlyList<int>, int, ClusterHost> enter,
        CancellationToken stop
    )
    {
        if (SiteCount.Of(_experiment) is not { } nodes)
            return null;
        Enter = () =>
        {
            State.Pause = SiteWords.Starting;
            Attend(enter(given?.Invoke(nodes) ?? [], nodes), nodes, keepsState: true);
        };
        return _exchange = new(_request, PlanOf(nodes), given is null ? null : () => given(nodes), Decided, Ask)
        {
            IsMasked = _experiment.Exchange.Secure == true,
        };

        Decision Ask(Question question)
        {
            if (WasOver)
                return Decided(question.Topic)
                    ?? throw InputException.At(_request.Checkpoints!.Folder, "a finished run on other data", "another --out");
            if (_study is null)
                Enter();
            return _lane!.Run(() => _study!.Ask(question with { Sending = Sending })).WaitAsync(stop).GetAwaiter().GetResult();

            void Sending(SumRound round, Quorum quorum)
            {
                if (question.Total is not null)
                    SiteFit.RequireCover(_experiment, round, quorum);
                _log?.SetUp(question, quorum);
            }
        }
    }

    /// <summary>Tells the others why this site cannot take part; done when one of them has heard it.</summary>
    public Task Withdraw(string trouble)
    {
        _isLeaving = true;
        Notice($"{_request.Name}: {trouble}; telling the other sites");
        Join();
        return _lane!.Run(() => _study!.Withdraw(trouble));
    }

    /// <summary>
    /// The process has built its nodes. It becomes a member now if it will need no host for them: for a fit, for peers, or to hand the
    /// result of a finished study to latecomers.
    /// </summary>
    public void Prepare(NodeSetup setup)
    {
        State.Roster = _exchange?.Seats;
        _setup = setup.InLobby ?? new SiteSetup(setup.Model!, setup.Warnings, _request.Ledger);
        (_setup.Study, _run) = (_id, _setup.AtSite(this));
        if (setup.InLobby is null && !WasOver)
            return;
        _settingsHash = StudyDigest.OfEnd(_experiment, _run.MustMatch);
        if (!WasOver)
        {
            Join();
        }
        else if (_earlier!.Latecomers is [_, ..] late && Enter is not null && !_request.WithParent)
        {
            string wait = SiteWords.Duration(PlanOf(_setup.Nodes).WaitForReturn);
            Notice($"the result has not reached {WordList.Of(late, 8)}; this site offers it for {wait}, or until Ctrl-C");
            Join();
        }
    }

    /// <summary>The nodes have their host, and can train.</summary>
    public void Begin(ProcessHost host)
    {
        _host = host;
        if (_study is null)
            Attend(host, _setup!.Nodes, keepsState: _folder is not null);
        _settingsHash = StudyDigest.OfEnd(_experiment, _run!.MustMatch);
    }

    /// <summary>Writes the result of a run that <see cref="WasOver"/> again.</summary>
    public Task WriteAgain() => Write(Decided(Decision.Result)!.Value);

    public void BeginOutput()
    {
        if (_hasBegun || _folder is null)
            return;
        _hasBegun = true;
        _request.Checkpoints?.BindToData();
        if (!_request.WithParent)
            RunOutput.Prepare(_setup!, _folder, Output(), isNew: !Continues, keepsNodes: true);
    }

    public void Notice(string line) => _request.Notice(line);

    public void Progress(string line) => _request.Progress(line);

    public Task Delay(double seconds, CancellationToken stop) => Task.Delay(TimeSpan.FromSeconds(seconds), stop);

    public void Store(StudyState state)
    {
        if (KeepsState)
            _file?.Write(state);
    }

    public void Stand(Quorum quorum, double patience, bool ends)
    {
        if (_isLeaving)
            return;
        string standing = State.Standing = SiteWords.Waiting(quorum);
        if (ends)
            (_host is null ? null : _run)?.Pause($"paused: {standing}");
        else if (_host is not null)
            return;
        if (_standing.Length == 0 && quorum is { IsAlone: true, IsComplete: false } && Now < FirstContact)
        {
            _request.Progress("looking for the other sites");
            return;
        }
        _request.Progress(standing + SiteWords.Patience(quorum, patience));
        if (standing != _standing)
            _request.Notice(standing + SiteWords.Patience(quorum, patience));
        _standing = standing;
    }

    public void Tell(string line)
    {
        if (_said.Add(line))
            _request.Notice(line);
    }

    public Task<byte[]> Train(SumRound round, Quorum quorum, bool ends)
    {
        // What was said of an absence is news again at the next one.
        if (quorum.IsComplete)
            _said.Clear();
        else if (ends)
            Tell($"going on without {string.Join(", ", quorum.Missing)}");
        _log?.Training(quorum);
        return _run!.Train(round, quorum, ends);
    }

    public async Task Write(byte[] result)
    {
        _request.Progress("writing the results");
        BeginOutput();
        if (_request.WithParent)
            AtomicFile.WriteBytes(_folder![SiteRequest.ResultFile], to => to.Write(result));
        else if (_folder is not null)
            Summary = await Task.Run(() => _setup!.Conclude(result, _folder, Output()));
        _request.Progress("waiting until the other sites have their results");
    }

    public void Dispose()
    {
        KeepsState = false;
        _lane?.Dispose();
        _run?.Dispose();
    }

    private Action? Enter { get; set; }

    private bool KeepsState { get; set; }

    private Decision? Decided(string topic) => (_study?.StudyState ?? _earlier)?.Log.On(topic);

    private StudyPlan PlanOf(int nodes)
    {
        StudyPlan usual = new(nodes, SiteCount.GraphOf(_experiment))
        {
            WantsResult = _folder is not null,
            TrainsWithoutAbsent = _experiment is { Profile.HasAsynchronousRounds: true, Graph.Specs.Count: 0, Cluster.WaitForReturn: null },
        };
        if (_request.WithParent)
            usual = usual with { WaitToStart = ShortWait, WaitForReturn = ShortWait };
        double waitForReturn = _experiment.Cluster.WaitForReturn ?? usual.WaitForReturn;
        return usual with
        {
            WaitToStart = _experiment.Cluster.WaitToStart ?? usual.WaitToStart,
            WaitForReturn = WasOver ? Math.Max(ShortWait, waitForReturn) : waitForReturn,
        };
    }

    /// <summary>The digest by which an earlier release named this study in the checkpoints; null where none did.</summary>
    private string? StoredDigest() =>
        _request.Checkpoints is { } checkpoints && StudyStateFile.HashesIn(checkpoints.Folder, _request.Name) is { } stored
            ? StudyDigest.Earlier(_experiment).Select(digest => Convert.ToHexStringLower(digest)).FirstOrDefault(stored.Contains)
            : null;

    /// <summary>Whether the files in the output folder are this study's. Earlier releases did not stamp them.</summary>
    private bool HasOwnFiles(RunFolder folder)
    {
        if (_earlier is null || !Directory.Exists(folder.Path))
            return false;
        if (RunFiles.StudyOf(folder) is { } study)
            return study == _id;
        bool hasResult = _earlier.Log.On(Decision.Result) is not null;
        return RunFiles.IsOwn(folder, RunFolder.Metrics) && (hasResult || !File.Exists(folder[RunFolder.Experiment]));
    }

    private RunOptions Output() => new() { Folder = _request.Out!, Notice = note => Notice($"note: {note}") };

    /// <summary>Makes the process a member, unless a question has done so.</summary>
    private void Join()
    {
        if (_study is null)
            Enter!();
    }

    private void Attend(ClusterHost host, int nodes, bool keepsState)
    {
        KeepsState = keepsState;
        StudyState state = _earlier ?? StudyState.Blank;
        (_lane, _study) = (new(host, state.Attempt), new(PlanOf(nodes), state, this));
        _running.SetResult(_lane.Run(() => _study.Run(_lane.Sums)));
    }
}
