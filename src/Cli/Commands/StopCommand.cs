using System.CommandLine;
using System.Text.Json;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip stop</c>.</summary>
internal static class StopCommand
{
    public static Command Create()
    {
        Command command = new("stop", "Stop a running cluster: all its processes save their state and exit with code 0. Sites write their results first.") { OutsideOptions.File };
        OutsideOptions.AddTo(command);
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed) => OutsideOptions.Visit(parsed, OutsideOptions.Experiment(parsed), async (visit, stop) =>
    {
        string[] all = [.. (await visit.Ask(Detail.Counts, stop).ConfigureAwait(false)).Select(r => r.Name)];
        IReadOnlyList<string> left = await visit.Stop(stop).ConfigureAwait(false);
        string[] stopped = [.. all.Except(left)];
        if (parsed.GetValue(OutsideOptions.Json)) Console.Out.WriteLine(JsonSerializer.Serialize(new { stopped, left }));
        else Console.Out.WriteLine($"stopped: {(stopped.Length == 1 ? "1 process has" : $"{stopped.Length} processes have")} left");
        if (left.Count == 0) return ExitCode.Done;
        Console.Error.WriteLine($"error: no sign that these ended: {string.Join(", ", left)} (frozen or unreachable?)");
        return ExitCode.Failed;
    });
}
