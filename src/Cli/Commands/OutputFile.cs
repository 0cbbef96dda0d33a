using System.CommandLine;
using Gossip.Core;
using Gossip.Runs.Results;

namespace Gossip.Cli.Commands;

/// <summary>A file that a command will write when its work is done; whether that can be is asked before.</summary>
internal sealed class OutputFile
{
    private readonly string _option, _path;

    private OutputFile(string option, string path) => (_option, _path) = (option, path);

    /// <summary>The file that an option names, or null where it was not given. It may replace only a file with the <paramref name="mark"/>.</summary>
    public static OutputFile? Of(ParseResult parsed, Option<string?> option, FileMark mark) => parsed.GetValue(option) is { } path ? Of(parsed, option.Name, path, mark) : null;

    /// <summary>The same for a path that an option or a variable of this name has given.</summary>
    public static OutputFile Of(ParseResult parsed, string option, string path, FileMark mark)
    {
        OutputFile file = new(option, path);
        if (path == "" || Directory.Exists(path) || Path.EndsInDirectorySeparator(path)) throw InputException.At(option, $"'{path}', which is a folder", "a writable file");
        string folder = Path.GetDirectoryName(Path.GetFullPath(path))!;
        while (!Directory.Exists(folder) && Path.GetDirectoryName(folder) is { } above) folder = above;
        string probe = Path.Combine(folder, $".{Path.GetFileName(path)}.{Environment.ProcessId}.probe");
        file.Try(() =>
        {
            if (!mark.Admits(path) || IsInput(parsed, path)) throw InputException.At(option, $"'{path}', which would be replaced, and is {(mark.Admits(path) ? "named twice" : $"no {mark.Kind} of Gossip's")}", "another name");
            if (new RunFolder(folder).Written.Names.Contains(Path.GetFileName(path))) RunFiles.KeepPool(folder);
            // a file where a folder should be comes to light here
            if (File.Exists(Path.GetDirectoryName(Path.GetFullPath(path)))) throw new IOException("the folder is a file");
            DiskFile.RequireClosed([path]);
            File.WriteAllBytes(probe, []);
            DiskFile.Delete(probe);
        });
        return file;
    }

    /// <summary>Writes it as a whole, its folder too where that is missing.</summary>
    public void Write(string text) => Write(path => AtomicFile.Write(path, text));

    /// <summary>The same by whoever knows its kind.</summary>
    public void Write(Action<string> write) => Try(() => write(_path));

    /// <summary>Whether the command line names the file once more, as an input or as another output.</summary>
    private static bool IsInput(ParseResult parsed, string path) =>
        parsed.Tokens.Count(token => File.Exists(token.Value) && Path.GetFullPath(token.Value) == Path.GetFullPath(path)) > 1;

    private void Try(Action write)
    {
        try
        {
            write();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException && !DiskFile.IsHeld(error))
        {
            string reason = error switch
            {
                UnauthorizedAccessException => "access denied",
                FileNotFoundException or DirectoryNotFoundException => "no such folder",
                _ => error.Message.Split(" : '")[0].TrimEnd('.'),
            };
            throw InputException.At(_option, $"'{_path}', which cannot be written ({reason})", "a writable file");
        }
    }
}
