using Gossip.Core;

namespace Gossip.Runs.Results;

/// <summary>
/// The list of the files that a run has written into its folder, with a line of a hash and a name for each. Only these are ever replaced.
/// A name is listed before its file is written, so a crash leaves no file without an owner.
/// </summary>
internal sealed class WrittenFiles(string folder)
{
    public const string Name = ".gossip-files";

    /// <summary>Stands for the hash of a file that is being written, or that grows during the run.</summary>
    private const string Open = "-";

    private const string Mark = "gossip files 1";
    private const int MostCharacters = 1 << 24;

    private readonly FileHashes _hashes = new();
    private readonly string _path = Path.Combine(folder, Name);

    /// <summary>Whether the folder has the list. Folders of earlier releases, sweeps and exports have none.</summary>
    public bool Exists => FileMark.Head(_path).StartsWith($"{Mark}\n", StringComparison.Ordinal);

    public IEnumerable<string> Names => Read().Keys;

    /// <summary>Whether a listed file has other contents than the run gave it.</summary>
    public bool IsEdited(string file) => Read().GetValueOrDefault(file, Open) is not Open and var hash && hash != HashOf(file);

    /// <summary>Lists files that are about to be written. It begins the list where there is none.</summary>
    public void Add(params IEnumerable<string> files) => Update(files, _ => Open);

    /// <summary>Lists files with the contents that they have now.</summary>
    public void Seal(params IEnumerable<string> files) => Update(files, HashOf);

    /// <summary>Keeps the lines of some files, and removes the list with its last line.</summary>
    public void KeepOnly(IEnumerable<string> files)
    {
        if (Exists)
            Write(Read().IntersectBy(files, line => line.Key).ToDictionary());
    }

    private string HashOf(string file) => _hashes.Of(Path.Combine(folder, file)) ?? "empty";

    private void Update(IEnumerable<string> files, Func<string, string> hashOf)
    {
        Dictionary<string, string> lines = Read();
        foreach (string file in files)
            lines[file] = hashOf(file);
        Write(lines);
    }

    private void Write(Dictionary<string, string> lines)
    {
        if (lines.Count == 0)
            DiskFile.Delete(_path);
        else
            AtomicFile.Write(_path, $"{Mark}\n{string.Concat(lines.Select(line => $"{line.Value} {line.Key}\n"))}");
    }

    private Dictionary<string, string> Read() =>
        FileMark
            .Head(_path, MostCharacters)
            .Split('\n')
            .Skip(1)
            .Select(line => line.Split(' ', 2))
            .Where(words => words is [_, var file] && file == Path.GetFileName(file))
            .DistinctBy(words => words[1])
            .ToDictionary(words => words[1], words => words[0]);
}
