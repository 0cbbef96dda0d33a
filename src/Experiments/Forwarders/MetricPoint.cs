using System.ComponentModel;
using Gossip.Experiments.Measures;

namespace Gossip.Experiments.Report;

/// <summary>The earlier form of a <see cref="Row"/> of a run on a graph.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct MetricPoint(
    double Time,
    long Gradients,
    long Communications,
    double Error,
    double MeanSquaredDistance,
    double Suboptimality,
    double ConsensusDistance,
    double Bound
)
{
    public long Bytes { get; init; }

    public double WallTime { get; init; } = double.NaN;

    public Score Score { get; init; } = Score.None;

    public static implicit operator MetricPoint(Row row) =>
        new(
            row["time"],
            row.Count("gradients"),
            row.Count("exchanges"),
            row["relative_squared_distance"],
            row["mean_squared_distance"],
            row["suboptimality"],
            row["consensus_distance"],
            row["bound"]
        )
        {
            Bytes = row.Count("bytes"),
            WallTime = row["simulated_time"],
            Score = new(row["loss"], row["accuracy"], row["test_loss"], row["test_accuracy"]),
        };
}
