using Gossip.Core;
using Gossip.Experiments;
using Gossip.Methods.Online;
using Gossip.Methods.Online.Learners;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Runs.Config;

namespace Gossip.Runs.Resolving;

/// <summary>
/// Some keys have the unit of the target. Where no file with all targets has given them a default, they must not fall back to 1.
/// </summary>
internal static class TargetUnits
{
    private const string Why = "in the unit of the target: its default needs the files of all nodes";

    /// <summary>Refuses an experiment that leaves such a key open.</summary>
    public static void Require(Experiment experiment)
    {
        if (experiment is { Purpose: Purposes.Paper } or { Privacy: not null } or { Problem.Stream.IsLive: true })
            return;
        RowsLoss? loss = experiment.Problem.Stream?.OfRows ?? experiment.Problem.OfRows;
        string delta = experiment.Problem.Stream is null ? "problem.delta" : "problem.stream.delta";
        if (loss is Huber && !experiment.Source.Has(delta))
            throw Refusal(delta, $"a usual residual {Why}");
        bool hasBall = experiment.Method is LearnerOptions and not SeaOmd && loss?.Labels is not (Labels.Signs or Labels.Classes);
        if (hasBall && !experiment.Source.Has("method.domain"))
            throw Refusal("method.domain", $"a ball, with a radius {Why}");

        InputException Refusal(string key, string expected) => InputException.At(experiment.Source.PlaceOf(key), "nothing", expected);
    }
}
