using System.Text.RegularExpressions;

namespace Gossip.Deploy.Tests;

/// <summary>The commands of deploy/README.md and deploy/operate.md.</summary>
internal static partial class Readme
{
    public static string Text { get; } =
        File.ReadAllText(Repository.PathOf("deploy/README.md")) + File.ReadAllText(Repository.PathOf("deploy/operate.md"));

    /// <summary>The shell commands under each heading that has some.</summary>
    public static IReadOnlyDictionary<string, string> Commands { get; } =
        Text.Split("\n##")
            .Where(section => Block().IsMatch(section))
            .ToDictionary(
                section => section.Split('\n')[0].TrimStart('#', ' '),
                section => string.Concat(Block().Matches(section).Select(block => block.Groups[1].Value))
            );

    [GeneratedRegex("```(?:sh|bash)\n(.*?)```", RegexOptions.Singleline)]
    private static partial Regex Block();
}
