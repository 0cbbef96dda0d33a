using System.Collections.Concurrent;
using System.Text;
using System.Text.Json.Nodes;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Tables;
using Gossip.Objectives.Models;
using Gossip.Runs.Building;

namespace Gossip.Cli.Library;

/// <summary>
/// What Python's <c>fit</c> and <c>predict</c> call, inside their own process or in a worker. Several threads may call at once.
/// A failure is an answer with the key <c>error</c>.
/// </summary>
internal static class Calls
{
    /// <summary>The models that the caller has loaded, by the numbers that it has given them.</summary>
    private static readonly ConcurrentDictionary<long, HeldModel> s_models = [];

    public static Answer AnswerTo(Request request, CancellationToken stop)
    {
        try
        {
            foreach (JsonNode? model in request.Head["forget"]?.AsArray() ?? [])
                s_models.TryRemove((long)model!, out _);
            return (string?)request.Head["call"] switch
            {
                "fit" => FitCall.Fit(request, stop),
                "keep" => Keep(request),
                "load" => Load(request),
                _ => Predict(request),
            };
        }
        catch (Exception error)
        {
            bool isExpected = error is InputException or RunFailedException or IOException or OperationCanceledException;
            return new(new() { ["error"] = isExpected ? error.Message : $"unexpected {error.GetType().Name}: {error.Message}" });
        }
        finally
        {
            LentTable.Lend([]);
        }
    }

    /// <summary>Writes a table into a file.</summary>
    private static Answer Keep(Request request)
    {
        using LentTables tables = new(request);
        return new(new() { ["path"] = LentFile.Write(tables.Of(request.Head["rows"]!, FitCall.Rows), (string)request.Head["stem"]!) });
    }

    /// <summary>Reads a model from the bytes of its file, or else from a path, and describes it.</summary>
    private static Answer Load(Request request)
    {
        string path = (string)request.Head["path"]!;
        IPredictor model = request.Head["file"] is { } file
            ? ModelFile.Parse(Encoding.UTF8.GetString(request[file].As<byte>().Span).TrimStart('\uFEFF'), path)
            : TrainedModels.Read(path);
        s_models[(long)request.Head["model"]!] = new(model);
        return new(HeldModel.Describe(model));
    }

    private static unsafe Answer Predict(Request request)
    {
        HeldModel held = s_models[(long)request.Head["model"]!];
        using LentTables tables = new(request);
        (RowNumbers? numbers, Func<ModelRows> read) = RowsOf(request.Head["rows"]!, tables, held.Model);
        LentBuffer result = request[request.Head["result"]];
        Span<double> to = new((double*)result.Address, result.As<double>().Length);
        return new(new() { ["notes"] = Answer.Texts(held.Predict(numbers, read, (Asked)(int)request.Head["asked"]!, to)) });
    }

    private static (RowNumbers? Numbers, Func<ModelRows> Read) RowsOf(JsonNode rows, LentTables tables, IPredictor model)
    {
        if (rows["matrix"] is null)
            return (rows["sparse"] is { } sparse ? tables.Unsorted(sparse) : null, ReadAsFile);
        NewCells cells = new(tables.MatrixOf(rows["matrix"]!), rows["names"] is { } names ? Request.TextsOf(names) : null)
        {
            AreNumbered = (bool?)rows["numbered"] == true,
            Texts = [.. (rows["texts"]?.AsArray() ?? []).Select(each => ((int)each![0]!, Request.TextsOf(each[1])))],
            Lists = [.. (rows["lists"]?.AsArray() ?? []).Select(each => new ListColumn((string)each![0]!, (int)each[1]!, (int)each[2]!))],
        };
        bool isInOrder = cells.Names is null || (!cells.AreNumbered && cells.Names.SequenceEqual(model.Features.Columns));
        bool isPlain = isInOrder && cells is { Texts: [], Lists: [] };
        return (isPlain ? new RowView(new LentCells(cells.Matrix, []), cells.Matrix.Width) : null, () => cells.For(model));

        ModelRows ReadAsFile()
        {
            LentTable.Lend([tables.Of(rows, Gossip.Objectives.GivenRows.Title)]);
            return ModelRows.Read(Gossip.Objectives.GivenRows.Title, model, model.Features.Reading with { IgnoresTargets = true });
        }
    }
}
