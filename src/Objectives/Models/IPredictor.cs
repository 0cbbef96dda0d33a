using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Models;

/// <summary>A trained model of rows. It takes columns as they are in files, whatever training did to them.</summary>
internal interface IPredictor
{
    /// <summary>What it was trained for; says what its numbers mean.</summary>
    RowsLoss Loss { get; }

    /// <summary>What training did to the columns, and the labels of classes.</summary>
    FeatureMap Features { get; }

    /// <summary>The names of its numbers: of each class a score, of two the second's alone; else one for each target.</summary>
    IReadOnlyList<string> Outputs { get; }

    /// <summary>Whether it predicts classes.</summary>
    bool IsClassifier => Loss is { Labels: Labels.Signs or Labels.Classes } and not CoxLoss;

    /// <summary>Its numbers for each row.</summary>
    RowOutputs Predict(Table rows);

    /// <summary>Adds what turns 32-bit <see cref="OnnxGraph.Features"/> into its numbers, one for each class even of two, and returns their name.</summary>
    string AddTo(OnnxGraph graph);
}
