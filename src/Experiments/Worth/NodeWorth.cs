using System.Text.Json.Serialization;

namespace Gossip.Experiments.Worth;

/// <summary>What a node's rows do for the model.</summary>
/// <param name="Node">Its name.</param>
/// <param name="Rows">How many rows it trains on.</param>
/// <param name="Worth">By how much the validation loss rises without it, to first order. Below zero, it harms.</param>
/// <param name="Retrained">The same by training again; null unless asked for.</param>
internal sealed record NodeWorth(string Node, int Rows, double Worth, double? Retrained)
{
    /// <summary>Its rows, the most harmful first. They are for this node alone, and so not in the JSON.</summary>
    [JsonIgnore]
    public IReadOnlyList<RowWorth> Own { get; init; } = [];

    /// <summary>The more exact of the two.</summary>
    internal double Best => Retrained ?? Worth;
}
