using Gossip.Objectives.Models;

namespace Gossip.Objectives;

/// <summary>What some nodes know of a problem: their own objectives, and the constants that all share.</summary>
/// <param name="Objectives">One for each of the nodes asked for, in their order.</param>
/// <param name="Mu">μ of the whole problem.</param>
/// <param name="L">L of the whole problem.</param>
/// <param name="Start">x0 of each of these nodes, where the data came with one.</param>
/// <param name="Notes">What a user should know about the data, a sentence each.</param>
public sealed record LocalProblem(IReadOnlyList<IObjective> Objectives, double Mu, double L, double[][]? Start, IReadOnlyList<string> Notes)
{
    /// <summary>What the steps of all nodes follow from.</summary>
    public Curvature Curvature { get; init; } = new(Mu, L);

    /// <summary>What the numbers of a model stand for; null where there are no rows.</summary>
    public FeatureMap? Features { get; init; }

    /// <summary>d.</summary>
    public int Dimension => Objectives[0].Dimension;

    /// <summary>The part of a whole problem that belongs to some nodes.</summary>
    public static LocalProblem Of(Problem whole, IReadOnlyList<int> own) =>
        new([.. own.Select(node => whole.Objectives[node])], whole.Mu, whole.L, whole.Start is { } x0 ? [.. own.Select(node => x0[node])] : null, whole.Notes) { Curvature = whole.Curvature, Features = whole.Features };
}
