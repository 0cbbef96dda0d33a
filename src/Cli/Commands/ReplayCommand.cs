using System.CommandLine;
using Gossip.Experiments;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip replay</c>.</summary>
internal static class ReplayCommand
{
    private static readonly Argument<string> Folder = new("DIR") { Description = "The folder of a run." };

    public static Command Create()
    {
        Command command = new("replay", "Repeat a run and compare every bit, or show the first difference.") { Folder, Options.Json };
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        string folder = parsed.GetValue(Folder)!;
        Options.RefuseAsArgument(folder, parsed.CommandResult.Command);
        ReplayVerdict verdict = ProgressView.Watch("replay", "reading", (told, stop) => Replay.Of(folder, progress => told(ProgressView.Words(progress)), told, stop));
        Console.Out.WriteLine(parsed.GetValue(Options.Json) ? verdict.ToJson() : verdict.Text);
        if (parsed.GetValue(App.Verbose) && !parsed.GetValue(Options.Json) && !verdict.Interrupted) Console.Out.WriteLine($"digest: {verdict.Digest}");
        return verdict.Interrupted ? ExitCode.Interrupted : verdict.Equal ? ExitCode.Done : ExitCode.Failed;
    }
}
