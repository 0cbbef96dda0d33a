using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Methods.Linear;
using Gossip.Runs.Building;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Runs.Running;

/// <summary>Names the coordinate that keeps a run with adaptive constants from <c>stop.excess-loss</c>.</summary>
internal static class SlowestCoordinate
{
    /// <summary>Gradients of coordinates that differ by this factor make the condition number a million.</summary>
    private const double UnlikeScales = 1e3;

    /// <summary>The advice of a run, with that coordinate if the goal was missed.</summary>
    public static string? AddTo(string? advice, Setup setup, Outcome run)
    {
        Experiment experiment = setup.Experiment;
        if (experiment.Profile.EndsByItself || experiment.Stop.GoalOf(Column.Of(Columns.ExcessLoss)) is not { } goal)
            return advice;
        if (run.Last[Columns.ExcessLoss] <= goal)
            return advice;
        string? own = run is { Reason: StopReason.Time or StopReason.Stalled, Lag: { Fraction: > 0 } lag } ? Describe(lag, setup) : null;
        return advice is null || own is null ? advice ?? own : $"{advice}; {own}";
    }

    /// <summary>The coordinate, and what would help it.</summary>
    public static string Describe(CoordinateLag lag, Setup setup)
    {
        string slowest =
            $"{NameOf(lag.Slowest, setup)} holds the run back, "
            + $"since its pooled gradient is still {NumberFormat.Number(lag.Fraction)} of the nodes' own";
        bool isStandardised = setup.Experiment.Problem.Standardise;
        if (lag.Dependent is { } dependent)
            return $"{slowest}, and {NameOf(dependent, setup)} is almost a combination of the columns before it: "
                + $"{(isStandardised ? "" : "set problem.standardise: true, or ")}drop a column that repeats others";
        if (lag.RelativeScale * UnlikeScales > 1 || Whitenings.IsAsked(setup.Experiment))
            return slowest;
        string cure =
            setup.Features is null ? "give the coordinates similar scales"
            : Whitenings.WhyNot(setup.Experiment) is null ? "set problem.whiten: true"
            : isStandardised ? "merge or drop rare columns"
            : "set problem.standardise: true";
        return $"{slowest}, and {NameOf(lag.Steepest, setup)} has {NumberFormat.Number(1 / lag.RelativeScale)} times its scale: {cure}";
    }

    /// <summary>A linear model has a coefficient for each column and output. Other coordinates count from 0.</summary>
    private static string NameOf(int coordinate, Setup setup)
    {
        if (setup.Features is not { } features)
            return $"coordinate {coordinate}";
        return features.All.ElementAtOrDefault(coordinate % features.Width).Name is { } name ? $"the column '{name}'" : "the intercept";
    }
}
