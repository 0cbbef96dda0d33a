using System.Text.Json.Nodes;
using Gossip.Data.Formats;
using Gossip.Data.Tables;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Models;

/// <summary>What a caller wants to know of each row.</summary>
internal enum Asked
{
    /// <summary>The number of its class, or a number for each target.</summary>
    Predictions,

    /// <summary>The probability of each class.</summary>
    Probabilities,

    /// <summary>The model's outputs, before the loss has turned them into anything.</summary>
    Outputs,
}

/// <summary>A model that predicts the rows of a calling program, with the numbers of <c>gossip score</c>. Threads may share it.</summary>
internal sealed class HeldModel(IPredictor model)
{
    private readonly Streams.RowLoss? _loss = model.Loss is CoxLoss ? null : ModelScore.LossOf(model);

    /// <summary>Whether the numbers of a row without names are its features as they stand.</summary>
    private readonly bool _takesNumbers =
        model is TrainedModel { Units: [], Features: { Matrix: null, HashBits: null, Ranges: null, Categories.Count: 0 } map }
        && map.Kinds?.Count is null or 0
        && map.Sources.Count == map.Columns.Count
        && (ModelColumns.NumbersOf([.. map.Columns])?.SequenceEqual(Enumerable.Range(0, map.Columns.Count)) ?? true);

    public IPredictor Model => model;

    /// <summary>What the caller must know to hand rows over, and to read the answers.</summary>
    public static JsonObject Describe(IPredictor model)
    {
        FeatureMap map = model.Features;
        IEnumerable<string> words = (map.Matrix?.Levels ?? map.Categories)
            .Where(column => !column.Value.Any(Codes.IsNumber))
            .Select(column => column.Key);
        return new()
        {
            ["outputs"] = model.Outputs.Count,
            ["classes"] = model.IsClassifier ? Texts(map.ClassLabels) : null,
            ["has_text_labels"] = map.HasTextLabels,
            ["has_probabilities"] = model.Loss is LogisticLoss or { Labels: Labels.Classes },
            ["lists"] = Texts(map.Columns is NumberedNames ? ["x"] : ListsAmong([.. map.Sources])),
            ["words"] = Texts(words),
        };
    }

    /// <summary>Writes equally many numbers for each row, NaN for one that cannot be predicted, and returns the notes.</summary>
    /// <param name="numbers">The rows as they are lent, if they have no names and no texts; else null.</param>
    /// <param name="read">Reads the rows by the rules for files.</param>
    /// <param name="asked">What is written.</param>
    /// <param name="to">Where to.</param>
    public IReadOnlyList<string> Predict(RowNumbers? numbers, Func<ModelRows> read, Asked asked, Span<double> to)
    {
        // A gap or an infinite number shows in the outputs of its row, so no pass has to look for them.
        if (_takesNumbers && numbers is { Rows: > 0 } && numbers.Width == model.Features.Columns.Count)
        {
            RowOutputs plain = model.Predict(new(GivenRows.Title, model.Features.Columns, numbers, new double[numbers.Rows]));
            if (plain.AreFinite())
            {
                Write(plain, isKept: null, asked, to);
                return [];
            }
        }
        ModelRows rows = read();
        RowOutputs found = rows.Rows.Rows == 0 ? new(0, 0) : model.Predict(rows.Rows);
        Write(found, [.. rows.IsKept], asked, to);
        return rows.Notes;
    }

    private static JsonArray Texts(IEnumerable<string> texts) => new([.. texts.Select(text => JsonValue.Create(text))]);

    /// <summary>The names of the lists whose numbers are columns, such as e for e1 and e2.</summary>
    private static string[] ListsAmong(HashSet<string> columns) =>
        [.. columns.Where(column => column is [_, .., '1']).Select(column => column[..^1]).Where(list => IsList(list, columns))];

    private static bool IsList(string name, HashSet<string> columns) => columns.Contains($"{name}2") && !columns.Contains(name);

    private void Write(RowOutputs found, bool[]? isKept, Asked asked, Span<double> to)
    {
        int rows = isKept?.Length ?? found.Count;
        int width = to.Length / rows;
        bool isClassifier = model.IsClassifier;
        for (int row = 0, next = 0; row < rows; row++)
        {
            Span<double> line = to.Slice(row * width, width);
            if (isKept?[row] == false)
            {
                line.Fill(double.NaN);
                continue;
            }
            Span<double> outputs = found.Row(next++);
            if (asked == Asked.Outputs || _loss is null)
                outputs.CopyTo(line);
            else if (asked == Asked.Probabilities)
                WriteProbabilities(outputs, line);
            else if (isClassifier)
                line[0] = ModelScore.ClassOf(outputs);
            else
                for (int o = 0; o < width; o++)
                    line[o] = _loss.Predict(outputs, [1], o);
        }
    }

    private void WriteProbabilities(ReadOnlySpan<double> outputs, Span<double> line)
    {
        ModelScore.WriteScores(outputs, _loss!, line[^outputs.Length..]);
        if (outputs.Length == 1)
            line[0] = 1 - line[1];
    }
}
