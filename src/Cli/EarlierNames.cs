using System.CommandLine;
using Gossip.Core;

namespace Gossip.Cli;

/// <summary>Tells whoever types the earlier name of a command or of an option what it is called today.</summary>
internal static class EarlierNames
{
    private static readonly Dictionary<string, string> s_commands = new()
    {
        ["predict"] = "forecast",
        ["plan"] = "optimize-rates",
        ["sdp"] = "optimize-rates",
        ["certify"] = "verify-plan",
    };

    private static readonly (string Command, string Was, string Now)[] s_options =
    [
        ("node", "--data-port", "--port"),
        ("node", "--lane-port", "--port"),
        ("join", "--data-port", "--port"),
        ("join", "--lane-port", "--port"),
        ("dashboard", "--endpoints", "--seeds"),
        ("dashboard", "--lanes", "--seeds"),
    ];

    /// <summary>The mistake of a command line with an earlier name; null without one.</summary>
    public static InputException? In(ParseResult parsed)
    {
        Command command = parsed.CommandResult.Command;
        if (command is RootCommand)
            return parsed.UnmatchedTokens is [var word, ..] && s_commands.TryGetValue(word, out string? today)
                ? InputException.At($"gossip {word}", "an earlier name", $"'gossip {today}'")
                : null;
        // The parser may have taken an unknown option for an argument, so all words count.
        string[] words = [.. parsed.Tokens.Select(token => token.Value.Split('=', ':')[0])];
        foreach ((string owner, string was, string now) in s_options)
            if (owner == command.Name && words.Contains(was))
                return InputException.At(was, "an earlier name", $"'{now}'");
        return words.Contains("--reading") && command.Name is "graph" or "optimize-rates" or "design"
            ? InputException.At("--reading", "an option of earlier releases", "no such option: there is one set of rules")
            : null;
    }
}
