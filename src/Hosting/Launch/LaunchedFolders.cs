using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Hosting.Members;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Launch;

/// <summary>
/// The folders of <c>gossip cluster</c>. The checkpoints of the nodes outlast the command, with one identity for all of them. A member's
/// own folder lasts for one command, so the next may have other processes.
/// </summary>
internal sealed class LaunchedFolders
{
    private readonly Setup _setup;
    private readonly RunOptions _options;
    private readonly MemberCheckpoints _stored;
    private readonly RunFolder _results;

    public LaunchedFolders(Setup setup, RunOptions options)
    {
        _setup = setup;
        _options = options;
        _results = new(options.Folder);
        Experiment experiment = setup.Experiment;
        string? kept = options.Cluster!.Checkpoint ?? (experiment.Cluster.Checkpoint is { } path ? experiment.Locate(path) : null);
        AreKept = kept is not null;
        Checkpoints = Path.GetFullPath(kept ?? _results[RunFolder.Checkpoints]);
        Recordings = experiment.Record.Events && HasState ? _results[RunFolder.Recordings] : null;
        _stored = new(Checkpoints, NodeCheckpoints.Launcher);
    }

    public string Checkpoints { get; }

    /// <summary>Whether the user has named the folder of checkpoints, which then outlasts a finished run.</summary>
    public bool AreKept { get; }

    /// <summary>The folder in which the processes record their events; null for none.</summary>
    public string? Recordings { get; }

    /// <summary>The measurements that the run had when it gave a node up.</summary>
    public RestartPoint Restart => field ??= new(_stored.OwnFile(NodeCheckpoints.Restart), continues: _options.Resume);

    /// <summary>The result that a member has written; null until one has.</summary>
    public byte[]? Result =>
        OfMembers().Select(own => Path.Combine(own, MemberRequest.ResultFile)).FirstOrDefault(File.Exists) is { } file
            ? DiskFile.ReadBytes(file)
            : null;

    /// <summary>Fits and peers have no checkpoints, and begin anew.</summary>
    private bool HasState => !_setup.Experiment.Profile.EndsByItself;

    /// <summary>Keeps other commands out of a named folder of checkpoints; null for the locked folder of the results.</summary>
    public FolderLock? Lock()
    {
        if (File.Exists(Checkpoints))
            throw InputException.At(Checkpoints, "a file", "a folder for checkpoints");
        RunFiles.KeepPool(Checkpoints);
        return AreKept ? FolderLock.Take(Checkpoints, NodeCheckpoints.Launcher) : null;
    }

    /// <summary>Judges the stored run; null if it would have to be continued, but trains anew. No file changes.</summary>
    public Verdict? Judge(bool mustContinue)
    {
        const string Resumable = "the folder of an interrupted run; one with --checkpoint DIR continues when its command is repeated";
        if (_options.Resume && !NodeCheckpoints.AreIn(Checkpoints))
            throw InputException.At(_results.Path, "no checkpoints of nodes", Resumable);
        if (!_options.Resume && (!AreKept || new Ledger(Checkpoints).IsNew))
            PrivacyRules.RefuseNewRun(_setup.Experiment);
        if (!_options.Resume && !AreKept)
            return Verdict.Keep;
        Verdict verdict = new SecondStart(_stored) { Experiment = _setup.Experiment }.Decide(_setup.Identity, isBuilt: true);
        if (verdict.WhyAnew is null)
            return verdict;
        if (mustContinue)
            return null;
        PrivacyRules.RefuseNewRun(_setup.Experiment);
        return verdict;
    }

