using System.Text;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Pools;

/// <summary>
/// The folder of a pool's results. While the pool trains, it has the experiment and the measurements. The files of the result are made
/// on the member's own disk, and copied whole. Of the members that share the folder the first does so, and the others find it there.
/// </summary>
/// <param name="folder">The folder.</param>
/// <param name="owner">Its owner.</param>
/// <param name="writer">The process, as its files name it.</param>
/// <param name="notice">Takes the notes.</param>
internal sealed class PoolOutput(SharedFolder folder, FolderOwner owner, string writer, Action<string> notice) : ISharedOutput, IDisposable
{
    private readonly RunFolder _run = new(folder.Path);
    private readonly TaskCompletionSource<string> _experiment = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile Table? _measured;
    private bool _hasBegun;

    /// <summary>The furthest file of measurements at the last look.</summary>
    private string? _seen;

    /// <summary>The number of its own last table, which a mount may list late.</summary>
    private long _number;

    /// <summary>The files of the result on the own disk; null before they are made.</summary>
    private (SharedFolder Folder, Summary Summary)? _made;

    public SharedFolder Folder => folder;

    public FolderOwner Owner => owner;

    /// <summary>Done when the member has begun to train.</summary>
    public Task Begun => _experiment.Task;

    private RunOptions Options => new() { Folder = folder.Path, Notice = note => notice($"note: {note}") };

    public void Begin(Setup setup) => _experiment.TrySetResult(RunOutput.Resolved(setup, _run));

    public void Show(double time, Func<IEnumerable<string>> lines) => _measured = new(time, lines);

    /// <summary>Brings the folder of an unfinished run up to date.</summary>
    /// <param name="run">The run.</param>
    /// <param name="files">The names of the folder's files.</param>
    /// <param name="isLast">Whether the member is leaving.</param>
    /// <param name="isPaused">Whether somebody has paused the run.</param>
    public void Follow(PoolRun run, string[] files, bool isLast, bool isPaused)
    {
        if (!Begun.IsCompleted || run.Result is not null)
            return;
        if (!_hasBegun || !files.Contains(RunFolder.Experiment))
        {
            MakeRoom(run, isEdited: false);
            if (RunFiles.StudyOf(_run) != StudyOf(run))
                Put(RunFolder.Experiment, new MemoryStream(Encoding.UTF8.GetBytes(RunFiles.Stamp(StudyOf(run)) + _experiment.Task.Result)));
            _hasBegun = true;
        }
        PoolMetrics[] tables = PoolMetrics.Among(files);
        PoolMetrics? furthest = tables.FirstOrDefault();
        // One member that writes them is enough.
        bool isKeptUp = furthest?.Name != _seen && furthest?.Name.Contains(writer, StringComparison.Ordinal) == false && !isLast;
        _seen = furthest?.Name;
        if (_measured is not { } table || isKeptUp || files.Contains(ResultMark.Name) || furthest?.Time > Math.Round(table.Time, 3))
            return;
        // A table without a new row shows that the pool is still there.
        byte[] text = Encoding.UTF8.GetBytes(string.Concat(table.Lines().Select(line => $"{line}\n")));
        _number = Math.Max(_number, furthest?.Number ?? 0) + 1;
        folder.Create(PoolMetrics.NameOf(table.Time, writer, _number, isPaused), to => to.Write(text));
        foreach (PoolMetrics old in tables.Skip(2))
            folder.Delete(old.Name);
    }

    /// <summary>Whether the result of a mark is that of a run which somebody has stopped.</summary>
    public bool HoldsStoppedResult(ResultMark mark) => mark.IsWholeIn(folder) && ReadSummary().StopReason == StopReason.StoppedByOperator;

    /// <summary>Stores the result, unless the folder has it, and returns the summary that counts.</summary>
    /// <param name="run">The run.</param>
    /// <param name="setup">Some of its nodes.</param>
    /// <param name="isFound">Whether the process has come after the end. Files that differ from their mark are then the user's.</param>
    /// <exception cref="InputException">The folder has the result of other inputs.</exception>
    public Summary Publish(PoolRun run, Setup setup, bool isFound)
    {
        if (Stored(run) is { } found)
            return found;
        (SharedFolder made, Summary summary) = _made ??= Make(run, setup);
        string[] files =
        [
            .. Directory.GetFiles(made.Path, "*", SearchOption.AllDirectories).Select(file => Path.GetRelativePath(made.Path, file)),
        ];
        MakeRoom(run, isEdited: isFound && ResultMark.In(folder)?.IsEditedIn(folder) == true);
        MoveUsersFiles(files);
        // The list comes before the files that it names, and a summary shows that the others are there.
        foreach (string file in files.OrderBy(PlaceInOrder).ThenBy(file => file, StringComparer.Ordinal))
        {
            using Stream from = made.Open(file)!;
            if (ResultMark.HashOf(folder, file) != ResultMark.HashOf(made, file))
                Put(file, from);
        }
        DeleteMetrics();
        return Stored(run) is null ? throw new IOException("the result cannot be read back") : summary;
    }

