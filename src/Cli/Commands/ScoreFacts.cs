using System.Text.Json;
using System.Text.Json.Serialization;
using Gossip.Objectives.Models;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Cli.Commands;

/// <summary>What <c>gossip score</c> prints. Keys that do not apply are omitted.</summary>
internal sealed record ScoreFacts
{
    private static readonly JsonSerializerOptions s_options = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    public required int Rows { get; init; }
    /// <summary>The rows with an outcome, where only some have one.</summary>
    public int? MeasuredRows { get; init; }

    public required string LossName { get; init; }

    /// <summary>The mean over the rows, without the quadratic term of training.</summary>
    public double? Loss { get; init; }
    public double? Accuracy { get; init; }
    public double? R2 { get; init; }
    public double? Rmse { get; init; }
    public double? Concordance { get; init; }

    /// <summary>The labels of the classes, in the order of the confusion matrix.</summary>
    public IReadOnlyList<string>? Classes { get; init; }

    /// <summary>Rows of each class (down) by the class that was predicted (across).</summary>
    public IReadOnlyList<long[]>? ConfusionMatrix { get; init; }

    public static ScoreFacts Of(IPredictor model, ModelScore score) => new()
    {
        Rows = score.Rows,
        MeasuredRows = score.MeasuredRows > 0 && score.MeasuredRows < score.Rows ? score.MeasuredRows : null,
        LossName = model.Loss.Name,
        Loss = Known(score.Loss),
        Accuracy = Known(score.Accuracy),
        R2 = Known(score.R2),
        Rmse = Known(score.Rmse),
        Concordance = Known(score.Concordance),
        Classes = model.IsClassifier ? model.Features.Classes : null,
        ConfusionMatrix = score.Confusion,
    };

    public string ToJson() => JsonSerializer.Serialize(this, s_options);

    public string ToText()
    {
        FactTable table = new FactTable().Line("rows", $"{Rows}");
        if (MeasuredRows is { } measured) table.Line("measured", $"{measured}");
        if (Loss is { } loss) table.Line("loss", $"{NumberFormat.Number(loss)} ({LossName})");
        if (Accuracy is { } accuracy) table.Line("accuracy", NumberFormat.Number(accuracy));
        if (R2 is { } r2) table.Line("R²", NumberFormat.Number(r2));
        if (Rmse is { } rmse) table.Line("RMSE", NumberFormat.Number(rmse));
        if (Concordance is { } concordance) table.Line("concordance", NumberFormat.Number(concordance));
        if (ConfusionMatrix is not { } confusion) return table.ToString();
        int width = Math.Max(confusion.Max(row => row.Max(count => $"{count}".Length)), Classes!.Max(name => name.Length)) + 2;
        table.Line("predicted", string.Concat(Classes!.Select(name => name.PadLeft(width))));
        for (int c = 0; c < confusion.Count; c++) table.Line($"class {Classes![c]}", string.Concat(confusion[c].Select(count => $"{count}".PadLeft(width))));
        return table.ToString();
    }

    private static double? Known(double value) => double.IsFinite(value) ? value : null;
}
