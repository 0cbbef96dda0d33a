using System.Diagnostics;
using Gossip.Core;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Running;
using Gossip.Nodes.Live;
using Gossip.Nodes.Studies;
using Gossip.Nodes.Sums;

namespace Gossip.Experiments.Studies;

/// <summary>A real process as a member of a <see cref="Study"/>: its clock, its disk, its nodes and the person who watches it.</summary>
internal sealed class Site : ISite, IDisposable
{
    private readonly Experiment _experiment;
    private readonly SiteRequest _request;
    private readonly RunFolder? _folder;
    private readonly NotebookFile? _file;
    private readonly Notebook? _earlier;
    private readonly long _began = Stopwatch.GetTimestamp();
    private readonly TaskCompletionSource<Task> _running = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly HashSet<string> _told = [];
    private Gathering? _gathering;
    private SumLane? _lane;
    private Study? _study;
    private NodeSetup? _setup;
    private SiteRecord? _record;
    private SiteTraining? _training;
    private SiteFit? _fit;
    private SitePeers? _peers;
    private volatile string? _terms;
    private string _standing = "";

    /// <exception cref="InputException">The folder of checkpoints belongs to another run that has not finished.</exception>
    public Site(Experiment experiment, SiteRequest request)
    {
        (_experiment, _request, Digest) = (experiment, request, StudyDigest.Of(experiment));
        _folder = request.Out is null ? null : new(request.Out);
        string id = $"{Convert.ToHexStringLower(Digest)} {request.Invitation} {(request.Out is null ? "" : StudyDigest.OfEnd(experiment))}";
        _file = request.Checkpoints is null ? null : new(request.Checkpoints, request.Name, id);
        _earlier = _file?.Read();
        State = new() { EndsWithResult = request.Out is not null, Pause = request.Out is null ? null : SiteWords.Starting };
    }

    /// <summary>The digest by which members know each other before they have built their nodes.</summary>
    public byte[] Digest { get; }

    /// <summary>What the process's hosts know of the study.</summary>
    public SiteState State { get; }

    /// <summary>Whether an earlier start of the same command has finished the run.</summary>
    public bool WasOver => _earlier is { IsOver: true };

    /// <summary>Done when the study is over for this site; faulted where it cannot go on.</summary>
    public Task Ended => field ??= _running.Task.Unwrap();

    /// <summary>The summary that was written; null before the end, and where the site has no folder.</summary>
    public Summary? Summary { get; private set; }

    public double Now => Stopwatch.GetElapsedTime(_began).TotalSeconds;

    public string? Terms => _terms;

    /// <summary>The other processes, for the builder; null where only the data tell how many nodes there are.</summary>
    /// <param name="given">The nodes that the process was given, out of so many; null for a site that the roster seats.</param>
    /// <param name="enter">Makes the process a member with these of so many nodes. It is called when the builder first needs the others.</param>
    /// <param name="stop">Ends the waiting for the others.</param>
    public Gathering? Others(Func<int, IReadOnlyList<int>>? given, Func<IReadOnlyList<int>, int, ClusterHost> enter, CancellationToken stop)
    {
        if (SiteCount.Of(_experiment) is not { } nodes)
            return null;
        Enter = () =>
        {
            State.Pause = SiteWords.Starting;
            Attend(enter(given?.Invoke(nodes) ?? [], nodes), nodes, keepsNotes: true);
        };
        return _gathering = new(_request, PlanOf(nodes), given is null ? null : () => given(nodes), Decided, Ask);

        Decision Ask(Question question)
        {
            if (WasOver)
                return Decided(question.Topic)
                    ?? throw InputException.At(_request.Checkpoints!, "a finished run on other data", "another --out");
            if (_study is null)
                Enter();
            return _lane!.Run(() => _study!.Ask(question)).WaitAsync(stop).GetAwaiter().GetResult();
        }
    }

    /// <summary>Tells the others why this site cannot take part; done when one of them has heard it.</summary>
    public Task Withdraw(string trouble)
    {
        Join();
        return _lane!.Run(() => _study!.Withdraw(trouble));
    }

    /// <summary>Makes the process a member, unless a question has done so.</summary>
    public void Join()
    {
        if (_study is null)
            Enter!();
    }

    /// <summary>The process has built its nodes; their host is about to start.</summary>
    public void Prepare(NodeSetup setup)
    {
        (_setup, State.Roster) = (setup, _gathering?.Seats);
        if (setup.Peers is { } peers)
        {
            _peers = new(peers, State, _request.Progress, _request.Notice);
            _terms = StudyDigest.OfEnd(_experiment, _peers.Terms);
        }
        if (setup.Fit is not { } fit)
            return;
        _fit = new(fit, line => _request.Progress(State.Standing = line));
        _terms = StudyDigest.OfEnd(_experiment, _fit.Terms);
    }

