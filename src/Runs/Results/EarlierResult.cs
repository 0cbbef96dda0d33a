using System.Text.RegularExpressions;
using Gossip.Core;

namespace Gossip.Runs.Results;

/// <summary>
/// The finished result that a command has moved out of its way. It is deleted only after the command has finished too, and only if the
/// new result repeats it or the user has asked for that. Otherwise the user is told where it is, however the command ends.
/// </summary>
/// <param name="folder">The folder of the new result.</param>
/// <param name="replace">Whether the user has asked to replace it.</param>
/// <param name="notice">Takes the note.</param>
internal sealed partial class EarlierResult(string folder, bool replace, Action<string>? notice) : IDisposable
{
    /// <summary>The files that differ between two equal runs, by their seconds or by their place.</summary>
    private static readonly string[] s_incidental =
    [
        RunFolder.Summary,
        RunFolder.Report,
        RunFolder.TensorBoard,
        RunFolder.Experiment,
        RunFolder.Sweep,
        WrittenFiles.Name,
    ];

    private string? _aside;

    /// <summary>Says where an earlier result is.</summary>
    public static string NoteOn(string aside) => $"the files of an earlier run were here, and are kept in {aside}";

    /// <summary>Takes the subfolder into which the result has been moved.</summary>
    public void Hold(string aside) => _aside = aside;

    /// <summary>To be called when all new files are written. A run that has not <paramref name="endedWell"/> replaces nothing.</summary>
    public void Settle(bool endedWell)
    {
        if (_aside is null || !((replace && endedWell) || IsRepeated(_aside)))
            return;
        Directory.Delete(_aside, recursive: true);
        _aside = null;
    }

    public void Dispose()
    {
        if (_aside is not null)
            notice?.Invoke(NoteOn(_aside));
    }

    /// <summary>The digest of the final state; empty for a result without one.</summary>
    private static string DigestIn(string folder) => Digest().Match(FileMark.Head(Path.Combine(folder, RunFolder.Summary), 1 << 24)).Value;

    [GeneratedRegex("""(?<="digest": ?")\w+""")]
    private static partial Regex Digest();

    private bool IsRepeated(string aside)
    {
        FileHashes hashes = new();
        IEnumerable<string> files = Directory
            .EnumerateFiles(aside, "*", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(aside, file))
            .Except(s_incidental);
        // The cells of a sweep have their seconds, and a finished sweep has all else of them in its tables.
        if (File.Exists(Path.Combine(aside, RunFolder.Sweep)) && File.Exists(Path.Combine(aside, RunFolder.Summary)))
            files = files.Where(file => file == Path.GetFileName(file));
        return DigestIn(aside) == DigestIn(folder) && files.All(IsEqual);

        bool IsEqual(string file) =>
            File.Exists(Path.Combine(folder, file)) && hashes.Of(Path.Combine(folder, file)) == hashes.Of(Path.Combine(aside, file));
    }
}