    /// <summary>Carries a verdict out, and returns an empty folder for each member.</summary>
    public string[] Prepare(Verdict verdict, int processes)
    {
        bool isNew = !_options.Resume || !HasState;
        RunOutput.Prepare(_setup, _results, _options, isNew, keepsNodes: AreKept && Checkpoints == _results[RunFolder.Checkpoints]);
        RemoveMembers();
        WholeState.Restore(Checkpoints);
        verdict.CarryOut(_stored, _options.Cluster!.Told);
        if (isNew && !AreKept)
            NodeCheckpoints.Remove(Checkpoints);
        Directory.CreateDirectory(Checkpoints);
        if (isNew)
            DiskFile.DeleteAll(FilesOfAbsences());
        Stored.LaunchedAbsences.MoveToMember(_stored, ProcessSupervisor.NameOf(0));
        if (isNew && NodeCheckpoints.AreIn(Checkpoints))
            _options.Notice?.Invoke(
                "the run starts from the models of its checkpoints; "
                    + "errors refer to the experiment's own start, which the row of time 0 shows"
            );
        if (!isNew && Recordings is not null)
            _options.Notice?.Invoke($"{RunFolder.Events} has only the events after the interruption");
        RemoveRecordings();
        if (Recordings is not null)
            Directory.CreateDirectory(Recordings);
        IEnumerable<string> names = Enumerable.Range(0, processes).Select(ProcessSupervisor.NameOf);
        return [.. names.Select(name => Directory.CreateDirectory(Path.Combine(Checkpoints, name + NodeCheckpoints.OfMember)).FullName)];
    }

    /// <summary>Removes what a new run has written whose processes never got ready.</summary>
    public void Undo()
    {
        RemoveMembers();
        RemoveRecordings();
        if (!AreKept)
            NodeCheckpoints.Remove(Checkpoints);
        _results.Clear();
    }

    public void Store(RunPhase phase)
    {
        if (HasState)
            _stored.Store(_setup.Identity, phase);
    }

    /// <summary>Copies the measurements of the member that has most to the results.</summary>
    public void CopyMetrics()
    {
        IEnumerable<FileInfo> files = OfMembers().Select(own => new FileInfo(Path.Combine(own, RunFolder.Metrics)));
        if (files.Where(file => file.Exists).MaxBy(file => file.Length) is { } longest)
            AtomicFile.Copy(longest.FullName, _results[RunFolder.Metrics]);
    }

    /// <summary>What the members have seen of absences, in this command and in those that it continues.</summary>
    public AbsenceFile[] Absences() => [.. FilesOfAbsences().Select(file => new AbsenceFile(file, _setup.Nodes, continues: true))];

    /// <summary>Writes the events that the processes have recorded, which have ended.</summary>
    public void MergeRecordings(ClusterMeter meter)
    {
        if (Recordings is not null)
            _results.Write(RunFolder.Events, text => meter.Merge(text, Recorded()));
        RemoveRecordings();
    }

    /// <summary>Removes the members' folders, and all checkpoints that no later command needs.</summary>
    public void Close(bool hasEnded)
    {
        RemoveMembers();
        if (!hasEnded)
            return;
        WholeState.Remove(Checkpoints);
        if (AreKept)
            return;
        _results.FlushToDisk();
        NodeCheckpoints.Remove(Checkpoints);
    }

    private string[] OfMembers() =>
        Directory.Exists(Checkpoints) ? Directory.GetDirectories(Checkpoints, $"*{NodeCheckpoints.OfMember}") : [];

    private string[] FilesOfAbsences() => Directory.GetFiles(Checkpoints, $"*{NodeCheckpoints.Absences}");

    private void RemoveMembers()
    {
        foreach (string own in OfMembers())
        {
            DiskFile.Delete(Path.ChangeExtension(own, NodeCheckpoints.Restart));
            Directory.Delete(own, recursive: true);
        }
    }

    /// <summary>Removes the processes' files, and the folder unless it has files of the user.</summary>
    private void RemoveRecordings()
    {
        if (!Directory.Exists(Recordings))
            return;
        // A process that was killed has left its lock.
        DiskFile.DeleteAll([.. Directory.GetFiles(Recordings, ".p*.csv.lock"), .. Recorded()]);
        if (!Directory.EnumerateFileSystemEntries(Recordings).Any())
            Directory.Delete(Recordings);
    }

    /// <summary>The files that processes record into, one for each life.</summary>
    private string[] Recorded() =>
        [
            .. Directory
                .GetFiles(Recordings!)
                .Where(file => Regex.IsMatch(Path.GetFileName(file), @"^p\d+-\d+\.csv$"))
                .Order(StringComparer.Ordinal),
        ];
}
