using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.Json.Nodes;
using Gossip.Core;
using Gossip.Data.Tables;

namespace Gossip.Objectives.Models;

/// <summary>
/// Predicts rows for <c>gossip.load</c> in Python, over two pipes. A message is the length of its head in four bytes, the head as JSON,
/// and then 64-bit numbers, row after row. The first answer describes the model. Both sides come from one release.
/// </summary>
internal sealed class PipedModel(IPredictor model, Stream requests, Stream answers)
{
    private const int BlockNumbers = 1 << 13;

    private IReadOnlyDictionary<string, IReadOnlyList<string>> Levels => model.Features.Matrix?.Levels ?? model.Features.Categories;

    /// <summary>Answers until the requests end. A mistake is an answer with the key <c>error</c>.</summary>
    public static void Serve(Func<IPredictor> read, Stream requests, Stream answers)
    {
        try
        {
            new PipedModel(read(), requests, answers).Serve();
        }
        catch (InputException mistake)
        {
            Write(answers, new() { ["error"] = mistake.Message }, []);
        }
    }

    private static JsonArray Texts(IEnumerable<string> texts) => new([.. texts.Select(text => JsonValue.Create(text))]);

    private static string[]? TextsOf(JsonNode? list) => list?.AsArray().Select(text => (string)text!).ToArray();

    private static void Write(Stream to, JsonObject head, ReadOnlySpan<double> numbers)
    {
        byte[] text = System.Text.Encoding.UTF8.GetBytes(head.ToJsonString());
        to.Write([.. BitConverter.GetBytes(text.Length), .. text]);
        to.Write(MemoryMarshal.AsBytes(numbers));
        to.Flush();
    }

    /// <summary>The names of the lists whose numbers are columns, such as e for e1 and e2.</summary>
    private static string[] ListsAmong(HashSet<string> columns) =>
        [
            .. from column in columns
            where column is [_, .., '1']
            let list = column[..^1]
            where columns.Contains($"{list}2") && !columns.Contains(list)
            select list,
        ];

    private void Serve()
    {
        JsonObject description = new()
        {
            ["classes"] = model.IsClassifier ? Texts(model.Features.ClassLabels) : null,
            ["has_text_labels"] = model.Features.HasTextLabels,
            ["lists"] = Texts(ListsAmong([.. model.Features.Sources])),
            ["words"] = Texts(Levels.Where(column => !column.Value.Any(Data.Formats.Codes.IsNumber)).Select(column => column.Key)),
            ["has_probabilities"] = model.Loss is LogisticLoss or { Labels: Labels.Classes },
        };
        Write(answers, description, []);
        byte[] length = new byte[sizeof(int)];
        while (requests.ReadAtLeast(length, length.Length, throwOnEndOfStream: false) == length.Length)
        {
            byte[] text = new byte[BitConverter.ToInt32(length)];
            requests.ReadExactly(text);
            JsonNode head = JsonNode.Parse(text)!;
            if ((string?)head["file"] is { } file)
                Answer(() => ModelRows.Read(file, model, model.Features.Reading with { IgnoresTargets = true }));
            else if (ReadCells(head) is var cells)
                Answer(() => ModelRows.Of(cells, model));
        }
    }

    /// <summary>Answers with the prediction and then the scores of each row; NaN for a row that cannot be predicted.</summary>
    private void Answer(Func<ModelRows> read)
    {
        try
        {
            ModelRows rows = read();
            ModelScore score = ModelScore.Of(model, rows);
            int width = model.Outputs.Count + (model.IsClassifier ? 1 : 0);
            double[] numbers = new double[rows.IsKept.Count * width];
            Array.Fill(numbers, double.NaN);
            for (int row = 0, next = 0; row < rows.IsKept.Count; row++)
            {
                if (!rows.IsKept[row])
                    continue;
                score.Predictions.Row(next).CopyTo(numbers.AsSpan(row * width));
                if (model.IsClassifier)
                    score.Scores.Row(next).CopyTo(numbers.AsSpan(row * width + 1));
                next++;
            }
            JsonObject head = new()
            {
                ["rows"] = rows.IsKept.Count,
                ["width"] = width,
                ["notes"] = Texts(rows.Notes),
            };
            Write(answers, head, numbers);
        }
        catch (InputException mistake)
        {
            Write(answers, new() { ["error"] = mistake.Message }, []);
        }
    }

    /// <summary>
    /// The names of a frame whose columns are 0, 1, 2, … in some order. Unless training had these names, they are the places of the
    /// columns, and the frame has no names if it is in that order.
    /// </summary>
    private string[]? NamesOfNumbered(string[] names)
    {
        int[] places = Array.ConvertAll(names, name => int.Parse(name, CultureInfo.InvariantCulture));
        IReadOnlyList<string> own = model.Features.Sources;
        return model.Features.HashBits is null && own.Intersect(names).Any() ? names
            : places.SequenceEqual(places.Order()) ? null
            : ModelColumns.NumbersOf([.. own]) is null ? names
            : Array.ConvertAll(places, place => $"x{place + 1}");
    }

    /// <summary>
    /// The cells of a request. Its head has <c>rows</c>, <c>width</c>, the <c>names</c> of the columns or null, and the name, first column
    /// and length of its <c>lists</c>. A column with <c>texts</c> has the place of each cell's text among them.
    /// </summary>
    private RawData ReadCells(JsonNode head)
    {
        (int rows, int width) = ((int)head["rows"]!, (int)head["width"]!);
        string[]? names = (bool?)head["numbered"] == true ? NamesOfNumbered(TextsOf(head["names"])!) : TextsOf(head["names"]);
        FeatureMap map = model.Features;
        (int Column, string[] Texts)[] ofTexts = [.. head["texts"]!.AsArray().Select(each => ((int)each![0]!, TextsOf(each[1])!))];
        IReadOnlyList<string> columns = names ?? (ofTexts.Length > 0 ? map.Sources : []);
        // Texts are read as the fields of a file are: a level stays as it is spelt, and another text may be a number.
        int[] codes = [.. ofTexts.Select(each => each.Column).Where(k => k < columns.Count && Levels.ContainsKey(columns[k]))];
        ColumnOptions options = map.Reading with { Codes = codes, KeepsSpelling = map.HashBits is not null };
        Cells cells = new(GivenRows.Title, names ?? (IReadOnlyList<string>)new NumberedNames(width), options, Cells.Record);
        cells.AddRows(rows);
        int blockRows = BlockNumbers / width + 1;
        double[] block = new double[Math.Min(rows, blockRows) * width];
        for (int row = 0; row < rows; row++)
        {
            if (row % blockRows == 0)
                requests.ReadExactly(MemoryMarshal.AsBytes(block.AsSpan(0, Math.Min(blockRows, rows - row) * width)));
            ReadOnlySpan<double> numbers = block.AsSpan(row % blockRows * width, width);
            cells.SetRow(row, 0, numbers);
            foreach ((int column, string[] texts) in ofTexts)
                if (!double.IsNaN(numbers[column]))
                    cells.SetNumberOrText(row, column, texts[(int)numbers[column]]);
        }
        IEnumerable<ListColumn> lists = head["lists"]!
            .AsArray()
            .Select(each => new ListColumn((string)each![0]!, (int)each[1]!, (int)each[2]!));
        return cells.Done(names, lastIsFirst: false) with { Lists = [.. lists] };
    }
}
