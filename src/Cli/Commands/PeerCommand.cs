using System.CommandLine;
using System.Text;
using Gossip.Peers;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip peer</c>: the node beside a training loop in Python, which starts it.</summary>
internal static class PeerCommand
{
    public static Command Create()
    {
        Command command = new("peer", "Serve the training loop that has started this process.") { Hidden = true };
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        ClusterProcess.PrepareThreads();
        UTF8Encoding text = new(encoderShouldEmitUTF8Identifier: false);
        PipedLoop.Serve(new StreamReader(Console.OpenStandardInput(), text), new StreamWriter(Console.OpenStandardOutput(), text));
        return ExitCode.Done;
    }
}
