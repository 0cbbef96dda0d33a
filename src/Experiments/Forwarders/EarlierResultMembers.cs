using System.ComponentModel;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Report;

namespace Gossip.Experiments.Running;

/// <summary>Earlier members of summaries, measurements and progress.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierResultMembers
{
    extension(Summary summary)
    {
        public double? DynamicRegretAlone => summary.DynamicRegretWithoutGossip;

        public double? ExpectedRate => summary.ForecastRate;

        public IReadOnlyList<string>? HeldBack => summary.SlowdownCauses;

        public IReadOnlyList<double>? MeanIterate => summary.AveragedModel;

        public double? MeasuredRate => summary.ConvergenceRate;

        public double? PredictedRate => summary.ProvenRate;

        public double? RegretAlone => summary.RegretWithoutGossip;

        public double? RegretLeast => summary.RegretMin;

        public double? RegretMost => summary.RegretMax;

        public IReadOnlyList<double>? SurrogateWeights => summary.EffectiveClientWeights;

        public double? WallTime => summary.SimulatedTime;
    }

    extension(Row row)
    {
        public long Gradients => row.Count("gradients", "rounds", "round");

        public long Communications => row.Count("exchanges");

        public long Bytes => row.Count("bytes", "bytes_sent");

        public double Error => row["relative_squared_distance"];

        public double MeanSquaredDistance => row["mean_squared_distance"];

        public double Suboptimality => row["suboptimality"];

        public double ConsensusDistance => row["consensus_distance"];

        public double Bound => row["bound"];

        public double WallTime => row["simulated_time"];

        public Score Score => ((MetricPoint)row).Score;
    }

    extension(Progress progress)
    {
        public double Error => progress.Value;

        public bool IsFederated => progress.Words.Events == "updates";

        public bool IsOnline => progress.Words.Clock == "round";

        public bool IsLoss => progress.Words.Measured == "loss";
    }

    extension(StopReason)
    {
        public static StopReason Clocks => StopReason.EventsExhausted;

        public static StopReason Stopped => StopReason.StoppedByOperator;
    }
}
