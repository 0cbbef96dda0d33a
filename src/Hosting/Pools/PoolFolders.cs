using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Hosting.Stored;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Running;
using Gossip.Wire;

namespace Gossip.Hosting.Pools;

/// <summary>
/// What a member of a pool does in its two folders. Every call may block, or fail with the fault of a folder, and can then be repeated.
/// A <see cref="FolderKeeper"/> makes these calls, one after another.
/// </summary>
internal sealed class PoolFolders
{
    private readonly string _writer = Guid.NewGuid().ToString()[..8];
    private readonly Action<string> _notice;
    private readonly int _nodes;
    private readonly FolderOwner? _owner;
    private readonly SnapshotFiles? _snapshots;
    private PoolAddresses? _addresses;
    private bool _hasJoined;

    /// <summary>The generation of the snapshots that it reads.</summary>
    private int _generation;

    /// <summary>Whether the folder of the results has been compared. Until then, nothing is written there.</summary>
    private bool _hasTakenUpResults;

    /// <summary>What the last snapshot had: the version of the state, and the built nodes.</summary>
    private (long, RunIdentity?) _saved;

    /// <param name="kept">The folder of checkpoints; null for none.</param>
    /// <param name="results">The folder of the results; null for none.</param>
    /// <param name="job">What tells the process's job from others; null for nothing.</param>
    /// <param name="nodes">The number of all nodes.</param>
    /// <param name="platform">The machine.</param>
    /// <param name="notice">Takes the notes and the warnings.</param>
    public PoolFolders(string? kept, string? results, string? job, int nodes, Platform platform, Action<string> notice)
    {
        (_nodes, _notice) = (nodes, notice);
        if (kept is not null)
        {
            Kept = platform.FolderAt(Path.GetFullPath(kept));
            (_owner, _snapshots) = (new(Kept, _writer, job, platform), new(Kept, _writer, platform, notice));
        }
        if (results is not null && platform.FolderAt(Path.GetFullPath(results)) is var folder)
            Output = new(folder, new(folder, _writer, job, platform), _writer, notice);
    }

    /// <summary>The folder of checkpoints; null for none.</summary>
    public SharedFolder? Kept { get; }

    /// <summary>The folder of the results; null for none.</summary>
    public PoolOutput? Output { get; }

    /// <summary>Whether the process's job is new to the folder of checkpoints, and so may replace a finished run on other inputs.</summary>
    public bool IsOfNewJob { get; private set; }

    /// <summary>Whether the folder of checkpoints has been compared. Until then, only an address is written there.</summary>
    public bool HasTakenUp { get; private set; }

    /// <summary>Whether the run has been taken up from a snapshot with the very same inputs.</summary>
    public bool HasTrained { get; private set; }

    /// <summary>The furthest snapshot of another process at the last look; null for none.</summary>
    public SnapshotFiles.Name? FurthestOfOthers { get; private set; }

    /// <summary>About the bytes of all snapshots that it has written.</summary>
    public long BytesSaved { get; private set; }

    /// <summary>The identity of the run that the folder of checkpoints belongs to; null for none.</summary>
    public RunIdentity? StoredIdentity() => StoredIn(List(Kept!, _owner!));

    /// <summary>The same for the folder of the results, unless the process's job may replace that run.</summary>
    public RunIdentity? IdentityOfResults()
    {
        List(Output!.Folder, Output.Owner);
        return Output.Owner is { IsOfNewJob: false, First: { } deed } ? deed.Identity : null;
    }

    /// <summary>
    /// Compares the stored run with the process's inputs. Returns why a new run is to take its place; null if it goes on.
    /// </summary>
    /// <exception cref="InputException">The folder belongs to other inputs.</exception>
    public string? Compare(PoolInputs inputs)
    {
        string[] files = List(Kept!, _owner!);
        IsOfNewJob = _owner!.IsOfNewJob;
        if (StoredIn(files) is not { } stored)
            return null;
        Snapshot? finished = null;
        ReadEach(
            files,
            snapshot => PoolRun.HasResult(snapshot) && inputs.AreSame(snapshot.Identity, stored) && (finished ??= snapshot) is not null,
            onlyResults: true
        );
        if ((inputs.Conflict(stored) ?? (finished is null ? null : inputs.ConflictWithResult(finished.Identity))) is not { } difference)
            return finished is { HasDiverged: true } ? "it has diverged" : null;
        return IsOfNewJob && finished is not null ? $"{difference.Part.Name} has changed" : throw inputs.Refusal(difference, Kept!.Path);
    }

