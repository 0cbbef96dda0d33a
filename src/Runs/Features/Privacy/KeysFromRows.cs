using Gossip.Experiments;
using Gossip.Methods.Federated.Optimizers;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Runs.Features.Privacy;

/// <summary>Keys through which the rows steer a run without any noise.</summary>
internal static class KeysFromRows
{
    /// <summary>
    /// The key whose default is computed from the rows, or from <see cref="PublicCurvature"/> with secret noise; null where steps are given.
    /// Learners find theirs when they are set up.
    /// </summary>
    public static string? OfSteps(Experiment e) =>
        e.Profile switch
        {
            { Local: { Rate: null, Optimizer.IsNormalised: true } } => "method.local.step-size",
            { Local: { Rate: null, Optimizer: not ProgramOptimizer } } or { IsOnGraph: true, StepSize: null } when e.Problem.L is null =>
                "problem.l",
            _ => null,
        };

    /// <summary>The key that ends a run by what is measured on the rows; null where only counts do.</summary>
    public static string? OfEnd(Experiment e) =>
        e.Stop.Error is not null
            ? "stop.error"
            : e.Stop.Goals?.Keys.Select(Column.Of).Where(IsOfRows).Select(goal => $"stop.{goal.Key}").FirstOrDefault();

    private static bool IsOfRows(Column goal) => !goal.IsCount && goal.Name is not ("epsilon" or "consensus_distance" or "simulated_time");
}
