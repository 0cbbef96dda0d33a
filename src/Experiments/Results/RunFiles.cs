using System.Text.RegularExpressions;
using Gossip.Core;

namespace Gossip.Experiments.Running;

/// <summary>Tells the files that a run has written from a user's files of the same names, which no command deletes or replaces.</summary>
internal static partial class RunFiles
{
    private const string StudyMark = "# study ";

    /// <summary>How the tables of a run begin, in all releases.</summary>
    private static readonly Dictionary<string, string[]> s_headers = new()
    {
        [RunFolder.Metrics] = ["time,gradients,", "time,rounds,", "round,loss,"],
        [RunFolder.Cluster] = ["time,seconds,processes,"],
        [RunFolder.Events] = ["time,event,i,j", "time,event,client,round,"],
        [RunFolder.State] = ["node,time,row,"],
        [RunFolder.Dispatch] = ["node,price,output,", "node,output,marginal_cost"],
        [RunFolder.Coefficients] = ["feature,coefficient,scaled", "feature,coefficient,standard_error,"],
        [RunFolder.Predictions] = ["round,prediction"],
        [RunFolder.Learners] = ["learner,rounds,loss,"],
    };

    /// <summary>Whether a run or an export has written a file that exists. Files without a header count only beside a run's other files.</summary>
    public static bool IsOwn(RunFolder folder, string file)
    {
        if (file == RunFolder.Experiment)
            return IsResolved(folder);
        if (file is RunFolder.Checkpoint or RunFolder.PreviousCheckpoint)
            return true;
        bool hasRun = IsResolved(folder) || HasHeader(folder, RunFolder.Metrics) || HasHeader(folder, RunFolder.State);
        // A crash may leave a table without its header.
        return hasRun && (!s_headers.ContainsKey(file) || HasHeader(folder, file) || Head(folder[file]).Trim('\0').Length == 0);
    }

    /// <summary>Refuses a folder in which one of these names belongs to a file of the user.</summary>
    public static void RefuseToReplace(RunFolder folder, IEnumerable<string> files)
    {
        if (files.FirstOrDefault(file => File.Exists(folder[file]) && !IsOwn(folder, file)) is { } foreign)
            throw InputException.At(
                folder[foreign],
                "a file that no run has written, and that this command would replace",
                "another output folder, or another name for that file"
            );
    }

    /// <summary>The first lines of a site's experiment.yaml, by which its files are known as those of one study.</summary>
    public static string Stamp(string study) =>
        $"{StudyMark}{study}\n# This is the part of one site. Only all sites together repeat the study.\n";

    /// <summary>The study whose files are in a folder; null for other runs, and for sites of earlier releases.</summary>
    public static string? StudyOf(RunFolder folder) =>
        Head(folder[RunFolder.Experiment]).Split('\n')[0] is var line && line.StartsWith(StudyMark, StringComparison.Ordinal)
            ? line[StudyMark.Length..]
            : null;

    private static bool IsResolved(RunFolder folder) =>
        Head(folder[RunFolder.Experiment]) is var head && SeedKey().IsMatch(head) && FolderKey().IsMatch(head);

    private static bool HasHeader(RunFolder folder, string file) =>
        Head(folder[file]) is var head && s_headers[file].Any(header => head.StartsWith(header, StringComparison.Ordinal));

    /// <summary>The beginning of a file, which its writer may keep open; empty where there is no file.</summary>
    private static string Head(string path)
    {
        if (new FileInfo(path) is not { Exists: true, Length: > 0 })
            return "";
        using StreamReader text = new(new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
        char[] head = new char[16_384];
        return new(head, 0, text.ReadBlock(head));
    }

    [GeneratedRegex("^seed: ", RegexOptions.Multiline)]
    private static partial Regex SeedKey();

    [GeneratedRegex("^folder: ", RegexOptions.Multiline)]
    private static partial Regex FolderKey();
}
