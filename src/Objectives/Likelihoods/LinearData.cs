namespace Gossip.Objectives.Likelihoods;

/// <summary>Rows with their linear loss, as a device is given them.</summary>
/// <param name="Table">The features and targets.</param>
/// <param name="Loss">The loss.</param>
/// <param name="Classes">The classes of softmax; other losses ignore it.</param>
internal sealed record LinearData(Table Table, RowsLoss Loss, int Classes)
{
    /// <summary>The predictions of a row.</summary>
    public int Outputs => Loss.Labels == Labels.Classes ? Classes : Table.Outputs;

    /// <summary>The columns that a fit keeps, ascending; null for all.</summary>
    public int[]? Columns { get; init; }

    /// <summary>See <see cref="FitRows.Offsets"/>.</summary>
    public double[]? Offsets { get; init; }

    /// <summary>See <see cref="FitRows.Weights"/>.</summary>
    public double[]? Weights { get; init; }
}
