using Gossip.Core;
using Gossip.Methods.Federated;
using Gossip.Objectives;

namespace Gossip.Experiments.Settings;

/// <summary>The section <c>problem.split</c>: which rows of one data file each node gets.</summary>
public sealed record SplitSettings(
    [Key("iid (default) | sorted (by label) | dirichlet (mixtures of labels) | quantity (sizes) | classes (few labels per node)")] SplitKind Kind = SplitKind.Iid,
    [Key("concentration; with smaller values, nodes differ more", Above = 0, Beside = "kind: dirichlet | kind: quantity")] double Alpha = 0.5,
    [Key("the fraction of the rows per node, summing to 1; default: random fractions", Beside = "kind: quantity", Without = "alpha")]
    IReadOnlyList<double>? Shares = null,
    [Key("the number of labels per node", Least = 1, Beside = "kind: classes")] int Classes = 2) : IChecked
{
    /// <inheritdoc/>
    public IEnumerable<Mistake> Mistakes() => Shares is null ? [] : new GivenWeights(Shares).Mistakes();
}
