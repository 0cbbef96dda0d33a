using System.Text.Json.Nodes;
using Gossip.Cli.Commands;
using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Data.Formats;
using Gossip.Experiments;
using Gossip.Experiments.Inspection;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Objectives.Models;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Resolving;

namespace Gossip.Cli.Library;

/// <summary>
/// Python's <c>gossip.fit</c>. It chooses nothing itself: the experiment is that of <c>gossip new</c>, and runs as any other does.
/// The answer <c>needs_worker</c> asks for the same call in a worker, and with a folder.
/// </summary>
internal static class FitCall
{
    /// <summary>What stands for the paths of the lent tables.</summary>
    public const string Rows = "(X, y)",
        TestRows = "the test rows";

    private const string File = "fit.yaml",
        Stem = "fit-rows";

    private static Answer NeedsWorker => new(new() { ["needs_worker"] = true });

    public static Answer Fit(Request request, CancellationToken stop)
    {
        JsonNode head = request.Head;
        string[] changes = Request.TextsOf(head["changes"]);
        bool isApart = (bool?)head["is_apart"] == true;
        if (!isApart && changes.Select(Change.OfOption).Any(change => change.IsWithin(PluginKey.Name)))
            return NeedsWorker;
        using LentTables tables = new(request);
        LentTable rows = tables.Of(head["rows"]!, Rows);
        LentTable? test = head["test"] is { } given ? tables.Of(given, TestRows) : null;
        return (string?)head["folder"] is { } folder
            ? InFolder(rows, test, changes, folder, new(isApart, (bool?)head["replace"] == true), stop)
            : InMemory(rows, test, changes, stop);
    }

    private static Answer InMemory(LentTable rows, LentTable? test, string[] changes, CancellationToken stop)
    {
        LentTable.Lend(test is null ? [rows] : [rows, test]);
        Experiment experiment = ExperimentOf(Rows, test?.Name, changes, File, stop).Experiment;
        // Only the files of a run can say what a private model may be used for.
        if (!StaysInCaller(experiment) || experiment is not { Privacy: null, EachModel: [] })
            return NeedsWorker;
        TrainingResult result = Trainer.Run(experiment, new() { Describes = false }, stop);
        if (result.Model is not { } model)
            return NeedsWorker;
        MemoryStream file = new();
        ModelFile.Write(file, ModelFile.TreeOf(model));
        JsonObject head = new() { ["model"] = HeldModel.Describe(model), ["notes"] = Notes(result.Notes, result.Summary) };
        return new(head, file.GetBuffer().AsMemory(0, (int)file.Length));
    }

    private static Answer InFolder(LentTable rows, LentTable? test, string[] changes, string folder, Place place, CancellationToken stop)
    {
        string path = Path.Combine(folder, File);
        if (System.IO.File.Exists(path) && !DiskFile.ReadText(path).Contains(Stem, StringComparison.Ordinal))
            throw InputException.At("out", $"'{path}', which no fit has written", "another folder");
        string data = Path.GetFileName(LentFile.Write(rows, Path.Combine(folder, Stem)));
        string? ofTest = test is null ? null : LentFile.Write(test, Path.Combine(folder, "fit-test"));
        (Experiment experiment, Func<string> text) = ExperimentOf(data, ofTest, changes, path, stop);
        if (!place.IsApart && !StaysInCaller(experiment))
            return NeedsWorker;
        AtomicFile.Write(path, text());
        List<string> notes = [];
        _ = FormulaGuard.Begin(false);
        Summary summary = Runner
            .Run(
                experiment,
                new()
                {
                    Folder = Path.Combine(folder, "run"),
                    Replace = place.Replaces,
                    Notice = notes.Add,
                    Cluster = new() { Command = Execution.OwnCommand() },
                    Stop = stop,
                }
            )
            .Summary;
        return ExitCode.Of(summary) == ExitCode.Done
            ? new(new() { ["notes"] = Notes(notes, summary) })
            : throw new RunFailedException($"{summary.Name}: {summary.Outcome}");
    }

    private static (Experiment Experiment, Func<string> Text) ExperimentOf(
        string data,
        string? test,
        string[] changes,
        string path,
        CancellationToken stop
    )
    {
        FirstExperiment first = new(data, Target: null)
        {
            Method = FirstExperiment.MethodIn(changes.Select(Change.OfOption)),
            Changes = test is null ? changes : [.. changes, $"problem.test={YamlText.Flow(test)}"],
        };
        return first.ForRun(path, new Survey(new(Stop: stop)));
    }

    /// <summary>Libtorch, other programs and clusters bring libraries, signals and threads that no host should have to bear.</summary>
    private static bool StaysInCaller(Experiment experiment) =>
        experiment is { Runtime.Kind: RuntimeSettings.Sequential, Problem: { Network: null, Program: null, Device: null or "cpu" } }
        && !experiment.Source.Has("problem.devices");

    private static JsonArray Notes(IEnumerable<string> notes, Summary summary) =>
        Answer.Texts(notes.Append(summary.Advice).OfType<string>().Distinct());

    /// <summary>Whether this process is a worker, and whether an earlier result in the folder may be deleted.</summary>
    private sealed record Place(bool IsApart, bool Replaces);
}
