using System.CommandLine;
using System.Formats.Tar;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Outside;
using Gossip.Experiments.Running;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip export</c>.</summary>
internal static class ExportCommand
{
    private static readonly TimeSpan Apart = TimeSpan.FromSeconds(1);
    private static readonly Option<string> Out = new("--out") { Description = "The folder to write to; - writes a tar archive to standard output.", HelpName = "DIR", DefaultValueFactory = _ => "export" };

    public static Command Create()
    {
        Command command = new("export", "Write the model and the state of a running cluster to files.") { OutsideOptions.File };
        OutsideOptions.AddTo(command);
        command.Add(Out);
        command.Add(Execution.Set);
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        Experiment? experiment = OutsideOptions.Experiment(parsed);
        bool isArchive = parsed.GetValue(Out) == "-";
        if (isArchive && parsed.GetValue(OutsideOptions.Json)) throw InputException.At("--json", "--out - as well", "one of the two: both write to standard output");
        return OutsideOptions.Visit(parsed, experiment, async (visit, stop) =>
        {
            OutsideMeter? meter = OutsideOptions.Meter(experiment, visit);
            ClusterStatus status = await visit.Look(Apart, stop).ConfigureAwait(false);
            if (!status.Processes.IsEmpty)
            {
                RunFolder folder = new(isArchive ? Directory.CreateTempSubdirectory("gossip-export-").FullName : parsed.GetValue(Out)!);
                try
                {
                    using (FolderLock.Take(folder.Path, stop: stop)) status = await ClusterExport.Write(visit, status, meter, folder, stop).ConfigureAwait(false);
                    if (isArchive) await TarFile.CreateFromDirectoryAsync(folder.Path, Console.OpenStandardOutput(), includeBaseDirectory: false, stop).ConfigureAwait(false);
                }
                finally
                {
                    if (isArchive) Directory.Delete(folder.Path, recursive: true);
                }
                (isArchive ? Console.Error : Console.Out).WriteLine(parsed.GetValue(OutsideOptions.Json) ? status.ToJson() : $"{status.NodeList.Length} of {status.Nodes} nodes at time {NumberFormat.Number(status.Time)}: {(isArchive ? "standard output" : folder.Path)}");
            }
            foreach (string lane in status.Silent) Console.Error.WriteLine($"error: the process at {lane} does not answer; its nodes are missing from the export");
            return status.Silent.IsEmpty ? ExitCode.Done : ExitCode.Failed;
        });
    }
}
