namespace Gossip.Objectives.Contracts;

/// <summary>Rows whose gradients and measures a device sums.</summary>
internal interface IGradientsOnDevice : IScoredRows
{
    /// <summary>Whether the device has computed a wrong gradient, and runs only because its user trusts it.</summary>
    bool HasFailedCheck { get; }

    /// <summary>sum ← sum + scale·Σ ∇φᵣ(x) over some rows, or over all where none are given. Returns Σ φᵣ(x) if that is wanted, else NaN.</summary>
    double AddGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> sum, RowSumOptions options = default);

    /// <summary>Whether all scores of a classifier come from here, and none from the host.</summary>
    bool ScoresForHost { get; }

    /// <summary>For a classifier: how many rows of each class x takes for each class, [known, predicted].</summary>
    double[] Confusion(ReadOnlySpan<double> x);

    /// <summary>x ← x·R in float64, for a square R. Both are given row after row. Returns false where that is left to the host.</summary>
    bool TryMultiply(Span<double> x, Lazy<double[]> r, int width) => false;
}
