namespace Gossip.Topology.Files;

/// <summary>
/// Keeps a column of measurements in which a few links have none. What else is known of such a link stands in, or else the column's
/// worst number, so that no plan prefers a link because nobody has measured it.
/// </summary>
internal sealed class BlankCells(GraphDraft draft, int[] links, Action<string> note)
{
    /// <summary>The kinds of numbers whose blanks are dealt with.</summary>
    public HashSet<LinkWeight> Settled { get; } = [];

    /// <summary>Fills the blanks of each column in which most links have a number.</summary>
    public void Fill()
    {
        // These are copies, so a guess in one column never stands in for another.
        (double[]? times, double[]? latencies) = (Of(LinkWeight.Time), Of(LinkWeight.Latency));
        Fill(LinkWeight.Time, link => latencies?[link] > 0 ? 2 * latencies[link] : null);
        Fill(LinkWeight.Latency, link => times?[link] > 0 ? times[link] / 2 : null);
        Fill(LinkWeight.Length, ByPlaces);
        Fill(LinkWeight.Bandwidth, _ => null);
    }

    /// <summary>An estimate of null takes the worst number. One of NaN keeps the blank, since the link's places give its length.</summary>
    private void Fill(LinkWeight kind, Func<int, double?> estimate)
    {
        if (Of(kind) is not { } numbers)
            return;
        int[] blank = Array.FindAll(links, link => double.IsNaN(numbers[link]));
        bool hasWords = draft.Numbers.Odd(kind).Any(cell => LinkMeasurements.ValueOf(cell.Text) is null);
        if (blank.Length == 0 || 2 * blank.Length >= links.Length || hasWords)
            return;
        double[] known = [.. links.Select(link => numbers[link]).Where(double.IsFinite)];
        (double worst, string word) = kind == LinkWeight.Bandwidth ? (known.Min(), "smallest") : (known.Max(), "largest");
        foreach (int link in blank)
            draft.Numbers.Add(link, kind, estimate(link) ?? worst);
        Settled.Add(kind);
        draft.HasAssumedTimes |= kind is LinkWeight.Time or LinkWeight.Latency && blank.Any(link => estimate(link) is null);
        foreach (IGrouping<bool, int> alike in blank.GroupBy(link => estimate(link) is null))
        {
            string others = alike.Count() > 1 ? $" (like {alike.Count() - 1} more)" : "";
            string source = alike.Key ? $"it gets the {word} of the other links" : "its other numbers or its places stand in";
            note($"the link {draft.NameOf(alike.First())} has no {kind.ToString().ToLowerInvariant()}{others}, so {source}");
        }
    }

    private double? ByPlaces(int link) =>
        draft.Places[draft.Links[link].From].Kilometres(draft.Places[draft.Links[link].To]) >= 0 ? double.NaN : null;

    private double[]? Of(LinkWeight kind) => draft.Numbers.Of(kind, draft.Links.Count);
}