    /// <summary>Goes on from the stored run, or begins the next generation <paramref name="anew"/>.</summary>
    /// <param name="run">The run, which takes the furthest parts of all whole snapshots.</param>
    /// <param name="anew">Whether a new run takes the place of the stored one.</param>
    /// <param name="ends">Whether the process wants a result. Else it goes on beyond a stored one.</param>
    public void TakeUp(PoolRun run, bool anew, bool ends)
    {
        // It is the generation that was compared, so that all who come to the same verdict begin the same generation.
        _owner!.Join(_generation + (anew ? 1 : 0));
        _generation = _owner.Generation;
        bool wasStopped = false;
        if (!anew)
            ReadEach(Kept!.List(), Take);
        if (wasStopped && run.Result is null)
        {
            // The stopped result stays behind in its generation. The next one has the state before any deed names it.
            BytesSaved += _snapshots!.Write(run, _generation + 1);
            _owner.Join(++_generation);
            _notice($"note: this run was stopped at time {NumberFormat.Number(run.Time)}, and goes on from there");
        }
        HasTakenUp = true;
        _saved = (run.State.Version, run.Built);

        bool Take(Snapshot snapshot)
        {
            if (run.Inputs.Conflict(snapshot.Identity) is not null)
                return false;
            bool hasSameEnd = run.Inputs.ConflictWithResult(snapshot.Identity) is null && !run.Inputs.GoesBeyond(snapshot.Identity);
            bool isStop = ends && PoolRun.WasStopped(snapshot);
            run.Merge(snapshot, takesResult: ends && hasSameEnd && !isStop);
            wasStopped |= isStop;
            HasTrained |= hasSameEnd && run.Time > 0;
            return true;
        }
    }

    /// <summary>Compares the folder of the results with the process's inputs, and takes part in its generation.</summary>
    /// <exception cref="InputException">The folder belongs to other inputs, or the result would replace a file of the user.</exception>
    public void TakeUpResults(PoolInputs inputs, bool anew)
    {
        (SharedFolder folder, FolderOwner owner) = (Output!.Folder, Output.Owner);
        List(folder, owner);
        int generation = owner.First?.Generation ?? 0;
        ResultMark? mark = ResultMark.In(folder) is { } found && found.Generation == generation ? found : null;
        Difference? difference = owner.First is { } deed ? inputs.Conflict(deed.Identity) : null;
        difference ??= mark?.Identity is { } finished ? inputs.ConflictWithResult(finished) : null;
        if (difference is not null && !owner.IsOfNewJob && !anew)
            throw inputs.Refusal(difference, folder.Path);
        // Once a pool uses the folder, half of a file may be its own.
        RunOutput.Check(inputs.Experiment, new(folder.Path), isNew: owner.First is null, atSite: true);
        bool replacesResult = mark is not null && (anew || Output.HoldsStoppedResult(mark));
        owner.Join(generation + (difference is not null || replacesResult ? 1 : 0));
        _hasTakenUpResults = true;
    }

    /// <summary>From now on, it leaves the address of a host in the folder of checkpoints.</summary>
    public void Announce(ClusterHost host) => (_addresses, _hasJoined) = (Kept is null ? null : new(Kept, _writer, host), true);

    /// <summary>
    /// The steps of one look at the folder of checkpoints. A folder that is full can still be read, so each may fail alone.
    /// </summary>
    /// <param name="run">The run, which takes any result of the folder.</param>
    /// <param name="ends">Whether the process wants a result.</param>
    /// <param name="saves">Whether a snapshot is due.</param>
    /// <param name="found">Takes the addresses of other members.</param>
    public IEnumerable<Action> StepsInCheckpoints(PoolRun run, bool ends, bool saves, Action<PeerAddress[]> found)
    {
        string[]? files = null;
        yield return () => _addresses?.Renew();
        yield return () =>
        {
            if (!HasTakenUp)
                TakeUp(run, anew: Compare(run.Inputs) is not null, ends);
            files = List(Kept!, _owner!);
            found(_addresses?.Read(files) ?? []);
            FurthestOfOthers = SnapshotFiles.Among(files, _owner!.Generation).FirstOrDefault(name => name.Writer != _writer);
            if (ends && run.Result is null)
                TakeResult(run, files);
        };
        yield return OnceListed(() => _owner!.Hold(run));
        yield return OnceListed(() => _snapshots!.DeleteOld(SnapshotFiles.Among(files!, _owner!.Generation)));
        yield return OnceListed(() => _addresses?.DeleteOld());
        if (saves)
            yield return OnceListed(() => Save(run));

        Action OnceListed(Action step) => () => (files is null ? null : step)?.Invoke();
    }

