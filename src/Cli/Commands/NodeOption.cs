using System.CommandLine;
using Gossip.Experiments.Cluster.Node;
using Gossip.Nodes.Wire;

namespace Gossip.Cli.Commands;

/// <summary>An option that an environment variable can give too: <c>--data-port</c> and <c>GOSSIP_DATA_PORT</c>. Both may have an old name, which is still read.</summary>
internal sealed class NodeOption
{
    private readonly string[] _names;

    public NodeOption(string name, string argument, string description, string? also = null)
    {
        _names = also is null ? [name] : [name, also];
        Option = new($"--{name}", [.. _names.Skip(1).Select(old => $"--{old}")]) { Description = description, HelpName = argument };
    }

    public Option<string?> Option { get; }

    /// <summary>The name whose variable has a value, or null.</summary>
    private string? Set => _names.FirstOrDefault(name => ProcessSettings.ValueOf(name) is not null);

    /// <summary>What was given; null where neither was, or an empty text.</summary>
    public string? Of(ParseResult parsed) =>
        parsed.GetValue(Option) is { Length: > 0 } given ? given : Set is { } name ? ProcessSettings.ValueOf(name) : null;

    /// <summary>Where it was given, for messages.</summary>
    public string Place(ParseResult parsed) => parsed.GetValue(Option) is not { Length: > 0 } && Set is { } name ? ProcessSettings.VariableOf(name) : Option.Name;

    /// <summary>A port, 0 where none was given: any free one.</summary>
    public int Port(ParseResult parsed) => ProcessSettings.Port(Of(parsed), Place(parsed));
}
