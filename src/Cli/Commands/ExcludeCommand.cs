using System.CommandLine;
using System.Text.Json;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Config;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip exclude</c>.</summary>
internal static class ExcludeCommand
{
    private static readonly Argument<string> Nodes = new("NODES") { Description = "The numbers of nodes or clients, such as 3 or 0-1,7." };

    public static Command Create()
    {
        Command command = new("exclude", "Take nodes out of a running cluster, as if they had died.") { Nodes };
        OutsideOptions.AddTo(command);
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed) => OutsideOptions.Visit(parsed, null, async (visit, stop) =>
    {
        if (await visit.Ask(Detail.Counts, stop).ConfigureAwait(false) is [{ AllNodes: var all }, ..] && NodeList.Parse(parsed.GetValue(Nodes)!, all, "NODES", $"the run has {all}") is var excluded
            && await visit.Tell(OperatorCommand.Exclude(excluded), stop).ConfigureAwait(false))
        {
            Console.Out.WriteLine(parsed.GetValue(OutsideOptions.Json) ? JsonSerializer.Serialize(new { excluded }) : $"excluded: {NodeList.Text(excluded)}");
            return ExitCode.Done;
        }
        Console.Error.WriteLine("error: no process took the order");
        return ExitCode.Failed;
    });
}
