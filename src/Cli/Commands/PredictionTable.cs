using System.Globalization;
using System.Text;
using Gossip.Core;
using Gossip.Objectives.Models;
using Gossip.Topology;

namespace Gossip.Cli.Commands;

/// <summary>The predictions of a model as CSV, one line per row: the class or the numbers, the scores of classes, and the targets if they are known. Where rows are left out, the numbers of the others follow.</summary>
internal static class PredictionTable
{
    public static string Of(IPredictor model, ModelRows rows, ModelScore score)
    {
        IReadOnlyList<string> targets = model.Outputs, classes = model.Features.Classes;
        string[] predicted = model.IsClassifier || targets.Count == 1 ? ["prediction"] : [.. targets.Select(name => $"prediction_{name}")];
        string[] scores = !model.IsClassifier ? [] : targets.Count == 1 ? ["score"] : [.. classes.Select(name => $"score_{name}")];
        string[] known = !rows.IsLabelled ? [] : model.Loss is Objectives.CoxLoss ? ["target", "time"] : predicted.Length == 1 ? ["target"] : [.. targets.Select(name => $"target_{name}")];
        int[]? numbers = rows.IsKept.Contains(false) ? [.. Enumerable.Range(1, rows.IsKept.Count).Where(number => rows.IsKept[number - 1])] : null;
        StringBuilder text = new();
        text.AppendJoin(',', predicted.Concat(scores).Concat(known).Concat(numbers is null ? [] : ["row"]).Select(LineCells.Quoted)).Append('\n');
        for (int r = 0; r < score.Rows; r++)
        {
            IEnumerable<string> cells = score.Predictions[r].Select(Cell);
            if (model.IsClassifier) cells = cells.Concat(score.Scores[r].Select(Number));
            // of two classes the first is −1
            if (rows.IsLabelled) cells = cells.Concat(rows.Rows.Target(r).ToArray().Select(target => double.IsNaN(target) ? "" : model.IsClassifier ? Cell(Math.Max(0, target)) : Number(target)));
            if (numbers is not null) cells = cells.Append(Number(numbers[r]));
            text.AppendJoin(',', cells).Append('\n');
        }
        return text.ToString();

        string Cell(double value) => model.IsClassifier ? LineCells.Quoted(classes[(int)value]) : Number(value);
    }

    private static string Number(double value) => value.ToString(CultureInfo.InvariantCulture);
}
