using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Runs.Support;

namespace Gossip.Runs.Running;

/// <summary>
/// Tells from its measurements why a server that adds stale updates has not arrived. A client's update is not zero at the optimum, so
/// every update kicks the model. With long steps the model circles for ever, and with short ones it stands almost still.
/// </summary>
internal static class StaleUpdates
{
    /// <summary>The error above which a model's distance from the optimum is more than a tenth of that at the start.</summary>
    public const double LargeError = 0.01;

    /// <summary>A model that stays below this error has settled: its distance is a thousandth of the first one.</summary>
    private const double Settled = 1e-6;

    /// <summary>A shorter run is a trial, which nobody expects to arrive.</summary>
    private const double LeastTime = 20;

    /// <summary>The remedy for a run that ended far from its optimum. The <paramref name="usual"/> one stays only while the loss still falls.</summary>
    public static string Remedy(Experiment experiment, Outcome run, string usual)
    {
        if (!experiment.Profile.HasAsynchronousRounds)
            return usual;
        double[] losses = [.. run.Shown.Skip((run.Shown.Count - 1) / 2).Select(row => row["loss"])];
        bool stillFalls = losses[0] - losses[^1] > Math.Max(1e-6 * Math.Abs(losses[0]), 2 * LargestRise(losses));
        string ofMomentum = experiment.Profile.HasMomentumOfLatestModels ? ", or lower method.momentum" : "";
        if (experiment.Profile.KeepsLatestModels && !stillFalls && !ErrorFalls(run))
            return $"the loss no longer falls, so halve method.local.step-size{ofMomentum}";
        if (!experiment.Profile.AddsEachUpdate || Cure(experiment) is not { } cure)
            return usual;
        return stillFalls ? $"{usual}; {cure}" : cure;
    }

    /// <summary>Adds why a run has not arrived.</summary>
    public static Summary AddTo(Summary summary, Experiment experiment, Outcome run) =>
        Advice(experiment, run) is { } advice ? summary with { Advice = advice } : summary;

    /// <summary>The sentence that names the rule which settles; null where the experiment has that rule, cannot take it, or samples its clients.</summary>
    public static string? Cure(Experiment experiment)
    {
        if (experiment.Profile is not { HasAsynchronousRounds: true, KeepsLatestModels: false, Aggregator: null, Concurrency: null })
            return null;
        if (experiment is { Graph.Specs.Count: > 0 } or { Privacy.IsOfRows: false })
            return null;
        string method = experiment.Profile.AddsEachUpdate ? "" : "async-fedavg with ";
        string obstacles = string.Join(" and ", LatestModelsRules.Obstacles(experiment));
        string removal = obstacles.Length > 0 ? $" (remove {obstacles} for it)" : "";
        return $"{method}method.combine: latest-models settles at FedAvg's model, usually with FedAvg's step size{removal}";
    }

    /// <summary>A sentence if the model circles or stands still at the planned end of a run; else null. Noise and lies are expected to keep it moving.</summary>
    private static string? Advice(Experiment experiment, Outcome run)
    {
        if (experiment is not { Privacy: null, Nodes.Attack: null } || Cure(experiment) is not { } cure)
            return null;
        Row[] late = [.. run.Shown.Where(row => row.Time >= run.Last.Time / 2)];
        if (!new StopRule(experiment).IsPlannedEnd(run.Reason, run.Last) || late.Length < 2)
            return null;
        Row start = run.Points[0];
        double[] errors = [.. late.Select(row => ErrorOf(start, row))];
        double[] losses = [.. late.Select(row => row["loss"])];
        bool knowsErrors = errors.All(double.IsFinite);
        double gain = start["loss"] - losses.Min();
        bool circles = knowsErrors ? Circles(experiment, errors) : LargestRise(losses) > 0.01 * Math.Abs(gain) && HasLevelled(losses);
        if (circles && experiment.StepSchedule is null)
            return $"the model circles instead of settling, and a longer run will not change that; {cure}";
        bool fallsEvenly = losses[0] - losses[^1] > gain / 4;
        bool hasGainedLittle = knowsErrors ? errors[^1] > 0.25 : gain < 0.1 * Math.Abs(start["loss"]);
        return fallsEvenly && hasGainedLittle && run.Last.Time >= LeastTime && experiment.Profile.Local!.Rate is null
            ? $"the model almost stands still, because stale updates need very short steps; {cure}"
            : null;
    }

    /// <summary>Whether the error of the last quarter is clearly below that of the third. Noise can hide that in the loss.</summary>
    private static bool ErrorFalls(Outcome run)
    {
        double[] errors = [.. run.Shown.Skip(run.Shown.Count / 2).Select(row => ErrorOf(run.Points[0], row))];
        int half = errors.Length / 2;
        return half > 0 && errors[half..].Average() < 0.9 * errors[..half].Average();
    }

    /// <summary>The error, or at sites the squared gradient relative to the first one; NaN where neither is measured.</summary>
    private static double ErrorOf(Row start, Row row) =>
        double.IsNaN(row["relative_squared_distance"])
            ? Math.Pow(row["gradient_norm"] / start["gradient_norm"], 2)
            : row["relative_squared_distance"];

    private static bool Circles(Experiment experiment, double[] errors)
    {
        // a cycle looks flat if it is always measured in the same phase, but so does the drift of several local steps
        bool isFlat = errors.Min() > 0.999 * errors.Max() && errors[^1] < 0.5 && experiment.Profile.Local is { Steps: 1, Epochs: null };
        bool swings = LargestRise(errors) > 0.1 * errors.Average() && HasLevelled(errors);
        return (isFlat || swings) && errors.Max() > (experiment.Profile.AddsEachUpdate ? Settled : LargeError);
    }

    /// <summary>Whether a series gains less from its first half to its second than it swings.</summary>
    private static bool HasLevelled(double[] series)
    {
        int half = series.Length / 2;
        return series[..half].Average() - series[half..].Average() < LargestRise(series[(half - 1)..]);
    }

    /// <summary>The most by which a series rises above an earlier value.</summary>
    private static double LargestRise(double[] series)
    {
        (double least, double rise) = (series[0], 0);
        foreach (double value in series)
            (least, rise) = (Math.Min(least, value), Math.Max(rise, value - least));
        return rise;
    }
}
