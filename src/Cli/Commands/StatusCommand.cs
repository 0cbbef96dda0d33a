using System.CommandLine;
using Gossip.Experiments;
using Gossip.Hosting.Monitoring;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip status</c>.</summary>
internal static class StatusCommand
{
    private static readonly TimeSpan Apart = TimeSpan.FromSeconds(2);

    public static Command Create()
    {
        Command command = new("status", "Show the state of a running cluster and its problems.") { OutsideOptions.File };
        OutsideOptions.AddTo(command);
        command.Add(Execution.Set);
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        Experiment? experiment = OutsideOptions.Experiment(parsed);
        return OutsideOptions.Visit(parsed, experiment, async (visit, stop) =>
        {
            OutsideMeter? meter = OutsideOptions.Meter(experiment, visit);
            ClusterStatus status = await visit.LookPastCache(Apart, stop).ConfigureAwait(false);
            if (meter?.Measure(await visit.Ask(allRows: false, stop).ConfigureAwait(false)) is { } point) status = status with { Error = point["relative_squared_distance"] };
            Console.Out.WriteLine(parsed.GetValue(OutsideOptions.Json) ? status.ToJson() : StatusText.Of(status, parsed.GetValue(App.Verbose)));
            return status.Healthy ? ExitCode.Done : ExitCode.Failed;
        });
    }
}
