using System.CommandLine;
using Gossip.Core;
using Gossip.Dashboard.Operation;
using Gossip.Experiments;
using Gossip.Hosting.Monitoring;
using Gossip.Nodes.Cluster.Diagnostics;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Results;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip export</c>.</summary>
internal static class ExportCommand
{
    private static readonly Option<string> Out = new("--out") { Description = "The folder to write to; - writes a tar archive to standard output.", HelpName = "DIR", DefaultValueFactory = _ => "export" };
    private static readonly NodeOption Results = new("results", "DIR", "The run's output folder. Once the run has ended, its files are exported instead.");
    private static readonly Option<bool> Serve = new("--serve") { Description = "Keep running, and offer the archive at /api/export of --http." };

    /// <summary>The files of the export of a running cluster.</summary>
    private static readonly string[] s_files =
    [
        RunFolder.State, RunFolder.Metrics, RunFolder.Summary, RunFolder.Model, RunFolder.Parameters,
        RunFolder.Coefficients, RunFolder.Links,
    ];

    public static Command Create()
    {
        Command command = new("export", "Write the model and the state of a running cluster to files.") { OutsideOptions.File };
        OutsideOptions.AddTo(command);
        command.Add(Out);
        command.Add(Execution.Replace);
        command.Add(Results.Option);
        command.Add(Serve);
        foreach (NodeOption option in SiteSettings.All) command.Add(option.Option);
        command.Add(Execution.Set);
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        if (parsed.GetValue(Serve)) return Offer(parsed);
        Experiment? experiment = OutsideOptions.Experiment(parsed);
        bool isArchive = parsed.GetValue(Out) == "-";
        if (isArchive && parsed.GetValue(OutsideOptions.Json)) throw InputException.At("--json", "--out - as well", "one of the two: both write to standard output");
        if (Finished(parsed) is { } results) return Copy(parsed, results);
        bool replace = parsed.GetValue(Execution.Replace);
        return OutsideOptions.Visit(parsed, experiment, async (visit, stop) =>
        {
            OutsideMeter? meter = OutsideOptions.Meter(experiment, visit);
            ClusterStatus status = await visit.LookPastCache(ClusterExport.Apart, stop).ConfigureAwait(false);
            if (!status.Processes.IsEmpty)
            {
                RunFolder folder = new(isArchive ? Directory.CreateTempSubdirectory("gossip-export-").FullName : parsed.GetValue(Out)!);
                RunFiles.KeepStudy(folder);
                RunFiles.RefuseToReplace(folder, s_files);
                // users give their own modules this name too
                string[] ofTorch = RunFiles.IsOwn(folder, RunFolder.TorchState) ? [RunFolder.TorchState] : [];
                try
                {
                    using (FolderLock.Take(folder.Path, stop: stop))
                    using (EarlierResult earlier = ResultFiles.MakeRoom(folder.Path, [.. s_files, .. ofTorch], replace))
                    {
                        status = await ClusterExport.Write(visit, status, meter, folder, mustBeWhole: isArchive, stop);
                        earlier.Settle(endedWell: status.Silent.IsEmpty && !LacksNodes(status));
                    }
                    if (isArchive) await ResultFiles.Archive(folder.Path, Console.OpenStandardOutput(), stop).ConfigureAwait(false);
                }
                finally
                {
                    if (isArchive) Directory.Delete(folder.Path, recursive: true);
                }
                (isArchive ? Console.Error : Console.Out).WriteLine(parsed.GetValue(OutsideOptions.Json) ? status.ToJson() : $"{status.StartedNodes} of {status.Nodes} nodes at time {NumberFormat.Number(status.Time)}: {(isArchive ? "standard output" : folder.Path)}");
            }
            if (status.Edges.Concat(status.UnusedEdges).CountBy(edge => edge.LatencySeconds > 0).ToDictionary() is { Count: 2 } isTimed)
                Console.Error.WriteLine($"note: {RunFolder.Links} lacks the links that have not been timed yet ({isTimed[false]})");
            if (status.Silent.IsEmpty && LacksNodes(status))
                Console.Error.WriteLine("error: other nodes have left the cluster or have yet to join it, so the model lacks their rows");
            foreach (string lane in status.Silent) Console.Error.WriteLine($"error: the process at {lane} does not answer; its nodes are missing from the export");
            return status.Silent.IsEmpty && !LacksNodes(status) ? ExitCode.Done : ExitCode.Failed;
        });
    }

    private static bool LacksNodes(ClusterStatus status) => status.StartedNodes + status.Excluded.Length < status.Nodes;

    /// <summary>The output folder of a run that has ended, or of a script, which has no cluster to ask; else null.</summary>
    private static string? Finished(ParseResult parsed)
    {
        if (Results.Of(parsed) is not { } folder) return null;
        bool hasCluster = OutsideOptions.HasSeeds(parsed) || (parsed.GetValue(OutsideOptions.File) ?? OutsideOptions.InvitationOfEnvironment) is not null;
        if (hasCluster && !(File.Exists(Path.Combine(folder, RunFolder.Summary)) && ResultFiles.IsOfThisJob(folder))) return null;
        if (!Directory.Exists(folder)) throw InputException.At(Results.Place(parsed), $"'{folder}', which is no folder", "the run's output folder");
        ResultFiles.Require(folder);
        return folder;
    }

    private static int Copy(ParseResult parsed, string results)
    {
        string target = parsed.GetValue(Out)!;
        if (target == "-") ResultFiles.Archive(results, Console.OpenStandardOutput(), default).GetAwaiter().GetResult();
        else ResultFiles.Copy(results, target, parsed.GetValue(Execution.Replace));
        if (parsed.GetValue(OutsideOptions.Json)) Console.Out.WriteLine(System.Text.Json.JsonSerializer.Serialize(new { results }));
        else (target == "-" ? Console.Error : Console.Out).WriteLine($"wrote the files of {results}, last changed at {ResultFiles.LastChange(results):u}, to {(target == "-" ? "standard output" : target)}");
        return ExitCode.Done;
    }

    /// <summary>Serves the archive until a signal comes.</summary>
    private static int Offer(ParseResult parsed)
    {
        using Signals signals = new();
        using Health health = new();
        health.Trust();
        Lock asking = new();
        ExportRoom download = new() { Prepare = (scratch, stop) => Task.Run(() => Finished(parsed) ?? Running(scratch, stop), stop) };
        using TemporaryPageHost page = TemporaryPageHost.Start(SiteSettings.OrDefault(parsed), [download, new HealthRoom(health)]);
        signals.First.Wait();
        return ExitCode.Done;

        string Running(string scratch, CancellationToken stop)
        {
            // visitors of one process have one name, so they take turns
            using Lock.Scope turn = asking.EnterScope();
            int code = OutsideOptions.Visit(parsed, null, async (visit, _) =>
            {
                await ExportRoom.OfCluster(visit, scratch, stop).ConfigureAwait(false);
                return ExitCode.Done;
            });
            return code == ExitCode.Done ? scratch : throw new RunFailedException("the run has no result yet, and none of its processes answers");
        }
    }
}
