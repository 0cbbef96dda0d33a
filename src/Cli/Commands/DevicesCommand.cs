using System.CommandLine;
using Gossip.Hosting.Launch;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip devices</c>: makes trials on the GPUs for <c>gossip cluster</c>, before the members start.</summary>
internal static class DevicesCommand
{
    public static Command Create()
    {
        Command command = new(TrialProcess.Command, "Make trials on the GPUs for the launcher that has started this process.")
        {
            Hidden = true,
        };
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        // The launcher hears Ctrl-C too, and then ends this process.
        using Signals signals = new();
        TrialProcess.Answer(Console.In, Console.Out, Console.Error.WriteLine);
        return ExitCode.Done;
    }
}
