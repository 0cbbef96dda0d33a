using System.CommandLine;
using Gossip.Experiments;
using Gossip.Experiments.Outside;
using Gossip.Experiments.Running;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip export</c>.</summary>
internal static class ExportCommand
{
    private static readonly TimeSpan Apart = TimeSpan.FromSeconds(1);
    private static readonly Option<string> Out = new("--out") { Description = "The folder to write to.", HelpName = "DIR", DefaultValueFactory = _ => "export" };

    public static Command Create()
    {
        Command command = new("export", "Write the current state of a running cluster to files.") { OutsideOptions.File };
        OutsideOptions.AddTo(command);
        command.Add(Out);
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
            ClusterStatus status = await visit.Look(Apart, stop).ConfigureAwait(false);
            if (!status.Processes.IsEmpty)
            {
                RunFolder folder = new(parsed.GetValue(Out)!);
                using FolderLock held = FolderLock.Take(folder.Path, stop: stop);
                status = await ClusterExport.Write(visit, status, meter, folder, stop).ConfigureAwait(false);
                Console.Out.WriteLine(parsed.GetValue(OutsideOptions.Json) ? status.ToJson() : $"{status.NodeList.Length} of {status.Nodes} nodes at time {NumberFormat.Number(status.Time)}: {folder.Path}");
                if (meter is null && status.Epsilon is not null) Console.Error.WriteLine($"note: 'gossip export FILE' also writes {RunFolder.Model}, with its epsilon");
            }
            foreach (string lane in status.Silent) Console.Error.WriteLine($"error: the process at {lane} does not answer; its nodes are missing from the export");
            return status.Silent.IsEmpty ? ExitCode.Done : ExitCode.Failed;
        });
    }
}