    public void Dispose()
    {
        if (_made is var (made, _))
            Directory.Delete(made.Path, recursive: true);
        _made = null;
    }

    private static int PlaceInOrder(string file) =>
        file switch
        {
            RunFolder.Experiment => 0,
            WrittenFiles.Name => 1,
            RunFolder.Summary => 3,
            ResultMark.Name => 4,
            _ => 2,
        };

    /// <summary>What marks the files of this run, with its stop.</summary>
    private string StudyOf(PoolRun run) => MemberDigest.IdOf(run.Inputs.Digest, $"{owner.Generation}");

    /// <summary>The summary of this run's result in the folder; null for none. Parts that were cut off may both have finished.</summary>
    private Summary? Stored(PoolRun run)
    {
        if (ResultMark.In(folder) is not { } mark || mark.Generation < owner.Generation || !mark.IsWholeIn(folder))
            return null;
        if (!mark.IsOf(run.Result!))
        {
            if (mark.Identity is not { } theirs)
                return null;
            RequireSameRun(run, theirs);
            if (run.Inputs.GoesBeyond(theirs))
                return null;
        }
        return ReadSummary();
    }

    private Summary ReadSummary()
    {
        using StreamReader text = new(folder.Open(RunFolder.Summary) ?? throw new FileNotFoundException("the summary is gone"));
        return Summary.FromJson(text.ReadToEnd());
    }

    private void RequireSameRun(PoolRun run, RunIdentity finished)
    {
        if ((run.Inputs.ConflictWithResult(finished) ?? run.Conflict(finished.BeforeResult())) is { } difference)
            throw run.Inputs.Refusal(difference, folder.Path);
    }

    private (SharedFolder, Summary) Make(PoolRun run, Setup setup)
    {
        SharedFolder made = new(Directory.CreateTempSubdirectory("gossip-result-").FullName);
        try
        {
            RunFolder files = new(made.Path) { Home = folder.Path };
            setup.Study = StudyOf(run);
            RunOutput.Prepare(setup, files, Options, isNew: true, keepsNodes: true);
            Summary summary = setup.Conclude(run.Result!, files, Options);
            AtomicFile.Write(files[ResultMark.Name], $"{ResultMark.Of(run, made, owner.Generation)}");
            return (made, summary);
        }
        catch
        {
            Directory.Delete(made.Path, recursive: true);
            throw;
        }
    }

    /// <summary>Moves the files of another run aside, and a result that somebody has changed.</summary>
    private void MakeRoom(PoolRun run, bool isEdited)
    {
        if (RunFiles.StudyOf(_run) == StudyOf(run) && !isEdited)
            return;
        // That result may have come since the process's start.
        if (ResultMark.In(folder) is { Identity: { } finished } mark && mark.Generation >= owner.Generation)
            RequireSameRun(run, finished);
        if (_run.Files().Any(file => file != RunFolder.Experiment || !RunFiles.HasStudy(_run)))
            RunOutput.MakeRoom(_run, Options, keepsResult: true, keepsNodes: true);
        folder.Delete(ResultMark.Name);
        DeleteMetrics();
    }

    /// <summary>Moves files aside that have come since the start, and that the result would replace.</summary>
    private void MoveUsersFiles(string[] names)
    {
        string[] listed = [RunFolder.Experiment, .. _run.Written.Names];
        string[] users = [.. names.Intersect(_run.Named()).Except(listed)];
        if (users is not [])
            UnfinishedRun.SetFilesAside(_run, users);
    }

    private void DeleteMetrics()
    {
        foreach (PoolMetrics table in PoolMetrics.Among(folder.List()))
            folder.Delete(table.Name);
    }

    /// <summary>The file is made anew under its old name, so that two writers never mix their bytes.</summary>
    private void Put(string file, Stream content)
    {
        folder.Delete(file);
        folder.Create(file, content.CopyTo);
    }

    private sealed record Table(double Time, Func<IEnumerable<string>> Lines);
}
