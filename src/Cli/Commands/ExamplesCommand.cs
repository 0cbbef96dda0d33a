using System.CommandLine;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip examples</c>.</summary>
internal static class ExamplesCommand
{
    private static readonly Argument<string> Folder = new("DIR") { Description = "Where to. Default: examples.", DefaultValueFactory = _ => "examples" };

    public static Command Create()
    {
        Command command = new("examples", "Copy the example experiments and their data to a folder. Files that are there stay as they are.") { Folder };
        command.SetAction(parsed => Copy(Path.Combine(AppContext.BaseDirectory, "examples"), parsed.GetValue(Folder)!));
        return command;
    }

    private static void Copy(string from, string folder)
    {
        int copied = 0;
        foreach (string file in Directory.EnumerateFiles(from, "*", SearchOption.AllDirectories))
        {
            string to = Path.Combine(folder, Path.GetRelativePath(from, file));
            if (File.Exists(to)) continue;
            Directory.CreateDirectory(Path.GetDirectoryName(to)!);
            File.Copy(file, to);
            Core.DiskWrite.Finish(to);
            copied++;
        }
        Console.Out.WriteLine($"{copied} new files in {folder}; begin with: gossip run {Path.Combine(folder, "quickstart.yaml")}");
    }
}
