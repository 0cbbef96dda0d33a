using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Gossip.Core;

namespace Gossip.Runs.Results;

/// <summary>Tells the files that a run has written from a user's files of the same names, which no command deletes or replaces.</summary>
internal static partial class RunFiles
{
    /// <summary>The ending of the hidden files by which a pool owns a folder.</summary>
    public const string DeedEnding = ".gossip-inputs";

    private const string StudyMark = "# study ";

    /// <summary>How the files of a run begin.</summary>
    private static readonly Dictionary<string, FileMark> s_marks = new()
    {
        [RunFolder.Model] = FileMark.Model,
        [RunFolder.Summary] = FileMark.Summary,
        [RunFolder.Report] = FileMark.Page,
        [RunFolder.Plot] = FileMark.Picture,
        [RunFolder.Metrics] = FileMark.Table("time,gradients,", "time,rounds,", "round,loss,"),
        [RunFolder.Cluster] = FileMark.Table("time,seconds,processes,"),
        [RunFolder.Events] = FileMark.Table("time,event,i,j", "time,event,client,round,"),
        [RunFolder.State] = FileMark.Table("node,time,row,"),
        [RunFolder.Links] = FileMark.Table("source,target,time_ms"),
        [RunFolder.Dispatch] = FileMark.Table("node,price,output,", "node,output,marginal_cost"),
        [RunFolder.Coefficients] = FileMark.Table("feature,coefficient,scaled", "feature,coefficient,standard_error,"),
        [RunFolder.Descriptives] = FileMark.Table("column,level,outcome,count,missing,"),
        [RunFolder.Covariance] = FileMark.Table("feature"),
        [RunFolder.Predictions] = FileMark.Table("round,prediction"),
        [RunFolder.Learners] = FileMark.Table("learner,rounds,loss,"),
    };

    /// <summary>Whether a run or an export has written a file that exists.</summary>
    public static bool IsOwn(RunFolder folder, string file)
    {
        if (file == RunFolder.Experiment)
            return IsResolved(folder);
        if (file is RunFolder.Checkpoint or RunFolder.PreviousCheckpoint)
            return true;
        if (!folder.Written.Exists)
            return LooksOwn(folder, file);
        if (file == RunFolder.Links)
            return HasMark(folder, file);
        return folder.Written.Names.Contains(file)
            && (s_marks.GetValueOrDefault(file)?.Admits(folder[file]) ?? !folder.Written.IsEdited(file));
    }

    /// <summary>The same in a folder without a list of its files. Files without a mark count only beside a run that has asked for them.</summary>
    private static bool LooksOwn(RunFolder folder, string file)
    {
        // Users give their own modules this name too, so from_torch claims it by its hash, in the header of the parameters.
        if (file == RunFolder.TorchState)
            return IsClaimed(folder[file], FileMark.Head(folder[RunFolder.Parameters]));
        if (IsResolved(folder) && KeyThatAsksFor(file) is { } key)
            return Regex.IsMatch(FileMark.Head(folder[RunFolder.Experiment], most: 1 << 24), key, RegexOptions.Multiline);
        bool hasRun = IsResolved(folder) || HasMark(folder, RunFolder.Metrics) || HasMark(folder, RunFolder.State);
        return hasRun && s_marks.GetValueOrDefault(file)?.Admits(folder[file]) != false;
    }

    /// <summary>Refuses a folder in which one of these names belongs to a file of the user, or to one that is held open.</summary>
    public static void RefuseToReplace(RunFolder folder, IEnumerable<string> files)
    {
        if (files.FirstOrDefault(file => File.Exists(folder[file]) && !IsOwn(folder, file)) is { } foreign)
            throw InputException.At(
                folder[foreign],
                "a file that no run has written, and that this command would replace",
                "another output folder, or another name for that file"
            );
        DiskFile.RequireClosed(files.Select(file => folder[file]));
    }

    /// <summary>Whether a pool keeps its state or its result in a folder.</summary>
    public static bool IsOfPool(string folder) =>
        (Directory.Exists(folder) && Directory.EnumerateFiles(folder, $".*{DeedEnding}").Any())
        || File.Exists(Path.Combine(folder, RunFolder.Checkpoints, NodeCheckpoints.EarlierPool + NodeCheckpoints.Identity));

    /// <summary>Refuses a pool's folder. Its members hold no lock, and may come back at any time.</summary>
    public static void KeepPool(string folder)
    {
        if (IsOfPool(folder))
            throw InputException.At(folder, "a folder of a pool, which only its members write to", "another folder");
    }

