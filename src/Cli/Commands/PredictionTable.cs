using System.Globalization;
using System.Text;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Models;
using Gossip.Topology.Files;

namespace Gossip.Cli.Commands;

/// <summary>
/// The predictions of a model as CSV, with a line for each row of the files: the class or the numbers, the scores of classes, and the
/// targets if they are known. If some rows have no prediction, their fields are empty, and all lines are numbered.
/// </summary>
internal static class PredictionTable
{
    /// <summary>The table, which ends with the columns <paramref name="names"/>, whose fields are <paramref name="copied"/>.</summary>
    public static string Of(IPredictor model, ModelRows rows, ModelScore score, string[] names, string[][] copied)
    {
        IReadOnlyList<string> targets = model.Outputs, classes = model.Features.Classes;
        string[] predicted = model.IsClassifier || targets.Count == 1 ? ["prediction"] : [.. targets.Select(name => $"prediction_{name}")];
        string[] scores = !model.IsClassifier ? [] : targets.Count == 1 ? ["score"] : [.. classes.Select(name => $"score_{name}")];
        string[] known = !rows.IsLabelled ? [] : model.Loss is CoxLoss ? ["target", "time"] : predicted.Length == 1 ? ["target"] : [.. targets.Select(name => $"target_{name}")];
        string[] ofModel = [.. predicted, .. scores, .. known];
        bool isNumbered = rows.IsKept.Contains(false);
        string[] own = isNumbered ? [.. ofModel, "row"] : ofModel;
        StringBuilder text = new();
        text.AppendJoin(',', own.Concat(names.Select(name => own.Contains(name) ? $"{name}_kept" : name)).Select(LineCells.Quoted));
        text.Append('\n');
        for (int row = 0, next = 0; row < rows.IsKept.Count; row++)
        {
            IEnumerable<string> cells = rows.IsKept[row] ? Predicted(next++) : ofModel.Select(_ => "");
            if (isNumbered) cells = cells.Append(Number(row + 1));
            if (names.Length > 0) cells = cells.Concat(copied[row].Select(LineCells.Quoted));
            text.AppendJoin(',', cells).Append('\n');
        }
        return text.ToString();

        IEnumerable<string> Predicted(int r)
        {
            IEnumerable<string> cells = score.Predictions[r].Select(Cell);
            if (model.IsClassifier) cells = cells.Concat(score.Scores[r].Select(Number));
            return rows.IsLabelled ? cells.Concat(rows.Rows.Target(r).ToArray().Select(Target)) : cells;
        }

        // of two classes the first is −1
        string Target(double target) => double.IsNaN(target) ? "" : model.IsClassifier ? Cell(Math.Max(0, target)) : Number(target);

        string Cell(double value) => model.IsClassifier ? LineCells.Quoted(model.Features.ClassLabels[(int)value]) : Number(value);
    }

    private static string Number(double value) => value.ToString(CultureInfo.InvariantCulture);
}
