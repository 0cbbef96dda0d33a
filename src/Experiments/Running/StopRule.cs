using Gossip.Experiments.Measures;

namespace Gossip.Experiments.Running;

/// <summary>Decides whether a measurement ends a run, in one process, on a cluster and at sites.</summary>
/// <param name="experiment">The experiment.</param>
/// <param name="patience">Seconds for which a run may stay beyond <see cref="Divergence.Above"/> before it has diverged.</param>
internal sealed class StopRule(Experiment experiment, double patience = 0)
{
    /// <summary>The patience in real time: a cluster that was too fast for a moment slows down, and comes back.</summary>
    public const double RealTimePatience = 30;

    /// <summary>The column of the bound that stands for the error where nobody knows the optimum.</summary>
    public const string ErrorBound = "error_bound";

    private double? _farSince;

    /// <summary>The key of <c>stop</c> that a measurement has reached, apart from the time; null for none.</summary>
    public StopReason? Reached(Row now) =>
        now["relative_squared_distance", ErrorBound] <= experiment.Stop.Error ? StopReason.Error
        : experiment.Stop.IsReached(now) ? StopReason.Goal
        : null;

    /// <summary>Why the run ends with a measurement; null while it goes on. No run ends well while it is beyond the limit.</summary>
    /// <param name="start">The first measurement.</param>
    /// <param name="now">The measurement.</param>
    /// <param name="largest">The model's largest entry. It counts where no loss and no error may be used.</param>
    /// <param name="otherwise">Why the run ends if it has not diverged; null for no reason.</param>
    /// <param name="seconds">The time of the measurement, for the patience.</param>
    public StopReason? Verdict(Row start, Row now, Func<double> largest, StopReason? otherwise, double seconds = 0)
    {
        bool isMeasured = !double.IsNaN(start["loss"]) || !double.IsNaN(start["relative_squared_distance"]);
        double size = isMeasured && !experiment.HasSecretNoise ? Divergence.Of(start, now) : largest();
        if (size <= Divergence.Above)
        {
            _farSince = null;
            return otherwise;
        }
        _farSince ??= seconds;
        return otherwise is not null || !double.IsFinite(size) || seconds - _farSince >= patience ? StopReason.Diverged : null;
    }
}
