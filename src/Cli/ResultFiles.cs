using System.Formats.Tar;
using Gossip.Core;
using Gossip.Hosting.Node;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Cli;

/// <summary>The files of an output folder, without hidden ones such as locks, and without the checkpoints and earlier results of a run.</summary>
internal static class ResultFiles
{
    /// <summary>What 0.3.0 has left beside a result whose data had changed.</summary>
    private const string Outdated = ".outdated";

    private static string? Job => ProcessSettings.ValueOf("job");

    /// <summary>Takes a folder's result off offer, until the job that now starts has confirmed or replaced it. Replicas count as a job.</summary>
    public static void Withdraw(string? folder, bool isReplica = false)
    {
        if ((Job is not null || isReplica) && folder is not null && File.Exists(Path.Combine(folder, RunFolder.Summary)))
            AtomicFile.Write(Path.Combine(folder, RunFolder.Job), "");
    }

    /// <summary>Marks a folder's result as that of this process's job.</summary>
    public static void Offer(string folder)
    {
        DiskFile.Delete(Path.Combine(folder, Outdated));
        string mark = Path.Combine(folder, RunFolder.Job);
        if (Job is null)
            DiskFile.Delete(mark);
        else if (!File.Exists(mark) || DiskFile.ReadText(mark) != Job)
            AtomicFile.Write(mark, Job);
    }

    /// <summary>Notes what a folder's result lacks; null for a whole one.</summary>
    public static void NoteLack(string folder, string? lack)
    {
        if (lack is null)
            DiskFile.Delete(Path.Combine(folder, RunFolder.Partial));
        else
            AtomicFile.Write(Path.Combine(folder, RunFolder.Partial), lack);
    }

    /// <summary>Whether nothing says that a folder's result is that of another job.</summary>
    public static bool IsOfThisJob(string folder)
    {
        string mark = Path.Combine(folder, RunFolder.Job);
        string? owner = File.Exists(mark) ? DiskFile.ReadText(mark) : null;
        // Behind a slash, a pool's label names its Kubernetes Job, which the pod that exports cannot know.
        bool hasLabel = Job is null || owner is null || owner == Job || owner.StartsWith($"{Job}/", StringComparison.Ordinal);
        return !File.Exists(Path.Combine(folder, Outdated)) && owner != "" && hasLabel;
    }

    /// <exception cref="RunFailedException">The folder has no model, a partial one, or that of another job.</exception>
    public static void Require(string folder)
    {
        string[] files = Of(folder);
        if (files.Length == 0 && !IsOfRun(folder))
            throw new RunFailedException($"{folder} has no files yet");
        if (!IsOfThisJob(folder))
            throw new RunFailedException(
                $"the result in {folder} is that of an earlier job; the log of the present job says how far it is"
            );
        if (new RunFolder(folder).Lack is { } lack)
            throw new RunFailedException($"in {folder}, {lack}");
        string[] models = [RunFolder.Model, RunFolder.Parameters, RunFolder.State];
        if (!IsOfRun(folder) || files.Select(Path.GetFileName).Intersect(models).Any())
            return;
        string state = files.Contains(RunFolder.Summary) ? "has ended without a model" : "has no model yet";
        throw new RunFailedException($"the run in {folder} {state}; the last line of its log says why");
    }

    /// <summary>When the newest of the files was written.</summary>
    public static DateTime LastChange(string folder) => Of(folder).Max(file => File.GetLastWriteTimeUtc(Path.Combine(folder, file)));

    /// <summary>Writes them as a tar archive.</summary>
    public static async Task Archive(string folder, Stream to, CancellationToken stop)
    {
        await using TarWriter archive = new(to, leaveOpen: true);
        foreach (string file in Of(folder))
            await archive.WriteEntryAsync(Path.Combine(folder, file), file.Replace(Path.DirectorySeparatorChar, '/'), stop);
    }

    /// <summary>Copies them to another folder.</summary>
    public static void Copy(string folder, string target, bool replace)
    {
        if (Path.GetRelativePath(folder, target) == ".")
            return;
        using FolderLock held = FolderLock.Take(target);
        if (RunFiles.StudyOf(new(folder)) is { } study)
            RunFiles.KeepStudy(new(target), study);
        // The files of a script may have any names.
        if (File.Exists(Path.Combine(folder, RunFolder.Experiment)))
            RunFiles.RefuseToReplace(new(target), Of(folder));
        string[] files = Of(folder);
        using EarlierResult earlier = MakeRoom(target, files, replace);
        foreach (string file in files)
            new RunFolder(target).Put(file, path => AtomicFile.Copy(Path.Combine(folder, file), path));
        earlier.Settle(endedWell: true);
    }

    /// <summary>Moves the run aside that an export finds in its folder, or else those files that it would replace.</summary>
    public static EarlierResult MakeRoom(string target, string[] files, bool replace)
    {
        Action<string> notice = note => Console.Error.WriteLine($"note: {note}");
        EarlierResult earlier = new(target, replace, notice);
        RunFolder folder = new(target);
        string[] present = [.. files.Where(file => File.Exists(folder[file]))];
        if (RunFiles.IsOwn(folder, RunFolder.Experiment))
            RunOutput.MakeRoom(
                folder,
                new()
                {
                    Folder = target,
                    Notice = notice,
                    Earlier = earlier,
                }
            );
        else if (present is not [])
            earlier.Hold(Path.Combine(target, UnfinishedRun.SetFilesAside(folder, present)));
        return earlier;
    }

    private static string[] Of(string folder)
    {
        IEnumerable<string> all = Directory.EnumerateFiles(folder, "*", new EnumerationOptions { RecurseSubdirectories = true });
        IEnumerable<string> files = all.Select(file => Path.GetRelativePath(folder, file));
        return [.. (IsOfRun(folder) ? files.Where(IsOfResult) : files).Order(StringComparer.Ordinal)];
    }

    /// <summary>Whether a run has written to the folder. The files of a script may have any names.</summary>
    private static bool IsOfRun(string folder) =>
        (File.Exists(Path.Combine(folder, RunFolder.Experiment)) && File.Exists(Path.Combine(folder, RunFolder.Summary)))
        || RunFiles.IsOwn(new(folder), RunFolder.Experiment)
        || RunFiles.IsOfPool(folder)
        || RunFiles.IsOwn(new(Path.Combine(folder, UnfinishedRun.Earlier)), RunFolder.Experiment);

    private static bool IsOfResult(string file) =>
        Path.GetFileName(file)[0] != '.'
        && !file.Split(Path.DirectorySeparatorChar)[..^1].Any(folder => folder == RunFolder.Checkpoints || UnfinishedRun.IsAside(folder));
}
