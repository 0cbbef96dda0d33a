using System.CommandLine;
using Gossip.Experiments.Cluster.Node;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip devices</c>: the helper of <c>gossip cluster</c> that owns the GPUs before and after the nodes do.</summary>
internal static class DevicesCommand
{
    public static Command Create()
    {
        Command command = new(DeviceServer.Command, "Compute on the GPUs for the launcher that has started this process.")
        {
            Hidden = true,
        };
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        // The launcher hears Ctrl-C too, and still has its last model measured.
        using Signals signals = new();
        DeviceServer.Help(Console.Error.WriteLine);
        return ExitCode.Done;
    }
}
