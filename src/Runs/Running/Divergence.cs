using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Runs.Running;

/// <summary>When a run is given up: methods with momentum pass through rises of 1e9 on data of very different sizes and converge all the same.</summary>
internal static class Divergence
{
    /// <summary>The largest error or loss, as a multiple of that at the start.</summary>
    public const double Above = 1e12;

    /// <summary>How large error and loss are beside the start, the larger of the two; NaN where one of them is no number any more.</summary>
    public static double Of(Row start, Row now)
    {
        double size = double.IsNaN(start["relative_squared_distance"]) ? 0 : GrowthOfError(start, now);
        if (!double.IsNaN(start["loss"])) size = Math.Max(size, now["loss"] / Math.Max(1, Math.Abs(start["loss"])));
        return size;
    }

    /// <summary>The error as a multiple of the first one. That is at most 1, unless the run starts from a model that is worse than none.</summary>
    public static double GrowthOfError(Row start, Row now) => now["relative_squared_distance"] / Math.Max(1, start["relative_squared_distance"]);

    /// <summary>
    /// What to tell, in brackets, of a run that has diverged with steps from the user's own <c>problem.l</c>. Null where none is given,
    /// or where the objectives show that it is large enough.
    /// </summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="problem">The objectives, or some of them; null where none are at hand.</param>
    public static string? OfGivenL(Experiment experiment, Objectives.Problem? problem)
    {
        if (experiment.Problem.L is not { } given) return null;
        // a program may echo the given value, and the L of private rows is secret
        double own = problem is null || experiment.Problem.Program is not null || experiment.HasSecretNoise ? double.NaN : problem.Objectives.Max(f => f.L);
        if (!double.IsFinite(own)) return $" (the steps follow from your problem.l, {NumberFormat.Number(given)}, which may be too low; raise it)";
        return given < own ? $" (your problem.l, {NumberFormat.Number(given)}, is below the {NumberFormat.Number(own)} of the data; raise or remove it)" : null;
    }

    /// <summary>The largest entry of a model, NaN where one is no number. With secret noise it replaces error and loss, which come from the rows.</summary>
    public static double Of(ReadOnlySpan<double> model)
    {
        double size = 0;
        foreach (double entry in model) size = Math.Max(size, Math.Abs(entry));
        return size;
    }
}
