namespace Gossip.Experiments.Processes;

/// <summary>What a user should know of a run on a cluster in real time.</summary>
internal static class RealTimeNotes
{
    public static IEnumerable<string> Of(Experiment experiment)
    {
        if (experiment.Rates.Plan is { } plan && (plan.HasLimits || plan is { Costs: not null, MeasuresCosts: false }))
            yield return "costs, caps and budgets apply only while all nodes take part";
        if (experiment.Rates.Plan is { MeasuresCosts: true, HasLimits: true })
            yield return "caps and budgets apply only until costs are measured";
    }
}
