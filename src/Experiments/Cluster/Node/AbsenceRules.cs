using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Live;

namespace Gossip.Experiments.Cluster.Node;

/// <summary>What the nodes of an experiment may do while one of them is away.</summary>
internal static class AbsenceRules
{
    /// <summary>Whether they may set it aside without its expulsion. Private runs need a majority, which knows the spent privacy.</summary>
    public static bool MaySetAside(Experiment experiment) =>
        experiment is { Privacy: null, Serves: false, Profile: { HasServer: false, EndsByItself: false } profile }
        && (profile.IsOnGraph || profile.IsOnline);

    /// <summary>
    /// Whether a run that ends with a result may train meanwhile. It must not use up a schedule of steps. If it drifts to the optimum of
    /// the others, only <c>stop.error</c> may end it: a limit of time or counts could come right after the return.
    /// </summary>
    public static bool MayTrainOn(Experiment experiment) =>
        MaySetAside(experiment)
        && experiment is { StepSchedule: null, Distrust: null, Profile: { IsOnGraph: true, TakesGradients: true } profile }
        && (profile.KeepsPullOfAbsent || experiment.Stop is { Time: null, Goals: null });

    /// <summary>The nodes that are still away although any gradient should have ended by a date. Nobody gives them up, since their processes live.</summary>
    public static int[] NeverReturning(Experiment experiment, IEnumerable<ProcessReport> reports, DateTimeOffset date)
    {
        double wait = experiment.Cluster.WaitForReturn ?? AgreementPlan.UsualWaitForReturn;
        double earliest = date.ToUnixTimeSeconds() - wait - experiment.Problem.GradientTimeout;
        return
        [
            .. reports.SelectMany(report => report.Away).Where(away => away.Value < earliest).Select(away => away.Key).Distinct().Order(),
        ];
    }
}
