using System.CommandLine;
using Gossip.Core;
using Gossip.Experiments.Listing;
using Gossip.Runs.Results;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip list</c>.</summary>
internal static class ListCommand
{
    private static readonly Argument<string?> Name = new("NAME") { Description = "A method, an optimizer or another choice; a key that takes one, such as method.server; a section of the file; or graphs.", Arity = ArgumentArity.ZeroOrOne };

    private static readonly Option<bool> AsSchema = new("--schema") { Description = "Print the JSON Schema of experiment and sweep files, for completion and checks in editors." };

    private static readonly Option<bool> AllKeys = new("--keys") { Description = "Print every key of an experiment file, with its default and its meaning." };

    private static readonly Option<string?> Svg = new("--svg") { Description = "With graphs: draw the gallery of all families.", HelpName = "FILE" };

    public static Command Create()
    {
        Command command = new("list", "List the choices of an experiment file, and the keys of each choice.") { Name, AllKeys, AsSchema, Svg };
        command.SetAction(Run);
        return command;
    }

    private static void Run(ParseResult parsed)
    {
        if (OutputFile.Of(parsed, Svg, FileMark.Picture) is { } gallery)
            gallery.Write(parsed.GetValue(Name) == GraphGallery.Name ? GraphGallery.Svg() : throw new InputException("--svg draws only the graph families; use 'gossip list graphs --svg FILE'"));
        Console.Out.Write(parsed.GetValue(AsSchema) ? Schema.Text() : parsed.GetValue(AllKeys) ? ListText.Keys() : ListText.Of(parsed.GetValue(Name)));
    }
}
