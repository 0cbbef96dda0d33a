using System.CommandLine;
using System.Text.Json;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Figures;
using Gossip.Experiments.Inspection;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Results;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip data</c>.</summary>
internal static class DataCommand
{
    private static readonly JsonSerializerOptions s_json = new() { WriteIndented = true, NewLine = "\n", PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower };

    private static readonly Argument<string> File = new("FILE") { Description = "A data file, a folder of them, or an experiment file (.yaml)." };

    private static readonly Option<string?> Nodes = new("--nodes") { Description = "Split the rows of a data file over N nodes.", HelpName = "N" };

    private static readonly Option<string?> Split = new("--split") { Description = "How to split them, as in problem.split: iid, sorted, dirichlet, quantity or classes.", HelpName = "KIND" };

    private static readonly Option<bool> Sums = new("--sums") { Description = "For an experiment with a file per node: write counts and means of each column, which other machines need instead of the rows." };

    private static readonly Option<string?> Out = new("--out") { Description = "Draw the rows of each node by class, as .svg, .pdf or .png.", HelpName = "FILE.svg" };

    public static Command Create()
    {
        Command command = new("data", "Show how a data file is read, and which rows each node gets.") { File, Nodes, Split, Execution.Set, Sums, Out, Options.Json };
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        string file = parsed.GetValue(File)!;
        Options.RefuseAsArgument(file, parsed.CommandResult.Command);
        OutputFile? drawn = OutputFile.Of(parsed, Out, FileMark.Picture);
        bool isExperiment = Path.GetExtension(file) is ".yaml" or ".yml";
        List<Change> changes = [.. (parsed.GetValue(Execution.Set) ?? []).Select(Change.OfOption)];
        string? nodes = parsed.GetValue(Nodes);
        if (nodes is not null && isExperiment) throw InputException.At("--nodes", $"'{nodes}'", "a data file: an experiment defines its nodes");
        if (nodes is not null) changes.Add(new("clients.count", nodes, "--nodes"));
        if (parsed.GetValue(Split) is { } split) changes.Add(new("problem.split", split, "--split"));
        if (parsed.GetValue(Sums))
        {
            if (!isExperiment) throw InputException.At("--sums", $"'{file}'", "an experiment file, which says how rows are prepared");
            foreach (string written in ProgressView.Watch("data", "reading the data", (told, stop) => DataInspection.WriteSums(Experiment.Read(file, changes), new(told, stop)))) Console.Out.WriteLine(written);
            return ExitCode.Done;
        }
        DataInspection data = ProgressView.Watch("data", "reading the data", (told, stop) => isExperiment
            ? DataInspection.Of(Experiment.Read(file, changes), new(told, stop))
            : DataInspection.Of(file, changes, new(told, stop)));
        if (drawn is not null && data.Shares is null) throw InputException.At("--out", "no nodes", "--nodes N as well: the picture shows the rows of each node");
        drawn?.Write(path => FigureFile.Write(path, SharePicture.Svg(Path.GetFileName(data.File), data.Shares!, data.Labels)));
        foreach (string note in data.Notes) Console.Error.WriteLine($"note: {note}");
        Console.Out.WriteLine(parsed.GetValue(Options.Json) ? JsonSerializer.Serialize(data, s_json) : InspectionText.Of(data));
        return ExitCode.Done;
    }
}
