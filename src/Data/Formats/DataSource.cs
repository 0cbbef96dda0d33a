using System.Globalization;
using Gossip.Core;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>The data files that a path stands for.</summary>
/// <param name="Files">The files in natural order: site-2 before site-10. A table in several parts is given by its folder.</param>
/// <param name="PerNode">Whether each file is one node's: the path is a folder or has wildcards.</param>
/// <param name="Folder">The folder in which they are.</param>
internal sealed record DataSource(IReadOnlyList<string> Files, bool PerNode, string Folder)
{
    /// <summary>The name of each file's site: the file's name without its ending, or the name of its folder.</summary>
    internal IReadOnlyList<string> Sites => SiteFiles.Names(Files, Folder);

    /// <summary>The test files that were found among the files, and are left out.</summary>
    internal IReadOnlyList<string> TestFiles { get; private init; } = [];

    /// <summary>Finds the files of a path: a file, a folder with a file or a subfolder for each node, or a path with * or ? in it.</summary>
    public static DataSource Find(string path)
    {
        if (LentTable.At(path) is { } lent) return new([lent.Name], false, lent.Name);
        path = UserPath.Combine("", path);
        if (InputFile.IsBarred(path)) throw SiteFiles.Unreadable(path);
        string folder = Path.GetDirectoryName(path) is { Length: > 0 } parent ? parent : ".", name = Path.GetFileName(path);
        if (File.Exists(path)) return new DataSource([path], false, folder);
        if (Directory.Exists(path)) return Shards(path, Path.TrimEndingDirectorySeparator(path), In(path, "*"));
        if (SiteFiles.HasWildcard(path))
        {
            string root = folder;
            while (SiteFiles.HasWildcard(root) && !Directory.Exists(root)) root = Path.GetDirectoryName(root) is { Length: > 0 } above ? above : ".";
            if (Directory.Exists(root)) return Shards(path, root, SiteFiles.Expand(folder).SelectMany(each => name == "" ? [SiteFiles.OfFolder(each)] : In(each, name)));
        }
        string hint = Directory.Exists(folder) ? Nearest.Hint(name, SiteFiles.List(folder, "*", Directory.GetFileSystemEntries).Select(entry => Path.GetFileName(entry))) : "";
        throw InputException.At(path, "no such file or folder", $"data{hint}{UserPath.Hint(path)}");
    }

    /// <summary>The files of a path as some options read them: with a client column, a folder of parts is one table.</summary>
    internal static DataSource Find(string path, ColumnOptions options)
    {
        DataSource found = Find(path);
        bool isOneTable = options.ClientColumn is not null && Directory.Exists(path) && TableParts.AreParts(found.Folder, SiteFiles.Below(found.Folder));
        return isOneTable ? new([found.Folder], false, found.Folder) : found;
    }

    /// <summary>The same without the files of a path of test rows, as long as others are left.</summary>
    internal DataSource Without(string? test)
    {
        // A site may have no test file, and a wrong path is refused where it is read.
        if (test is null || !PerNode || !(Path.Exists(test) || SiteFiles.HasWildcard(test)))
            return this;
        HashSet<string> tests = [.. Find(test).Files.Select(Path.GetFullPath)];
        string[] others = [.. Files.Where(file => !tests.Contains(Path.GetFullPath(file)))];
        if (others.Length == 0 || others.Length == Files.Count)
            return this;
        return this with { Files = InOrderOfNumbers(others), TestFiles = [.. Files.Except(others)] };
    }

    /// <summary>Arrays in the place of some nodes' files. The files of the other nodes count only where a folder has one for every node.</summary>
    internal static DataSource Given(IReadOnlyList<GivenRows> rows, string path, int? nodes, Func<DataSource> files)
    {
        bool hasAll = Directory.Exists(path) && In(path, "*").OfType<string>().Count() == nodes;
        return hasAll && files() is var all
            ? all with { Files = [.. all.Files.Select((file, node) => rows.FirstOrDefault(own => own.Node == node)?.Name ?? file)] }
            : new([.. rows.Select(own => own.Name)], true, path);
    }

