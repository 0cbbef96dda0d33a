using System.CommandLine;
using Gossip.Core;
using Gossip.Experiments.Inspection;
using Gossip.Objectives;
using Gossip.Objectives.Models;
using Gossip.Runs.Building;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Results;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip score</c>.</summary>
internal static class ScoreCommand
{
    private static readonly Argument<string> Model = new("MODEL") { Description = "The folder of a run, or its model.json." };

    private static readonly Argument<string?> Data = new("DATA") { Description = "A file with rows, or a folder of such files. Columns are found by name.", Arity = ArgumentArity.ZeroOrOne };

    private static readonly Option<string?> Out = new("--out") { Description = "Write the prediction for each row as CSV.", HelpName = "FILE" };

    private static readonly Option<string[]> Keep = new("--keep")
    {
        Description = "Copy a column of DATA, such as an id, to the end of the predictions. May be repeated.",
        HelpName = "COLUMN",
    };

    private static readonly Option<string?> Onnx = new("--onnx") { Description = "Write the model as ONNX; DATA is optional then.", HelpName = "FILE" };

    public static Command Create()
    {
        Command command = new("score", "Predict the rows of a file with a trained model, and measure the predictions.")
        {
            Model,
            Data,
            Execution.Set,
            Out,
            Keep,
            Onnx,
            Options.Json,
        };
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        try
        {
            return Score(parsed);
        }
        catch (OutOfMemoryException) when (parsed.GetValue(Data) is { } data)
        {
            throw InputException.At(data, "more rows than fit in memory with their predictions", "fewer; score the file in parts");
        }
    }

    private static int Score(ParseResult parsed)
    {
        string file = parsed.GetValue(Model)!;
        string? data = parsed.GetValue(Data);
        foreach (string? argument in (string?[])[file, data]) Options.RefuseAsArgument(argument, parsed.CommandResult.Command);
        OutputFile? predictions = OutputFile.Of(parsed, Out, FileMark.Predictions), onnx = OutputFile.Of(parsed, Onnx, FileMark.Onnx);
        if (data is null && (onnx is null || predictions is not null)) throw InputException.At("DATA", "nothing", "a file with rows");
        string[] kept = [.. (parsed.GetValue(Keep) ?? []).Distinct()];
        if (kept.Length > 0 && predictions is null) throw InputException.At("--out", "nothing", "a file for the columns of --keep");
        string[][] copied = [];
        (IPredictor model, ModelRows? rows, ModelScore? score) = ProgressView.Watch("score", "reading", (told, _) =>
        {
            IPredictor read = TrainedModels.Read(file);
            if (data is null) return (read, null, null);
            ColumnOptions options = OptionsOf(read, data, [.. (parsed.GetValue(Execution.Set) ?? []).Select(Change.OfOption)]);
            ModelRows found = ModelRows.Read(data, read, options);
            if (kept.Length > 0) copied = CopiedColumns.Read(data, kept, options);
            told("predicting");
            return (read, (ModelRows?)found, (ModelScore?)ModelScore.Of(read, found));
        });
        onnx?.Write(path => AtomicFile.WriteBytes(path, to => to.Write(OnnxFile.ToBytes(model))));
        if (rows is null || score is null)
        {
            Console.Out.WriteLine($"model: {Execution.Shown(parsed.GetValue(Onnx)!)}");
            return ExitCode.Done;
        }
        using ProgressView view = new();
        foreach (string note in rows.Notes) view.Note(note);
        predictions?.Write(path => AtomicFile.Write(path, to => new PredictionTable(model, rows, score, to).Write(kept, copied)));
        ScoreFacts facts = ScoreFacts.Of(model, score);
        Console.Out.WriteLine(parsed.GetValue(Options.Json) ? facts.ToJson() : facts.ToText());
        return ExitCode.Done;
    }

    /// <summary>Keys replace the model's way to read a table. An encoding says nothing about the columns, so it is only added.</summary>
    private static ColumnOptions OptionsOf(IPredictor model, string data, Change[] changes) =>
        changes switch
        {
            [] => model.Features.Reading,
            [{ Path: "problem.encoding" }] => model.Features.Reading with { Encoding = DataInspection.OptionsFor(data, changes).Encoding },
            _ => DataInspection.OptionsFor(data, changes),
        };
}
