using System.Globalization;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Models;
using Gossip.Topology.Files;

namespace Gossip.Cli.Commands;

/// <summary>
/// The predictions of a model as CSV, with a line for each row of the files: the class or the numbers, the scores of classes, and the
/// targets if they are known. If some rows have no prediction, their fields are empty, and all lines are numbered.
/// </summary>
internal sealed class PredictionTable(IPredictor model, ModelRows rows, ModelScore score, TextWriter to)
{
    /// <summary>The field of each class, from the first row that has it; null for a model of numbers.</summary>
    private readonly string?[]? _labels = model.IsClassifier ? new string[model.Features.ClassLabels.Count] : null;
    private bool _isInLine;

    /// <summary>Writes the table. It ends with the columns <paramref name="names"/>, whose fields are <paramref name="copied"/>.</summary>
    public void Write(string[] names, string[][] copied)
    {
        string[] ofModel = ColumnsOfModel();
        bool isNumbered = rows.IsKept.Contains(false);
        string[] own = isNumbered ? [.. ofModel, "row"] : ofModel;
        EndLine([.. own, .. names.Select(name => own.Contains(name) ? $"{name}_kept" : name)]);
        for (int row = 0, next = 0; row < rows.IsKept.Count; row++)
        {
            if (rows.IsKept[row]) AddPrediction(next++);
            else Add(new string(',', ofModel.Length - 1));
            if (isNumbered) Add(row + 1);
            EndLine(names.Length > 0 ? copied[row] : []);
        }
    }

    private string[] ColumnsOfModel()
    {
        IReadOnlyList<string> targets = model.Outputs, classes = model.Features.Classes;
        string[] predicted = model.IsClassifier || targets.Count == 1 ? ["prediction"] : [.. targets.Select(name => $"prediction_{name}")];
        string[] scores = !model.IsClassifier ? [] : targets.Count == 1 ? ["score"] : [.. classes.Select(name => $"score_{name}")];
        string[] known = !rows.IsLabelled ? [] : model.Loss is CoxLoss ? ["target", "time"] : predicted.Length == 1 ? ["target"] : [.. targets.Select(name => $"target_{name}")];
        return [.. predicted, .. scores, .. known];
    }

    private void AddPrediction(int row)
    {
        foreach (double prediction in score.Predictions.Row(row)) AddOutcome(prediction);
        foreach (double share in score.Scores.Row(row)) Add(share);
        foreach (double target in rows.IsLabelled ? rows.Rows.Target(row) : [])
        {
            if (double.IsNaN(target)) Add("");
            else AddOutcome(target);
        }
    }

    private void AddOutcome(double outcome)
    {
        // of two classes the first target is −1
        int place = (int)Math.Max(0, outcome);
        if (_labels is null) Add(outcome);
        else Add(_labels[place] ??= LineCells.Quoted(model.Features.ClassLabels[place]));
    }

    private void Add(double number)
    {
        Span<char> digits = stackalloc char[32];
        _ = number.TryFormat(digits, out int length, provider: CultureInfo.InvariantCulture);
        Add(digits[..length]);
    }

    private void Add(ReadOnlySpan<char> field)
    {
        if (_isInLine) to.Write(',');
        to.Write(field);
        _isInLine = true;
    }

    private void EndLine(string[] texts)
    {
        foreach (string text in texts) Add(LineCells.Quoted(text));
        to.Write('\n');
        _isInLine = false;
    }
}