    /// <summary>Refuses to export into a folder with the model of a study, unless the export is of that study.</summary>
    public static void KeepStudy(RunFolder folder, string? exported = null)
    {
        bool isOther = HasStudy(folder) && (exported is null || exported != StudyOf(folder));
        if (isOther && (File.Exists(folder[RunFolder.Model]) || File.Exists(folder[RunFolder.Parameters])))
            throw InputException.At(folder.Path, "the model of a study, which the export would replace", "another output folder");
    }

    /// <summary>The first lines of a site's experiment.yaml, by which its files are known as those of one study.</summary>
    public static string Stamp(string study) =>
        $"{StudyMark}{study}\n# This is the part of one member. Only all members together repeat the run.\n";

    /// <summary>The study whose files are in a folder; null for other runs, and for sites of earlier releases.</summary>
    public static string? StudyOf(RunFolder folder) =>
        FileMark.Head(folder[RunFolder.Experiment]).Split('\n')[0] is var line && line.StartsWith(StudyMark, StringComparison.Ordinal)
            ? line[StudyMark.Length..]
            : null;

    /// <summary>The subfolders with the models of the run in a folder, by name.</summary>
    public static string[] ModelsOf(RunFolder folder)
    {
        string[] inside = [.. Directory.EnumerateDirectories(folder.Path).Select(path => Path.GetFileName(path))];
        if (inside.Length == 0 || !IsResolved(folder))
            return [];
        string models = ModelsKey().Match(FileMark.Head(folder[RunFolder.Experiment], most: 1 << 24)).Value;
        return [.. ModelName().Matches(models).Select(name => name.Groups[1].Value).Intersect(inside)];
    }

    /// <summary>Whether somebody has changed a result. Without a list, the date of the summary tells, which is written last.</summary>
    public static bool IsEdited(RunFolder folder)
    {
        if (folder.Written.Exists)
            return folder.Files().Any(folder.Written.IsEdited);
        string[] results =
        [
            RunFolder.Model,
            RunFolder.Coefficients,
            RunFolder.Descriptives,
            RunFolder.Covariance,
            RunFolder.Plot,
            RunFolder.Report,
        ];
        // A copy of the folder gets its files in any order, but at almost the same time.
        DateTime ended = File.GetLastWriteTimeUtc(folder[RunFolder.Summary]).AddSeconds(0.1);
        return File.Exists(folder[RunFolder.Summary]) && results.Any(file => File.GetLastWriteTimeUtc(folder[file]) > ended);
    }

    /// <summary>Whether a site has left its files here. Sites of the third release have no stamp, but their checkpoint.</summary>
    public static bool HasStudy(RunFolder folder) =>
        StudyOf(folder) is not null
        || (Directory.Exists(folder[RunFolder.Checkpoints]) && Directory.EnumerateFiles(folder[RunFolder.Checkpoints], "*.study").Any());

    /// <summary>
    /// What the resolved experiment of any release says if its run writes a file that has no mark; null for files that every run writes.
    /// The experiment is not read as one, since that would load its plug-ins.
    /// </summary>
    private static string? KeyThatAsksFor(string file) =>
        file switch
        {
            RunFolder.Parameters => @"^ +(dtype|command):",
            RunFolder.PngPlot => @"[ \[""']png\b",
            RunFolder.ParquetMetrics => @"[ \[""']parquet\b",
            RunFolder.TensorBoard => @"[ \[""']tensorboard\b",
            _ => file.StartsWith("plan", StringComparison.Ordinal) ? @"(rates|kind): [""']?optimal\b" : null,
        };

    private static bool IsResolved(RunFolder folder) =>
        FileMark.Head(folder[RunFolder.Experiment]) is var head && SeedKey().IsMatch(head) && FolderKey().IsMatch(head);

    private static bool HasMark(RunFolder folder, string file) => s_marks[file].IsOn(folder[file]);

    [GeneratedRegex("^seed: ", RegexOptions.Multiline)]
    private static partial Regex SeedKey();

    [GeneratedRegex(@"^models:\r?\n( .*\n)+", RegexOptions.Multiline)]
    private static partial Regex ModelsKey();

    [GeneratedRegex("""^  ["']?([\w-]+)["']?:""", RegexOptions.Multiline)]
    private static partial Regex ModelName();

    [GeneratedRegex("^folder: ", RegexOptions.Multiline)]
    private static partial Regex FolderKey();

    private static bool IsClaimed(string path, string header)
    {
        if (!header.Contains("\"beside_sha256\"", StringComparison.Ordinal) || !File.Exists(path))
            return false;
        using FileStream file = DiskFile.OpenRead(path);
        return header.Contains(Convert.ToHexStringLower(SHA256.HashData(file)), StringComparison.Ordinal);
    }
}
