using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Settings;
using Gossip.Methods.Linear;
using Gossip.Runs.Features.Constraints;

namespace Gossip.Runs.Support;

/// <summary>
/// Lets one file serve all keys and methods: <c>constants: auto</c> takes the best constants that the experiment allows, and the goal of
/// adaptive constants gives way where a run has none.
/// </summary>
internal static class AutoConstants
{
    /// <summary>Whether the file leaves DADAO's constants to the run.</summary>
    public static bool AreAsked(Experiment experiment) => experiment.Source.Found("method.constants") == "'auto'";

    /// <summary>The experiment with the constants that its keys allow, where it asks for <c>auto</c>.</summary>
    public static Experiment Chosen(Experiment experiment) =>
        experiment.Method is not Dadao { Constants: DadaoConstantSet.Auto } ? experiment
        : AdaptiveRules.Allow(experiment) ? AdaptiveRules.Adapted(experiment) with { IsAdaptiveByAuto = true }
        : Fixed(experiment);

    /// <summary>The experiment with the best fixed constants. The paper's bear far more noise of batches than the tuned ones.</summary>
    public static Experiment Fixed(Experiment experiment)
    {
        Dadao method = (Dadao)experiment.Method;
        method = experiment.Problem.Batch is null
            ? method with
            {
                Constants = DadaoConstantSet.Tuned,
                FallingMu = method.FallingMu ?? true,
            }
            : method with
            {
                Constants = DadaoConstantSet.Paper,
            };
        return experiment with { Method = method };
    }

    /// <summary>Whether the method takes a larger μ than the objective's, since the noise of batches forbids an acceleration.</summary>
    public static bool YieldToBatches(Experiment experiment) =>
        experiment.Method is Dadao { Constants: DadaoConstantSet.Paper } && AreAsked(experiment) && AdaptiveRules.IsConvex(experiment);

    /// <summary>Says why <c>auto</c> has taken fixed constants; null where it has not.</summary>
    public static string? Note(Experiment experiment)
    {
        if (experiment.IsAdaptive || !AreAsked(experiment))
            return null;
        if (YieldToBatches(experiment))
            return "constants: auto takes the paper's constants without their acceleration, which would amplify the noise of problem.batch";
        string? key = AdaptiveRules.KeyOfNoise(experiment) ?? Terms.KeyOf(experiment);
        return key is null ? null : $"constants: auto takes the {experiment.Constants} constants, since adaptive ones do not go with {key}";
    }

    /// <summary>The section <c>stop</c> without <c>excess-loss</c>, and a note on that; null where it has no such goal.</summary>
    public static (StopSettings Stop, string Note)? WithoutGoal(StopSettings stop)
    {
        if (!stop.Asks(Columns.ExcessLoss))
            return null;
        Goals others = [];
        foreach ((string name, double goal) in stop.Goals!.Where(goal => goal.Key != Columns.ExcessLoss))
            others[name] = goal;
        string end = stop.Time is null ? "the other keys of stop" : "stop.time";
        return (
            stop with
            {
                Goals = others.Count > 0 ? others : null,
            },
            $"stop.excess-loss gives way to {end}: only dadao with adaptive constants measures it, and lbfgs on a program"
        );
    }
}
