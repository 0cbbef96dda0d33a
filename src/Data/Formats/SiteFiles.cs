using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>Finds the data of each site in folders, and tells the sites' names from the paths.</summary>
internal static class SiteFiles
{
    /// <summary>The file beside the data that describes their problem.</summary>
    public const string FactsFile = "problem.json";

    /// <summary>The data files directly in a folder, in natural order. Lock files and hidden files are left out.</summary>
    public static string[] In(string folder, string pattern = "*")
    {
        string[] all = All(folder, pattern);
        string[] files = [.. all.Where(DataFile.IsFeatureFile)];
        // Files without a known ending count where no other is there.
        if (files.Length == 0)
            files =
            [
                .. all.Where(file => !Path.HasExtension(file) && !Path.GetFileName(file).StartsWith('_') && FileKind.Of(file) is not null),
            ];
        return files.Length > 0
            ? files
            : [.. all.Where(file => IsJsonData(file) || Path.GetExtension(pattern) is ".txt" or ".dat" or ".data")];
    }

    /// <summary>The safetensors files directly in a folder, in natural order.</summary>
    public static string[] Tensors(string folder, string pattern) =>
        [.. All(folder, pattern).Where(file => FileKind.OfName(file) == FileKind.Tensors)];

    /// <summary>The subfolders of a folder, in natural order. The root of a volume has <c>lost+found</c>, which only root may read.</summary>
    public static string[] Subfolders(string folder, string pattern = "*") =>
        [
            .. List(folder, pattern, Directory.GetDirectories)
                .Where(each => Path.GetFileName(each) is not (['.' or '_', ..] or "lost+found"))
                .Order(NaturalOrder.Comparer),
        ];

    /// <summary>Lists a folder of the user with a function of <see cref="Directory"/>.</summary>
    /// <exception cref="InputException">This user may not read the folder.</exception>
    public static string[] List(string folder, string pattern, Func<string, string, string[]> entries)
    {
        try
        {
            return entries(folder, pattern);
        }
        catch (UnauthorizedAccessException)
        {
            throw Unreadable(folder);
        }
    }

    /// <summary>The refusal of data in a folder that this user may not read.</summary>
    public static InputException Unreadable(string path) =>
        InputException.At(path, "a folder that cannot be read", $"data; {InputFile.CureOfAccess}");

    /// <summary>The data files in a folder, or else those in its subfolders at any depth.</summary>
    public static string[] Below(string folder) =>
        In(folder) is [_, ..] files ? files : [.. Subfolders(folder).Where(IsNoLink).SelectMany(Below)];

    /// <summary>The folders that a path with wildcards stands for.</summary>
    public static IEnumerable<string> Expand(string folder)
    {
        if (Directory.Exists(folder))
            return [folder];
        if (!HasWildcard(folder))
            return [];
        string parent = Path.GetDirectoryName(folder) is { Length: > 0 } above ? above : ".";
        return Expand(parent).SelectMany(each => Subfolders(each, Path.GetFileName(folder)));
    }

    /// <summary>Whether a path has * or ?.</summary>
    public static bool HasWildcard(string path) => path.AsSpan().ContainsAny('*', '?');

    /// <summary>The data of the site that has this folder: its only file, or the folder itself where its files are parts of one table; null for none.</summary>
    public static string? OfFolder(string folder)
    {
        string[] files = Below(folder);
        if (files.Length <= 1)
            return files.FirstOrDefault();
        if (TableParts.AreParts(folder, files))
            return folder;
        string example = Path.Combine("*", Path.GetRelativePath(folder, files[^1]));
        throw InputException.At(
            folder,
            WordList.Of([.. files.Select(file => Path.GetFileName(file))]),
            $"one data file for each site; a path that ends in {example} selects it"
        );
    }

    /// <summary>A name for each path: the first part in which the paths differ, without a file's ending and without a partition's key.</summary>
    public static string[] Names(IReadOnlyList<string> paths, string folder)
    {
        string[][] parts =
        [
            .. paths.Select(path =>
                (GivenRows.IsName(path) ? path : Path.GetRelativePath(folder, path)).Split(Path.DirectorySeparatorChar)
            ),
        ];
        int depth = 0;
        while (parts.Length > 1 && parts.All(each => each.Length > depth + 1 && each[depth] == parts[0][depth]))
            depth++;
        string[] names = [.. parts.Select((each, k) => Name(each[depth], isFile: depth == each.Length - 1 && !Directory.Exists(paths[k])))];
        return names.Distinct().Count() == names.Length
            ? names
            : [.. parts.Select(each => SameText.Normalise(string.Join('/', each[depth..])))];
    }

    private static string[] All(string folder, string pattern) =>
        [.. List(folder, pattern, Directory.GetFiles).Where(file => !IsLitter(file)).Order(NaturalOrder.Comparer)];

    private static string Name(string part, bool isFile) =>
        SameText.Normalise(isFile ? Path.GetFileNameWithoutExtension(Unpacking.NameOf(part)) : TableParts.PartitionOf(part)?.Value ?? part);

    /// <summary>Excel's ~$ files, LibreOffice's .~lock files and macOS's ._ files stand beside the data.</summary>
    private static bool IsLitter(string file) => Path.GetFileName(file) is ['.', ..] or ['~', '$', ..];

    private static bool IsNoLink(string folder) => new DirectoryInfo(folder).LinkTarget is null;

    private static bool IsJsonData(string file) =>
        Unpacking.NameOf(file).EndsWith(".json", StringComparison.OrdinalIgnoreCase)
        && Path.GetFileName(file) != FactsFile
        && !file.EndsWith(".sums.json", StringComparison.Ordinal);
}