    /// <summary>The files in the order of nodes that are named like them; as they are where they have other names.</summary>
    public DataSource For(IReadOnlyList<string> nodes) =>
        !PerNode || Files.Count != nodes.Count ? this : Arranged(nodes, Files.Select(file => Path.GetFileName(file).Split('.')[0])) ?? Arranged(nodes, Sites) ?? this;

    /// <summary>The files of some nodes alone, told by the number in a file's name.</summary>
    public DataSource Of(IReadOnlyList<int> nodes)
    {
        ILookup<int?, string> numbered = Files.Zip(Sites).ToLookup(pair => NumberIn(pair.Second) ?? Number(pair.First), pair => pair.First);
        return this with
        {
            Files = [.. nodes.Select(node => numbered[node].ToArray() switch
            {
                [var file] => file,
                [] => throw InputException.At(Folder, $"no file for node {node}", $"a data file with the number {node} in its name, such as node-{node:00}.csv"),
                var several => throw InputException.At(Folder, $"{string.Join(" and ", several.Select(Path.GetFileName))} for node {node}", "one file"),
            })],
        };
    }

    /// <summary>The node whose file it is, by the number in its name.</summary>
    internal static int NodeOf(string path) => Number(path) ?? throw InputException.At(path, "no number in the name", "that of the node, such as node-03.csv");

    /// <summary>Reads all files; they have the same features.</summary>
    public IReadOnlyList<Table> Read(ColumnNames? target = null, ReadOptions? reading = null) => TableSet.Read(this, null, new() { Target = target }, reading).Tables;

    private DataSource? Arranged(IReadOnlyList<string> nodes, IEnumerable<string> names)
    {
        ILookup<string, string> named = names.Zip(Files).ToLookup(pair => pair.First, pair => pair.Second);
        return nodes.All(node => named[node].Count() == 1) ? this with { Files = [.. nodes.Select(node => named[node].Single())] } : null;
    }

    /// <summary>The data files in a folder whose names match, or else the data of its subfolders whose names do.</summary>
    private static string?[] In(string folder, string pattern)
    {
        string[] files = SiteFiles.In(folder, pattern);
        // a README or some settings in JSON may stand beside the folders of sites
        if (files.Any(DataFile.IsFeatureFile) || files.Length > 1 && !files.Any(Path.HasExtension)) return files;
        string?[] sites = [.. SiteFiles.Subfolders(folder, pattern).Select(SiteFiles.OfFolder)];
        if (sites.Any(site => site is not null)) return sites;
        // beside other data, a safetensors file is a model
        return files.Length > 0 ? files : SiteFiles.Tensors(folder, pattern);
    }

    private static DataSource Shards(string path, string folder, IEnumerable<string?> found) =>
        TableParts.WithRows([.. found.OfType<string>()]) is [_, ..] files
            ? new(InOrderOfNumbers(files), true, folder)
            : throw InputException.At(path, "no data files", $"one file per node ({DataFile.Kinds})");

    /// <summary>Files with the numbers 0, 1, 2, … in their names go by these, whatever else the names say.</summary>
    private static string[] InOrderOfNumbers(string[] files) =>
        files.Select(Number).Order().SequenceEqual(Enumerable.Range(0, files.Length).Cast<int?>()) ? [.. files.OrderBy(Number)] : files;

    /// <summary>The last number in a file's name, without its ending.</summary>
    private static int? Number(string path) => NumberIn(Path.GetFileNameWithoutExtension(Unpacking.NameOf(path)));

    private static int? NumberIn(ReadOnlySpan<char> stem)
    {
        int end = stem.LastIndexOfAnyInRange('0', '9') + 1, begin = end;
        while (begin > 0 && char.IsAsciiDigit(stem[begin - 1])) begin--;
        return int.TryParse(stem[begin..end], NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? number : null;
    }
}
