using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Runs.Config.Yaml;

namespace Gossip.Runs.Results;

/// <summary>Keeps a run that can be resumed, or a result, when a new run begins in its folder.</summary>
internal static partial class UnfinishedRun
{
    /// <summary>How the subfolders of earlier results begin.</summary>
    public const string Earlier = "earlier";

    private const string Name = "unfinished";

    /// <summary>Whether a folder has the checkpoints of a run in virtual time, or of a cluster in real time.</summary>
    public static bool IsIn(RunFolder folder) =>
        File.Exists(folder[RunFolder.Checkpoint])
        || File.Exists(folder[RunFolder.PreviousCheckpoint])
        || (NodeCheckpoints.AreIn(folder[RunFolder.Checkpoints]) && !HasFinishedStudy(folder));

    /// <summary>Moves the run into a new subfolder, and returns that subfolder's name.</summary>
    public static string SetAside(RunFolder folder) => SetAside(folder, Name, withNodes: true, []);

    /// <summary>Moves the files of any run into a new subfolder, and copies those that are staying. Returns that subfolder's name.</summary>
    public static string SetResultAside(RunFolder folder, string[] staying) => SetAside(folder, Earlier, withNodes: false, staying);

    /// <summary>Moves some files into a new subfolder, and returns that subfolder's name.</summary>
    public static string SetFilesAside(RunFolder folder, IEnumerable<string> files)
    {
        RunFolder aside = new(NewFolderIn(folder.Path, Earlier));
        foreach (string file in files)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(aside[file])!);
            DiskFile.Move(folder[file], aside[file]);
        }
        return Path.GetFileName(aside.Path);
    }

    /// <summary>Makes a subfolder such as <c>earlier-2</c>, and returns its path.</summary>
    public static string NewFolderIn(string folder, string stem) =>
        Directory.CreateDirectory(Names(stem).Select(name => Path.Combine(folder, name)).First(path => !Path.Exists(path))).FullName;

    /// <summary>Whether a subfolder has the name of a run that was moved aside.</summary>
    public static bool IsAside(string name) => Regex.IsMatch(name, $@"^({Earlier}|{Name})(-\d+)?$");

    private static string SetAside(RunFolder folder, string stem, bool withNodes, string[] staying)
    {
        folder.RequireClosed();
        RunFolder aside = new(NewFolderIn(folder.Path, stem));
        string[] files = [.. folder.Files()];
        foreach (string file in files.Intersect(staying).Concat(folder.Written.Exists ? [WrittenFiles.Name] : []))
            AtomicFile.Copy(folder[file], aside[file]);
        foreach (string file in files.Except(staying))
            DiskFile.Move(folder[file], aside[file]);
        folder.Written.KeepOnly(staying);
        MoveWorth(folder, aside);
        if (withNodes && NodeCheckpoints.AreIn(folder[RunFolder.Checkpoints]))
            DiskFile.MoveFolder(folder[RunFolder.Checkpoints], aside[RunFolder.Checkpoints]);
        AdjustPaths(aside[RunFolder.Experiment]);
        return Path.GetFileName(aside.Path);
    }

    /// <summary>The paths of a resolved experiment or sweep begin at its own folder, which is now one level deeper.</summary>
    public static void AdjustPaths(string file)
    {
        if (!File.Exists(file))
            return;
        string text = RelativeFolder().Replace(DiskFile.ReadText(file), "$0../", 1);
        AtomicFile.Write(file, text.Replace(PortablePaths.Here, $"{PortablePaths.Here}../", StringComparison.Ordinal));
    }

    private static void MoveWorth(RunFolder folder, RunFolder aside)
    {
        string[] files = [.. folder.WorthPaths().Where(File.Exists)];
        if (files is not [])
            OwnerOnly.CreateFolder(aside[RunFolder.WorthOfNodes]);
        foreach (string file in files)
            DiskFile.Move(file, aside[Path.GetRelativePath(folder.Path, file)]);
    }

    /// <summary>The folder of the last run that was set aside and can still be resumed; null for none.</summary>
    public static string? LastSetAside(RunFolder folder) =>
        Names(Name).Select(name => folder[name]).TakeWhile(Path.Exists).LastOrDefault(path => IsIn(new(path)));

    /// <summary>A finished study keeps its nodes' checkpoints for a later stop, and its counts of spent privacy.</summary>
    private static bool HasFinishedStudy(RunFolder folder) =>
        RunFiles.HasStudy(folder)
        && File.Exists(folder[RunFolder.Summary])
        && !File.Exists(Path.Combine(folder[RunFolder.Checkpoints], NodeCheckpoints.Launcher + NodeCheckpoints.Identity));

    private static IEnumerable<string> Names(string stem) =>
        Enumerable.Range(1, int.MaxValue).Select(number => number == 1 ? stem : $"{stem}-{number}");

    /// <summary>A sweep has the key inside its experiment, which may stand in one line.</summary>
    [GeneratedRegex("""(^ *|[{,] )folder: (?>["']?)(?!/|[A-Za-z]:)""", RegexOptions.Multiline)]
    private static partial Regex RelativeFolder();
}
