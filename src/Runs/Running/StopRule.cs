using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;

namespace Gossip.Runs.Running;

/// <summary>Decides whether a measurement ends a run, in one process, on a cluster and at sites.</summary>
/// <param name="experiment">The experiment.</param>
internal sealed class StopRule(Experiment experiment)
{
    /// <summary>The column of the bound that stands for the error where nobody knows the optimum.</summary>
    public const string ErrorBound = "error_bound";

    /// <summary>The key of <c>stop</c> that a measurement has reached, apart from the time; null for none.</summary>
    public StopReason? Reached(Row now) =>
        now["relative_squared_distance", ErrorBound] <= experiment.Stop.Error ? StopReason.Error
        : experiment.Stop.IsReached(now) ? StopReason.Goal
        : null;

    /// <summary>Why the run ends with a measurement; null while it goes on. A run beyond <see cref="Divergence.Above"/> has diverged, and so has one that ends far above its first loss.</summary>
    /// <param name="start">The first measurement.</param>
    /// <param name="now">The measurement.</param>
    /// <param name="largest">The model's largest entry. It counts where no loss and no error may be used.</param>
    /// <param name="otherwise">Why the run ends if it has not diverged; null for no reason.</param>
    public StopReason? Verdict(Row start, Row now, Func<double> largest, StopReason? otherwise)
    {
        bool isMeasured = !double.IsNaN(start["loss"]) || !double.IsNaN(start["relative_squared_distance"]);
        double size = isMeasured && !experiment.HasSecretNoise ? Divergence.Of(start, now) : largest();
        bool hasFailed = IsPlannedEnd(otherwise, now) && HasOvershot(start, now);
        return size <= Divergence.Above && !hasFailed ? otherwise : StopReason.Diverged;
    }

    /// <summary>Whether a run ends by its time or by a count, which says nothing of its model.</summary>
    public bool IsPlannedEnd(StopReason? reason, Row last) =>
        reason == StopReason.Time || (reason == StopReason.Goal && experiment.Stop.Reached(last) is { IsCount: true });

    /// <summary>
    /// Whether a given step size has left the loss far above its start. With default steps such a rise passes, and with noise or lies
    /// it is what the run measures. Those runs end with a warning instead.
    /// </summary>
    private bool HasOvershot(Row start, Row end) =>
        IsFarAbove(start, end)
        && experiment is { Privacy: null, Nodes.Attack: null }
        && (experiment.Profile.StepSize ?? experiment.Profile.Local?.Rate) is not null;

    /// <summary>Where no loss is measured, the model must be ten times as far from the optimum. A start from a file may be arbitrarily near it.</summary>
    private bool IsFarAbove(Row start, Row end) =>
        double.IsNaN(start["loss"])
            ? end["relative_squared_distance"] > 100 && experiment.Start.From is StartSettings.Auto or StartSettings.Origin
            : end["loss"] - start["loss"] > Math.Max(1, Math.Abs(start["loss"]));
}
