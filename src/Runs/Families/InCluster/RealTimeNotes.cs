using Gossip.Experiments;

namespace Gossip.Runs.Families.InCluster;

/// <summary>What a user should know of a run on a cluster in real time.</summary>
internal static class RealTimeNotes
{
    public const string WithoutMean = "not all processes confirmed the mean of the models: some may save their own";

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

    /// <summary>Who was away for how long, the longest first; empty where nobody was.</summary>
    /// <param name="seconds">The seconds of each node.</param>
    /// <param name="excluded">The nodes that an order has removed, which nobody has missed.</param>
    /// <param name="nameOf">What people call a node.</param>
    public static string OfAbsences(IReadOnlyList<double> seconds, IEnumerable<int> excluded, Func<int, string> nameOf)
    {
        string[] phrases =
        [
            .. from node in Enumerable.Range(0, seconds.Count).Except(excluded)
            where seconds[node] > 0
            orderby Math.Ceiling(seconds[node]) descending
            select FormattableString.Invariant($"{nameOf(node)} for {Math.Ceiling(seconds[node])} s"),
        ];
        return string.Join(", ", phrases.Take(MostNamed)) + (phrases.Length > MostNamed ? $" and {phrases.Length - MostNamed} more" : "");
    }

    public static IEnumerable<string> Of(Experiment experiment)
    {
        if (experiment.Rates.Plan is { } plan && (plan.HasLimits || plan is { Costs: not null, MeasuresCosts: false }))
            yield return "costs, caps and budgets apply only while all nodes take part";
        if (experiment.Rates.Plan is { MeasuresCosts: true, HasLimits: true })
            yield return "caps and budgets apply only until costs are measured";
    }
}
