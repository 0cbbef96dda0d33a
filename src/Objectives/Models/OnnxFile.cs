using System.Globalization;
using Gossip.Core;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Models;

/// <summary>
/// A model as ONNX, for programs that run models: from <c>features</c>, 32-bit floats with a row for each sample and a column for each feature,
/// to <c>prediction</c>, and for classes also to <c>probabilities</c> (<c>scores</c> for a loss without probabilities).
/// </summary>
internal static class OnnxFile
{
    /// <summary>Of the format and of the standard operators; old enough for all that is in use.</summary>
    private const long Format = 7, Operators = 13;

    /// <summary>The file's bytes.</summary>
    public static byte[] ToBytes(IPredictor model)
    {
        OnnxGraph graph = new();
        (FeatureMap features, bool isClassifier) = (model.Features, model.IsClassifier);
        graph.Declare(OnnxGraph.Features, OnnxGraph.Single, features.Columns.Count, isInput: true);
        string numbers = model.AddTo(graph);
        bool hasShares = model.Loss is SoftmaxLoss or LogisticLoss;
        string told = hasShares ? graph.Add("Softmax", [numbers], ("axis", 1)) : isClassifier || model.Loss.Response == ResponseFunction.Identity ? numbers
            : graph.Add(model.Loss.Response.OnnxOperator ?? throw InputException.At("--onnx", $"a model of the loss {model.Loss.Name}", "one whose predictions ONNX can compute"), [numbers]);
        string name = !isClassifier ? "prediction" : hasShares ? "probabilities" : "scores";
        graph.Add("Cast", [told], name, ("to", OnnxGraph.Single));
        if (isClassifier)
        {
            long[]? labels = WholeNumbers(features.Classes);
            graph.Add("Gather", [labels is null ? graph.Constant(features.Classes) : graph.Constant(labels), graph.Add("ArgMax", [numbers], ("axis", 1), ("keepdims", 0))], "prediction");
            graph.Declare("prediction", labels is null ? OnnxGraph.Text : OnnxGraph.Int64);
        }
        graph.Declare(name, OnnxGraph.Single, isClassifier ? features.Classes.Count : model.Outputs.Count);
        return new ProtobufMessage().Add(1, Format).Add(2, "gossip").Add(7, graph.Named("gossip")).Add(8, new ProtobufMessage().Add(1, "").Add(2, Operators))
            .Add(14, new ProtobufMessage().Add(1, OnnxGraph.Features).Add(2, string.Join(',', features.Columns))).ToArray();
    }

    /// <summary>The labels, where all are whole numbers.</summary>
    private static long[]? WholeNumbers(IReadOnlyList<string> classes)
    {
        long[] numbers = new long[classes.Count];
        for (int c = 0; c < numbers.Length; c++)
            if (!long.TryParse(classes[c], NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out numbers[c])) return null;
        return numbers;
    }
}
