using System.Text.Json;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Streams;

/// <summary>What an online learner says of a row.</summary>
public sealed record Prediction
{
    private Prediction(double[] values) => Values = values;

    /// <summary>The predicted number. For <c>logistic</c> it is the probability of the second class, and for <c>softmax</c> the number of the likeliest class.</summary>
    public double Value => Values[0];

    /// <summary>The same for each target, where a row has several.</summary>
    public IReadOnlyList<double> Values { get; }

    /// <summary>The label of the likeliest class; null where the targets are numbers.</summary>
    public string? Label { get; private init; }

    /// <summary>The probability of each class by its label; null unless the loss is <c>logistic</c> or <c>softmax</c>.</summary>
    public IReadOnlyDictionary<string, double>? Probabilities => Shares is null ? null : Classes.Zip(Shares).ToDictionary();

    private IReadOnlyList<string> Classes { get; init; } = [];

    private double[]? Shares { get; init; }

    private bool IsText { get; init; }

    /// <summary>A prediction of numbers alone.</summary>
    internal static Prediction OfValues(double[] values) => new(values);

    /// <summary>The prediction from the scores ⟨a, x⟩ of a row, one for each output of the model.</summary>
    internal static Prediction Of(double[] scores, RowLoss loss, LiveClasses? classes)
    {
        double[] values = new double[loss.Outputs];
        for (int output = 0; output < values.Length; output++)
            values[output] = loss.Predict(scores, [1], output);
        if (classes is null)
            return new(values);
        IReadOnlyList<string> names = classes.Names;
        return new(values)
        {
            Classes = names,
            IsText = classes.AreTexts,
            Label = names[Models.ModelScore.ClassOf(scores)],
            Shares =
                loss is LogisticRowLoss ? [1 - values[0], values[0]]
                : scores.Length > 1 ? Models.ModelScore.Shares(scores)
                : null,
        };
    }

    /// <summary>Writes the keys <c>prediction</c> and <c>probabilities</c> into an open object.</summary>
    internal void WriteTo(Utf8JsonWriter json)
    {
        json.WritePropertyName("prediction"u8);
        if (IsText)
            json.WriteStringValue(Label);
        else if (Values.Count == 1)
            Write(json, Value);
        else
        {
            json.WriteStartArray();
            foreach (double value in Values)
                Write(json, value);
            json.WriteEndArray();
        }
        if (Shares is null)
            return;
        json.WriteStartObject("probabilities"u8);
        for (int k = 0; k < Shares.Length; k++)
        {
            json.WritePropertyName(Classes[k]);
            Write(json, Shares[k]);
        }
        json.WriteEndObject();
    }

    /// <summary>Writes a number, or null where JSON has none for it.</summary>
    internal static void Write(Utf8JsonWriter json, double number)
    {
        if (double.IsFinite(number))
            json.WriteNumberValue(number);
        else
            json.WriteNullValue();
    }
}
