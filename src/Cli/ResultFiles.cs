using System.Formats.Tar;
using Gossip.Core;
using Gossip.Experiments.Results;
using Gossip.Experiments.Running;

namespace Gossip.Cli;

/// <summary>The files of an output folder, without hidden ones such as locks and files that are being written.</summary>
internal static class ResultFiles
{
    /// <exception cref="RunFailedException">The folder is empty, its run has ended without a model, or its data have changed since.</exception>
    public static void Require(string folder)
    {
        string[] files = Of(folder);
        if (files.Length == 0)
            throw new RunFailedException($"{folder} has no files yet");
        if (File.Exists(Path.Combine(folder, RunFolder.Outdated)))
            throw new RunFailedException(
                $"the result in {folder} is that of earlier data; the run on the present data was refused, and its log says why"
            );
        bool isOfRun = files.Contains(RunFolder.Summary) && files.Contains(RunFolder.Experiment);
        if (isOfRun && !files.Intersect([RunFolder.Model, RunFolder.Parameters, RunFolder.State]).Any())
            throw new RunFailedException($"the run in {folder} has ended without a model; the last line of its log says why");
    }

    /// <summary>Writes them as a tar archive.</summary>
    public static async Task Archive(string folder, Stream to, CancellationToken stop)
    {
        await using TarWriter archive = new(to, leaveOpen: true);
        foreach (string file in Of(folder))
            await archive.WriteEntryAsync(Path.Combine(folder, file), file.Replace(Path.DirectorySeparatorChar, '/'), stop);
    }

    /// <summary>Copies them to another folder.</summary>
    public static void Copy(string folder, string target)
    {
        using FolderLock held = FolderLock.Take(target);
        if (RunFiles.StudyOf(new(folder)) is { } study)
            RunFiles.KeepStudy(new(target), study);
        // The files of a script may have any names.
        if (File.Exists(Path.Combine(folder, RunFolder.Experiment)))
            RunFiles.RefuseToReplace(new(target), Of(folder));
        foreach (string file in Of(folder))
        {
            using FileStream from = DiskFile.OpenRead(Path.Combine(folder, file));
            AtomicFile.WriteBytes(Path.Combine(target, file), from.CopyTo);
        }
    }

    private static string[] Of(string folder)
    {
        IEnumerable<string> all = Directory.EnumerateFiles(folder, "*", new EnumerationOptions { RecurseSubdirectories = true });
        return [.. all.Select(file => Path.GetRelativePath(folder, file)).Order(StringComparer.Ordinal)];
    }
}
