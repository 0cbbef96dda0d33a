using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Methods.Fits;
using Gossip.Methods.Linear;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Fits;

/// <summary>What the user should know of a fit of their own objectives, a sentence each.</summary>
internal static class ObjectiveFitNotes
{
    /// <summary>How the fit ended, in a sentence without its subject.</summary>
    public static string Ending(Experiment experiment, FitResult result, Row last)
    {
        if (result.OfObjective is not { } end)
            return "could not begin: the sum of the losses or of the gradients overflows at the start";
        string passes = $"{Display.Count(result.Facts.Passes)} passes";
        if (end.WrongRatio is { } ratio)
            return $"failed after {passes}: {Mismatch(ratio)}; lbfgs needs the exact gradient of the loss that is measured";
        if (result.Reason == StopReason.Diverged)
            return $"failed after {passes}: the loss falls without a bound, to {NumberFormat.Number(last["loss"])}; "
                + "check its sign, or add a penalty";
        string figure = $"{(result.Facts.IsEstimate ? "about" : "at most")} {NumberFormat.Number(last[Columns.ExcessLoss])}";
        string left =
            last[Columns.ExcessLoss] < 1 && end is { IsConvex: true } or { Unmoved: 0 }
                ? $", with {figure} of the first excess loss left"
                : "";
        string ending = result.Reason switch
        {
            _ when result.Facts.HasConverged => $"reached {KindOfPoint(end)} in {passes}{left}",
            StopReason.Goal => $"reached stop.{experiment.Stop.Reached(last)?.Key} in {passes}{left}",
            StopReason.Interrupted => $"interrupted after {passes}{left}",
            _ => $"stopped short of its goal after {passes}{left}",
        };
        return result.Facts.LacksDataOf is [_, ..] absent ? $"{ending}; the model lacks the data of {string.Join(", ", absent)}" : ending;
    }

    public static IEnumerable<string> After(ObjectiveFitSetup setup, FitResult result)
    {
        if (result.OfObjective is not { } end)
            yield break;
        if (result.Facts.HasConverged && end is { IsConvex: false, Unmoved: > 0 })
            yield return $"{end.Unmoved} of {setup.Dimension} coordinates have never had a gradient, so the model may be a saddle point; "
                + "if the loss depends on them, start elsewhere";
        if (result.Reason is not (StopReason.Time or StopReason.Stalled))
            yield break;
        string slowest = end is { IsAtWall: false, Lag.Fraction: > 0 } ? $"; {SlowestCoordinate.Describe(end.Lag, setup)}" : "";
        yield return $"the model may not be a minimum: {Remedy(setup, result.Reason, end)}{slowest}";
    }

    private static string Mismatch(double ratio) =>
        double.IsFinite(ratio)
            ? $"along one step, the loss changes {NumberFormat.Number(ratio)} times as much as its gradient says"
            : "the loss depends on coordinates in which its gradient is always 0";

    private static string KindOfPoint(ObjectiveEnd end) =>
        end.IsConvex ? "the minimum"
        : end.Unmoved > 0 ? "a stationary point"
        : "a local minimum";

    private static string Remedy(ObjectiveFitSetup setup, StopReason reason, ObjectiveEnd end) =>
        reason == StopReason.Time ? "raise stop.time, unless the loss has kinks"
        : end.IsAtWall ? "beside it, the code fails or gives no finite number; lbfgs needs a minimum inside the domain of the loss"
        : $"rounding or a kink hides further progress; raise stop.excess-loss{(setup.IsSingle ? ", or compute in float64" : "")}";
}

/// <summary>What an <see cref="ObjectiveFit"/> knows at its end. Each part is its property of that name.</summary>
internal sealed record ObjectiveEnd(bool IsConvex, int Unmoved, bool IsAtWall, double? WrongRatio, CoordinateLag? Lag);
