using System.Globalization;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Settings;
using Gossip.Objectives;
using Gossip.Objectives.Measures;
using Gossip.Runs.Building;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Runs.Running;

/// <summary>
/// Keeps measurements and reference points cheap beside the training, unless the user asks for them. Work is counted in multiplications and
/// never timed, so the same file gives the same run.
/// </summary>
internal static class SideWork
{
    /// <summary>A second or two of work, which a reference point may always take. Measurements may always take half of it.</summary>
    public const double Allowance = 2e9;

    /// <summary>Measurements and the optimum may each take this share of the training: a quarter together.</summary>
    private const double Share = 1 / 8.0;

    /// <summary>The time in which adaptive constants usually reach their goal. The time in their file is only a limit.</summary>
    private const double TimeToGoal = 500;

    private const string SparedOptimum =
        "the error is not measured: finding the optimum would take too long beside the training; record.optimum: always finds it";

    /// <summary>A measurement of a few milliseconds is taken in every unit of time.</summary>
    private const double SmallMeasurement = 1e7;

    /// <summary>
    /// The experiment with a <c>record.every</c> and a <c>record.optimum</c> that its model can afford, and a note for each. They also
    /// go into its resolved file.
    /// </summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="problem">The objectives of all its nodes.</param>
    /// <param name="gradients">The gradients of a node in a unit of time.</param>
    public static Experiment Limited(Experiment experiment, Problem problem, double gradients = 1)
    {
        if (!IsLimited(experiment) || WorkCount.Of(experiment, problem) is not { } work)
            return experiment;
        double training = gradients * work.Gradients + work.States;
        double time = experiment.Stop.Time ?? StopSettings.Default.Time!.Value;
        if (experiment.Stop.Asks(Columns.ExcessLoss))
            time = Math.Min(time, TimeToGoal);
        if (IsOptimumOptional(experiment, problem) && work.Optimum > Math.Max(Allowance, Share * training * time))
            experiment = WithoutOptimum(experiment);
        // A network has no optimum to find, so its measurements get both shares.
        double share = experiment.Problem.Network is null ? Share : 2 * Share;
        double measurement = work.Measurement + (NamesNodeScores(experiment) ? work.NodeScores : 0);
        double every = Rounded(measurement / Math.Max(Allowance / 2 / time, share * training));
        bool isCostly = measurement > SmallMeasurement && every > experiment.Record.Every;
        return isCostly && IsEveryOpen(experiment) ? Measuring(experiment, every) : experiment;
    }

    /// <summary>Whether a run is so short that training once more, with so many gradients in all, is allowed for a comparison.</summary>
    public static bool AffordsTraining(Setup setup, long gradients) =>
        WorkCount.Of(setup.Experiment, setup.Data!) is not { } work || gradients * work.Gradients / setup.Data!.Nodes <= Allowance;

    /// <summary>Whether each node's model may be scored once, unasked, after a run with so many gradients in all.</summary>
    public static bool AffordsNodeScores(Setup setup, long gradients) =>
        WorkCount.Of(setup.Experiment, setup.Data!.Scored) is { } work
        && work.NodeScores <= Math.Max(Allowance / 2, Share * gradients * work.Gradients / setup.Nodes);

    /// <summary>The launcher of a cluster in real time does without the optimum only where the nodes have a goal of their own.</summary>
    private static bool IsLimited(Experiment experiment) =>
        !experiment.Runtime.IsReal || (experiment.OnlyMeasures && experiment.Stop.Asks(Columns.ExcessLoss));

    /// <summary>
    /// Only the file counts. A sweep's own measure must not move the measurements, or its cells would end elsewhere than their runs.
    /// </summary>
    private static bool NamesNodeScores(Experiment experiment)
    {
        string named = experiment.Source.Values().GetValueOrDefault("record.measures") ?? "";
        return experiment.Graph.Specs.Count > 0
            && Measure
                .All.OfType<NodeScore>()
                .Any(score => named.Contains(score.Name, StringComparison.Ordinal) || experiment.Stop.Asks(Column.Of(score).Name));
    }

    private static bool IsEveryOpen(Experiment experiment) =>
        !experiment.Runtime.IsReal
        && (
            experiment.Defaults.Any(usual => usual.Path == "record.every")
            || experiment.Record.Every == 1 && !experiment.Source.Has("record.every")
        );

    private static bool IsOptimumOptional(Experiment experiment, Problem problem) =>
        Problems.KnowsOptimum(experiment, problem)
        && !experiment.Source.Has("record.optimum")
        && !experiment.Source.Has("stop.error")
        && experiment.Stop.Goals?.Keys.Any(name => name is "suboptimality" || name.EndsWith("distance", StringComparison.Ordinal)) != true;

    /// <summary>The least of 1, 2, 5, 10, 20, … that is at least a time.</summary>
    private static double Rounded(double time)
    {
        double power = Math.Pow(10, Math.Floor(Math.Log10(Math.Max(1, time))));
        return Array.Find([power, 2 * power, 5 * power, 10 * power], round => round >= time);
    }

    /// <summary>Whether the optimum is left out for its cost, and not because the user has said so.</summary>
    public static bool SparesOptimum(Experiment experiment) => experiment.Choices.Contains(SparedOptimum);

    private static Experiment WithoutOptimum(Experiment experiment)
    {
        experiment.Source.Root.Child("record").Fill("optimum", RecordSettings.Never);
        return experiment with
        {
            Record = experiment.Record with { Optimum = RecordSettings.Never },
            Choices = [.. experiment.Choices, SparedOptimum],
        };
    }

    private static Experiment Measuring(Experiment experiment, double every)
    {
        experiment.Source.Root.Child("record").Fill("every", Key.Text(every));
        string note = string.Create(
            CultureInfo.InvariantCulture,
            $"measurements are {every} units of time apart, to keep them cheap beside the training; record.every sets another distance"
        );
        return experiment with { Record = experiment.Record with { Every = every }, Choices = [.. experiment.Choices, note] };
    }
}
