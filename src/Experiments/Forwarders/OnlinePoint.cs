using System.ComponentModel;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Report;

namespace Gossip.Experiments.Online;

/// <summary>The earlier form of a <see cref="Row"/> of a single learner.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct OnlinePoint(
    long Round,
    double Loss,
    double Regret,
    double HindsightRegret,
    double DynamicRegret,
    double Bound,
    double LinearRegret,
    double PathBound,
    double Variance,
    double Variation
)
{
    public MetricPoint AsMetric => new(Round, Round, 0, double.NaN, double.NaN, double.NaN, 0, double.NaN);

    public static implicit operator OnlinePoint(Row row) =>
        new(
            row.Count("round"),
            row["loss"],
            row["regret"],
            row["regret_hindsight"],
            row["dynamic_regret"],
            row["bound"],
            row["linear_regret"],
            row["path_bound"],
            row["gradient_variance"],
            row["gradient_variation"]
        );
}
