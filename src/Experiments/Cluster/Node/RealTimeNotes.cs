namespace Gossip.Experiments.Cluster.Node;

/// <summary>What a user should know of a run on a cluster in real time.</summary>
internal static class RealTimeNotes
{
    private const int MostNamed = 8;

    /// <summary>The warning of a result in which learners have come too late; none without such nodes.</summary>
    public static IEnumerable<string> OfWeights(Experiment experiment, IReadOnlyCollection<string> slow)
    {
        string names = string.Join(", ", slow.Take(MostNamed)) + (slow.Count > MostNamed ? " and others" : "");
        string cause = experiment.Profile.KeepsLatestModels
            ? "updates came late or never; in a longer run, each update restores a part of the weight"
            : "the others had played nearly all their rounds before; run again with all nodes present";
        return slow.Count == 0 ? [] : [$"the data of {names} weigh less in the model: {cause}"];
    }

    public static IEnumerable<string> Of(Experiment experiment)
    {
        if (experiment.Rates.Plan is { } plan && (plan.HasLimits || plan is { Costs: not null, MeasuresCosts: false }))
            yield return "costs, caps and budgets apply only while all nodes take part";
        if (experiment.Rates.Plan is { MeasuresCosts: true, HasLimits: true })
            yield return "caps and budgets apply only until costs are measured";
    }
}
