using System.CommandLine;
using Gossip.Hosting.Node;

namespace Gossip.Cli.Commands;

/// <summary>An option that an environment variable can give too: <c>--public-host</c> and <c>GOSSIP_PUBLIC_HOST</c>.</summary>
internal sealed class NodeOption(string name, string argument, string description)
{
    public Option<string?> Option { get; } = new($"--{name}") { Description = description, HelpName = argument };

    /// <summary>What was given; null where neither was, or an empty text.</summary>
    public string? Of(ParseResult parsed) => parsed.GetValue(Option) is { Length: > 0 } given ? given : ProcessSettings.ValueOf(name);

    /// <summary>Where it was given, for messages.</summary>
    public string Place(ParseResult parsed) =>
        parsed.GetValue(Option) is not { Length: > 0 } && ProcessSettings.ValueOf(name) is not null
            ? ProcessSettings.VariableOf(name)
            : Option.Name;

    /// <summary>A port, 0 where none was given: any free one.</summary>
    public int Port(ParseResult parsed) => ProcessSettings.Port(Of(parsed), Place(parsed));
}
