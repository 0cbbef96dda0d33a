using System.ComponentModel;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Report;

namespace Gossip.Experiments.Federated;

/// <summary>The earlier form of a <see cref="Row"/> of a federated run.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct FederatedPoint(
    double Time,
    long Rounds,
    long Updates,
    long Gradients,
    double Loss,
    double Accuracy,
    double Error,
    double SquaredDistance,
    double Suboptimality
)
{
    public double Consensus { get; init; } = double.NaN;

    public double TestLoss { get; init; } = double.NaN;

    public double TestAccuracy { get; init; } = double.NaN;

    public MetricPoint AsMetric =>
        new(Time, Gradients, Updates, Error, SquaredDistance, Suboptimality, Consensus, double.NaN)
        {
            Score = new(Loss, Accuracy, TestLoss, TestAccuracy),
        };

    public static implicit operator FederatedPoint(Row row) =>
        new(
            row["time"],
            row.Count("rounds"),
            row.Count("updates"),
            row.Count("gradients"),
            row["loss"],
            row["accuracy"],
            row["relative_squared_distance"],
            row["mean_squared_distance"],
            row["suboptimality"]
        )
        {
            Consensus = row["consensus_distance"],
            TestLoss = row["test_loss"],
            TestAccuracy = row["test_accuracy"],
        };
}
