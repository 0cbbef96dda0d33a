using System.CommandLine;
using Gossip.Runs.Config.Yaml;

namespace Gossip.Cli.Commands;

/// <summary><c>--plugin</c>, an option of all commands that read something which a plug-in can bring.</summary>
internal static class PluginOption
{
    private static readonly string[] s_without = ["key", "secret", "stop", "verify-plan"];

    private static readonly Option<string[]> Files = new("--plugin")
    {
        Description = "Add the methods, losses and other choices of a .NET library (.dll) or a C# file (.cs), like the key plugins. May be repeated.",
        HelpName = "FILE",
    };

    /// <summary>Gives it to the commands.</summary>
    public static void AddTo(RootCommand root)
    {
        foreach (Command command in root.Subcommands.Where(command => !s_without.Contains(command.Name))) command.Add(Files);
    }

    /// <summary>Loads what it names, for this command alone.</summary>
    public static void Load(ParseResult parsed)
    {
        Plugin.Told = line => Console.Error.WriteLine(line);
        Plugin.Given = [.. (parsed.GetValue(Files) ?? []).Select(Path.GetFullPath)];
        foreach (string path in Plugin.Given) Plugin.Load(path, Files.Name);
    }
}
