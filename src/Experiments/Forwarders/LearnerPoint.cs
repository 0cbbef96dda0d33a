using System.ComponentModel;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Report;

namespace Gossip.Experiments.Online;

/// <summary>The earlier form of a <see cref="Row"/> of learners on a graph.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct LearnerPoint(
    double Time,
    long Rounds,
    double Loss,
    double Regret,
    double Least,
    double Most,
    double Alone,
    double Dynamic,
    double DynamicAlone,
    double Consensus,
    long Communications,
    long Bytes
)
{
    public MetricPoint AsMetric => new(Time, Rounds, Communications, double.NaN, double.NaN, double.NaN, Consensus, double.NaN);

    public static implicit operator LearnerPoint(Row row) =>
        new(
            row["time"],
            row.Count("rounds"),
            row["loss"],
            row["regret"],
            row["regret_min"],
            row["regret_max"],
            row["regret_without_gossip"],
            row["dynamic_regret"],
            row["dynamic_regret_without_gossip"],
            row["consensus_distance"],
            row.Count("exchanges"),
            row.Count("bytes_sent")
        );
}