    /// <summary>The nodes have their host, and can train.</summary>
    public void Begin(ProcessHost host)
    {
        SiteModel model = _setup!.Model!;
        if (_study is null)
            Attend(host, model.Nodes, keepsNotes: _folder is not null);
        SiteMeter meter = new(model);
        _record = new(model, meter.ProgramMeasures, _folder);
        _training = new(model, host, _lane!, meter, _record, Show);
        IEnumerable<string> features = model.Features?.Columns ?? [];
        _terms = StudyDigest.OfEnd(_experiment, [$"{model.Dimension}", .. features, .. meter.ProgramMeasures]);
    }

    /// <summary>Writes the result of a run that <see cref="WasOver"/> again.</summary>
    public Task WriteAgain()
    {
        if (_setup!.Model is { } model)
            _record = new(model, new SiteMeter(model).ProgramMeasures, _folder);
        return Write(Decided(Decision.Result)!.Value);
    }

    public Task Delay(double seconds, CancellationToken stop) => Task.Delay(TimeSpan.FromSeconds(seconds), stop);

    public void Store(Notebook notebook)
    {
        if (KeepsNotes)
            _file?.Write(notebook);
    }

    public void Stand(Presence presence, double patience, bool ends)
    {
        string standing = State.Standing = SiteWords.Waiting(presence);
        if (ends)
            _training?.Pause($"paused: {standing}");
        else if (_training is not null)
            return;
        _request.Progress(standing + SiteWords.Patience(presence, patience));
        if (standing != _standing)
            _request.Notice(standing + SiteWords.Patience(presence, patience));
        _standing = standing;
    }

    public void Tell(string line)
    {
        if (_told.Add(line))
            _request.Notice(line);
    }

    public async Task<byte[]> Train(SumRound round, Presence presence, bool ends)
    {
        if (ends && !presence.IsComplete)
            Tell($"going on without {string.Join(", ", presence.Missing)}");
        if (_peers is not null)
            return await _peers.Run(round, presence, _lane!);
        return _fit is null ? (await _training!.Run(round, presence, ends)).ToBytes() : await _fit.Run(round, presence);
    }

    public async Task Write(byte[] result)
    {
        _request.Progress("writing the results");
        if (_request.WithParent)
            AtomicFile.WriteBytes(_folder![SiteRequest.ResultFile], to => to.Write(result));
        else if (_fit is not null)
            Summary = await Task.Run(() => _fit.Write(_folder!, result));
        else if (_peers is not null)
            Summary = await Task.Run(() => _peers.Write(_folder!, result));
        else if (_folder is not null)
            Summary = await Task.Run(() => SiteOutput.Write(_folder, _setup!.Model!, SiteResult.Parse(result), _record!, _setup.Warnings));
        _request.Progress("waiting until the other sites have their results");
    }

    public void Dispose()
    {
        _lane?.Dispose();
        _peers?.Dispose();
        _training?.Dispose();
        _record?.Dispose();
    }

    private Action? Enter { get; set; }

    private bool KeepsNotes { get; set; }

    private Decision? Decided(string topic) => (_study?.Notebook ?? _earlier)?.Minutes.On(topic);

    private StudyPlan PlanOf(int nodes)
    {
        StudyPlan usual = new(nodes, SiteCount.GraphOf(_experiment)) { WantsResult = _folder is not null };
        return usual with
        {
            WaitToStart = _experiment.Cluster.WaitToStart ?? (_request.WithParent ? usual.WaitForReturn : usual.WaitToStart),
            WaitForReturn = _experiment.Cluster.WaitForReturn ?? usual.WaitForReturn,
        };
    }

    private void Attend(ClusterHost host, int nodes, bool keepsNotes)
    {
        KeepsNotes = keepsNotes;
        if (_earlier is null && _folder is not null)
        {
            Directory.CreateDirectory(_folder.Path);
            _folder.Clear();
        }
        Notebook notebook = _earlier ?? Notebook.Blank;
        (_lane, _study) = (new(host, notebook.Attempt), new(PlanOf(nodes), notebook, this));
        _running.SetResult(_lane.Run(() => _study.Run(_lane.Sums)));
    }

    private void Show(Row now, Row? measured) => _request.Progress(SiteWords.Progress(now, measured, _experiment.Stop.Time));
}
