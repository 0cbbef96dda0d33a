namespace Gossip.Topology.Files;

/// <summary>
/// Gives the rows of a table that measure the same link again their median. The fastest ping would hide a route that is mostly
/// congested. Rows with rates or prices are parallel links instead, and so are those of a user who sets <c>parallel</c>.
/// </summary>
internal static class RepeatedPings
{
    private static readonly LinkWeight[] s_measured = [LinkWeight.Time, LinkWeight.Latency, LinkWeight.Bandwidth];

    /// <summary>Whether the rows of a table are measurements, by the kinds of numbers that it has.</summary>
    public static bool ArePings(Func<LinkWeight, bool> has) =>
        (has(LinkWeight.Time) || has(LinkWeight.Latency)) && !has(LinkWeight.Rate) && !has(LinkWeight.Price);

    /// <summary>Replaces the numbers of repeated rows by their median.</summary>
    /// <param name="draft">The network.</param>
    /// <param name="working">Its links that are not down.</param>
    /// <param name="hasDirections">Whether the two directions of a link are measured apart.</param>
    /// <param name="note">Tells the user.</param>
    /// <returns>Whether the rows between two nodes count as one measurement.</returns>
    public static bool Settle(GraphDraft draft, IEnumerable<int> working, bool hasDirections, Action<string> note)
    {
        if (!draft.IsTable || !ArePings(Has) || draft.Reading.Parallel is not null)
            return false;
        int[][] repeats = [.. working.GroupBy(WayOf).Select(same => same.ToArray()).Where(same => same.Length > 1)];
        int? unlike = null;
        foreach (LinkWeight weight in s_measured.Where(Has))
        {
            double[] numbers = draft.Numbers.Of(weight, draft.Links.Count)!;
            // An unknown text must stay, since it is refused later.
            HashSet<int> texts =
            [
                .. draft.Numbers.Odd(weight).Where(cell => LinkMeasurements.ValueOf(cell.Text) is null).Select(cell => cell.Link),
            ];
            foreach (int[] same in repeats)
            {
                double[] sorted = [.. same.Select(link => numbers[link]).Where(double.IsFinite).Order()];
                if (sorted.Length == 0)
                    continue;
                double median = (sorted[(sorted.Length - 1) / 2] + sorted[sorted.Length / 2]) / 2;
                if (median != (weight == LinkWeight.Bandwidth ? sorted[^1] : sorted[0]))
                    unlike ??= same[0];
                foreach (int link in same.Where(link => !texts.Contains(link)))
                    draft.Numbers.Add(link, weight, median);
            }
        }
        if (repeats is [var first, ..])
            note($"repeated measurements, as of {draft.NameOf(unlike ?? first[0])}, count by their median");
        return true;

        bool Has(LinkWeight weight) => draft.Numbers.Of(weight, draft.Links.Count) is not null;

        (int, int) WayOf(int link) =>
            draft.Links[link] is var (from, to) && (hasDirections || from < to)
                ? (from, to)
                : (draft.Links[link].To, draft.Links[link].From);
    }
}