    /// <summary>Takes what other members have left, for nodes that cannot go on from the checkpoints of other nodes.</summary>
    public void Recall(PoolRun run) => ReadEach(Kept!.List(), snapshot =>
        {
            if (run.Inputs.Conflict(snapshot.Identity) is not null)
                return false;
            run.Merge(snapshot, takesResult: false);
            return true;
        });

    /// <summary>Looks at the folder of the results, and brings it up to date.</summary>
    /// <exception cref="InputException">The folder belongs to other inputs.</exception>
    public void FollowResults(PoolRun run, bool isLast, bool isPaused = false) => Output!.Follow(run, HoldResults(run), isLast, isPaused);

    /// <inheritdoc cref="PoolOutput.Publish"/>
    public Summary Publish(PoolRun run, Setup setup)
    {
        HoldResults(run);
        return Output!.Publish(run, setup, isFound: !_hasJoined);
    }

    /// <summary>Takes out of the folder of checkpoints what only a living member needs.</summary>
    public void Leave(PoolRun run)
    {
        _addresses?.Withdraw();
        if (!run.IsConfirmed)
            _owner!.Withdraw();
        else if (run.Result is not null && _saved == (run.State.Version, run.Built))
            _snapshots!.DeleteUnfinished(SnapshotFiles.Among(Kept!.List(), _owner!.Generation));
    }

    /// <summary>The same for the folder of the results.</summary>
    public void LeaveResults(PoolRun run)
    {
        Output!.Dispose();
        if (!run.IsConfirmed)
            Output.Owner.Withdraw();
    }

    private string[] HoldResults(PoolRun run)
    {
        if (!_hasTakenUpResults)
            TakeUpResults(run.Inputs, anew: false);
        string[] files = List(Output!.Folder, Output.Owner);
        Output.Owner.Hold(run);
        return files;
    }

    /// <summary>Members that this one is cut off from may have finished.</summary>
    private void TakeResult(PoolRun run, string[] files)
    {
        foreach (SnapshotFiles.Name name in SnapshotFiles.Among(files, _owner!.Generation))
        {
            if (run.Result is null && name.HasResult && name.Inputs == run.Inputs.Mark)
                _snapshots!.Read(name, Take);
        }

        bool Take(Snapshot snapshot)
        {
            if (run.Conflict(snapshot.Identity.BeforeResult()) is null)
                run.Merge(snapshot);
            return true;
        }
    }

    private void Save(PoolRun run)
    {
        (long, RunIdentity?) now = (run.State.Version, run.Built);
        if (now == _saved || !(run.State.HasModel || run.Result is not null))
            return;
        BytesSaved += _snapshots!.Write(run, _owner!.Generation);
        _saved = now;
    }

    private static string[] List(SharedFolder folder, FolderOwner owner)
    {
        string[] files = folder.List();
        owner.Read(files);
        return files;
    }

    /// <summary>Without a deed, the folder belongs to the inputs of its furthest snapshot.</summary>
    private RunIdentity? StoredIn(string[] files)
    {
        _generation = _owner!.First?.Generation ?? files.Max(file => SnapshotFiles.Name.Parse(file)?.Generation) ?? 0;
        RunIdentity? stored = _owner.First?.Identity;
        if (stored is null)
            ReadEach(files, snapshot => (stored ??= snapshot.Identity) is not null);
        return stored;
    }

    /// <summary>Gives the furthest snapshot of each writer to a function. Where that declines one, it gets the one before.</summary>
    private void ReadEach(string[] files, Func<Snapshot, bool> take, bool onlyResults = false)
    {
        SnapshotFiles.Name[] all = SnapshotFiles.Among(files, _generation);
        (bool hasTaken, Exception? fault) = (false, null);
        foreach (IEnumerable<SnapshotFiles.Name> own in all.Where(name => name.HasResult || !onlyResults).GroupBy(name => name.Writer))
            hasTaken |= own.Any(TryRead);
        // If no snapshot can be read, the folder itself may be at fault, and the run must not begin again.
        if (!hasTaken && !onlyResults && fault is not null)
            throw new IOException(fault.Message, fault);
        bool mayBeLoose = !hasTaken && _generation == 0 && !(onlyResults && all is [_, ..]);
        if (mayBeLoose && LooseCheckpoints.Read(Kept!.Path, files, _nodes) is { } loose)
            take(loose);

        bool TryRead(SnapshotFiles.Name name)
        {
            try
            {
                return _snapshots!.Read(name, take);
            }
            catch (Exception cause) when (SharedFolder.IsFault(cause))
            {
                fault = cause;
                return false;
            }
        }
    }
}
