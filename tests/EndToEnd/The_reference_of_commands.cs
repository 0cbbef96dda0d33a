using System.Text;
using System.Text.RegularExpressions;

namespace Gossip.EndToEnd.Tests;

/// <summary>Writes docs/reference/commands.md from what <c>gossip help</c> prints.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed partial class The_reference_of_commands : IDisposable
{
    private const string Introduction = """
        # Commands

        A test writes this page from `gossip help COMMAND`, which also explains the arguments and has examples. Options that several commands have [stand at the end](#shared-options).

        """;

    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    [Fact]
    public void Is_what_the_help_says()
    {
        string path = Repository.PathOf("docs/reference/commands.md");
        string page = Write().ReplaceLineEndings("\n");
        if (Environment.GetEnvironmentVariable("GOSSIP_APPROVE") == "1")
            File.WriteAllText(path, page);
        File.ReadAllText(path).ShouldBe(page, "GOSSIP_APPROVE=1 ./test.sh -class '*The_reference_of_commands' writes the page anew");
    }

    private string Write()
    {
        Help[] commands = [.. CommandLine().Matches(_shell.Inside("help").Out).Select(line => HelpOf(line.Groups[1].Value))];
        ILookup<string, string> owners = commands
            .SelectMany(command => command.Options, (command, option) => (option, command.Name))
            .ToLookup(pair => pair.option, pair => $"`{pair.Name}`");
        StringBuilder page = new(Introduction);
        foreach (Help command in commands)
        {
            page.Append($"\n## {command.Name}\n\n{command.Description}\n");
            AppendList(page, [.. command.Options.Where(option => owners[option].Count() == 1)]);
        }
        page.Append("\n## Shared options\n");
        string[] all = [.. commands.Select(command => $"`{command.Name}`")];
        var shared = owners.Where(names => names.Count() > 1);
        foreach (var group in shared.GroupBy(names => Enumeration([.. names], all)))
        {
            page.Append($"\n**{group.Key}:**\n");
            AppendList(page, [.. group.Select(names => names.Key)]);
        }
        return page.ToString();
    }

    private static string Enumeration(string[] names, string[] all) =>
        names.Length == all.Length ? "All commands"
        : 2 * names.Length > all.Length ? $"All commands but {string.Join(", ", all.Except(names))}"
        : string.Join(", ", names);

    private static void AppendList(StringBuilder page, string[] entries)
    {
        if (entries.Length > 0)
            page.Append('\n').AppendJoin("", entries.Select(entry => $"- {entry}\n"));
    }

    private Help HelpOf(string command)
    {
        string[] paragraphs = _shell.Inside("help", command).Out.ReplaceLineEndings("\n").Split("\n\n");
        string[] Lines(string heading) =>
            [
                .. paragraphs
                    .Where(paragraph => paragraph.StartsWith(heading, StringComparison.Ordinal))
                    .SelectMany(paragraph =>
                        paragraph.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Skip(1)
                    ),
            ];
        // The usage begins with the name of the executable, which here is that of the tests.
        string usage = "gossip " + Lines("Usage:")[0].Split(' ', 2)[1].Replace(" [options]", "");
        return new(command, $"`{usage}`: {Escaped(string.Join(' ', Lines("Description:")))}", [.. Lines("Options:").Select(Entry)]);
    }

    /// <summary>In the help, two blanks or more part a name from its meaning.</summary>
    private static string Entry(string line)
    {
        string[] columns = line.Split("  ", 2, StringSplitOptions.TrimEntries);
        return $"`{columns[0]}` {Escaped(columns[1])}";
    }

    private static string Escaped(string text) => text.Replace("<", "&lt;").Replace("*", "\\*");

    [GeneratedRegex(@"^  gossip (\S+)", RegexOptions.Multiline)]
    private static partial Regex CommandLine();

    private sealed record Help(string Name, string Description, string[] Options);
}
