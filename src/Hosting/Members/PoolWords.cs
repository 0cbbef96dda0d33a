using Gossip.Core;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Runs.Config;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;

namespace Gossip.Hosting.Members;

/// <summary>What the log, the status, the page and the report say of a pool.</summary>
internal static class PoolWords
{
    /// <summary>The lines that tell what is new in a deal of so many nodes.</summary>
    public static IEnumerable<string> News(Deal before, Deal deal, int nodes)
    {
        if (!before.Assignments.SequenceEqual(deal.Assignments))
        {
            yield return $"pool: {Assignments(deal)}";
            int dealt = deal.Assignments.Values.Sum(assignment => assignment.Nodes.Length);
            if (dealt < nodes)
                yield return $"pool: the members can hold only {dealt} of {nodes} nodes; "
                    + $"waiting for a machine with room for {nodes - dealt} more";
        }
        if (deal.Ratings.Except(before.Ratings).Any(rating => rating.Value.Measured > 0) && deal.Ratings.Count > 1)
            yield return Speeds(
                from each in deal.Ratings
                where each.Value.Measured > 0
                select KeyValuePair.Create(deal.Assignments[each.Key].Name, each.Value.Measured)
            );
        foreach ((long member, string work) in deal.Hung.ExceptBy(before.Hung.Keys, each => each.Key))
            yield return $"pool: the {work} of {deal.Assignments[member].Name} takes far longer than usual, "
                + "so others get its nodes if they can";
        foreach (
            (long member, Offer offer) in deal.Offers.ExceptBy(before.Offers.Keys, each => each.Key).Where(each => each.Value.Probation > 0)
        )
            yield return $"pool: {deal.Assignments[member].Name} keeps failing, so it stays a spare for {offer.Probation:0} s";
        if (before.Version > 0 && deal.Changes is [.., var last] && last != before.Changes.LastOrDefault())
            yield return $"pool: all nodes train again; {Change(last)}";
    }

    /// <summary>The line with the gradients a second of some members, by their names.</summary>
    public static string Speeds(IEnumerable<KeyValuePair<string, double>> members)
    {
        IEnumerable<string> speeds = members
            .OrderBy(each => each.Key, NaturalOrder.Comparer)
            .Select(each => $"{each.Key} {Speed(each.Value)}");
        return $"speeds in gradients a second: {string.Join("; ", speeds)}";
    }

    public static string Speed(double speed) => speed >= 100 ? $"{speed:0}" : $"{speed:G3}";

    public static string Change(PoolChange change) => $"at time {NumberFormat.Number(change.Time)}, {CauseAndCost(change)}";

    /// <summary>A change as it stands beside curves that count seconds, and not the run's time.</summary>
    public static string ChangeInSeconds(PoolChange change) => $"after {Move(change).From:0} s, {CauseAndCost(change)}";

    public static Interruption Move(PoolChange change) =>
        new($"{change.Cause}: {change.Seconds:0.0} s", Math.Max(0, change.Until - change.Seconds), change.Until);

    public static string Holding(string name, IReadOnlyCollection<int> nodes) =>
        $"{name} {(nodes.Count == 0 ? "is a spare" : $"has {NodeList.Named(nodes)}")}";

    public static IEnumerable<ReportEntry> Facts(Deal deal)
    {
        if (!deal.Assignments.IsEmpty)
            yield return new("pool at the end", Assignments(deal));
        if (!deal.Changes.IsEmpty)
            yield return new("changes of the pool", string.Join("; ", deal.Changes.Select(Change)));
    }

    private static string CauseAndCost(PoolChange change) =>
        FormattableString.Invariant($"{change.Cause}, which cost {change.Seconds:0.0} s");

    private static string Assignments(Deal deal) =>
        string.Join(
            "; ",
            from assignment in deal.Assignments.Values.OrderBy(assignment => assignment.Name, NaturalOrder.Comparer)
            select Holding(assignment.Name, assignment.Nodes)
        );
}
