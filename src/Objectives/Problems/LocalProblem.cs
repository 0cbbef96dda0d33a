using Gossip.Objectives.Losses;
using Gossip.Objectives.Models;

namespace Gossip.Objectives.Problems;

/// <summary>What some nodes know of a problem: their own objectives, and the constants that all share.</summary>
/// <param name="Objectives">One for each of the nodes asked for, in their order.</param>
/// <param name="Mu">μ of the whole problem.</param>
/// <param name="L">L of the whole problem.</param>
/// <param name="Start">x0 of each of these nodes, where the data came with one.</param>
/// <param name="Notes">What a user should know about the data, a sentence each.</param>
internal sealed record LocalProblem(
    IReadOnlyList<IObjective> Objectives,
    double Mu,
    double L,
    double[][]? Start,
    IReadOnlyList<string> Notes)
{
    /// <summary>What the steps of all nodes follow from.</summary>
    public Curvature Curvature { get; init; } = new(Mu, L);

    /// <summary>What the numbers of a model stand for; null where there are no rows.</summary>
    public FeatureMap? Features { get; init; }

    /// <summary>The loss of rows that the objectives are made of; null for other objectives.</summary>
    internal RowsLoss? OfRows { get; init; }

    /// <summary>The loss of the test rows that count here; null where there are none. Test rows that every process has count at node 0.</summary>
    internal TestSet? Test { get; init; }

    /// <summary>The rows of all nodes that have told them; null where none has.</summary>
    internal IReadOnlyDictionary<int, long>? RowsByNode { get; init; }

    /// <summary>The problem of these nodes by themselves, with the constants of the whole.</summary>
    internal Problem ToProblem() =>
        new(Objectives, Mu, L, curvature: Curvature) { Start = Start, Notes = Notes, Features = Features, OfRows = OfRows, TestSet = Test };

    /// <summary>d.</summary>
    public int Dimension => Objectives[0].Dimension;

    /// <summary>The part of a whole problem that belongs to some nodes.</summary>
    public static LocalProblem Of(Problem whole, IReadOnlyList<int> own) =>
        new(
            [.. own.Select(node => whole.Objectives[node])],
            whole.Mu,
            whole.L,
            whole.Start is { } x0 ? [.. own.Select(node => x0[node])] : null,
            whole.Notes)
        {
            RowsByNode = WeightedRows.RowsOf(whole.Objectives),
            Curvature = whole.Curvature,
            Features = whole.Features,
            OfRows = whole.OfRows,
            Test = own.Contains(0) ? whole.TestSet : null,
        };
}
