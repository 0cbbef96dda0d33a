using System.Collections.Immutable;
using System.Globalization;
using Gossip.Core;
using Gossip.Core.Texts;

namespace Gossip.Topology.Files;

/// <summary>Makes a simple, undirected graph of what a file tells. The rules are the same for all formats, and each is told where it acts.</summary>
internal sealed class DraftRules(GraphDraft draft, GraphReading reading)
{
    private readonly List<string> _notes = [];

    /// <summary>The graph with what is known of its links; it may have several parts.</summary>
    public GraphFile Apply()
    {
        LinkMeasurements measured = new(draft, reading, Note);
        if (reading.Weight == LinkWeight.Ignore) measured.FindSilentLinks();
        if (draft.Numbers.Settle(reading.Weight, draft.Unnamed) is { } settled) Note(settled);
        bool isMistaken = reading.Weight is LinkWeight.Time or LinkWeight.Latency or LinkWeight.Length && draft.HasBandwidthUnit && draft.Numbers.Of(LinkWeight.Bandwidth, draft.Links.Count) is null;
        if (isMistaken) throw InputException.At(draft.Name, "bandwidths", "the numbers that 'weight' names, or 'weight: bandwidth'");
        CellUnits.Convert(draft);
        draft.Notes.ForEach(Note);
        if (SameText.FindCaseTwins(draft.Names.Where(name => name.Length > 1)) is { } twins) Note($"the nodes {twins} differ only by letter case, and are kept apart");
        int[] position = Numbered();
        measured.Apply();
        measured.RequireNumbers();
        LinkBundles links = new(draft.Links, position, measured);
        if (links.Count == 0 && !draft.Places.Any(place => place.IsKnown)) throw InputException.At(draft.Name, "no edges", "lines of i j [rate] [cost], or a graph file of another program");
        if (links.Loops > 0) Note($"links from a node to itself are ignored ({links.Loops})");
        if (draft.IsDirected && !links.IsTwoWay && !measured.HasDirections) Note("the directions of the links are ignored");
        bool isSum = reading.Parallel == ParallelLinks.Sum;
        double[]? prices = Every(LinkWeight.Price);
        NoteParallels(links, prices, areMerged: isSum || measured.HasMedians);
        RaiseZeroTimes();
        double[]? rates = Every(LinkWeight.Rate), times = Complete(LinkWeight.Time);
        NoteLackingTimes(measured);
        GraphFile file = new(
            new Graph(position.Length, links.Edges, Path.GetFileName(draft.Name)) { Names = Named(position), Places = Placed(position) },
            isSum && (rates is not null || links.Parallel > 0) ? links.Sum(link => rates?[link] ?? 1) : rates is null ? null : links.Most(rates),
            Costs(links, isSum))
        {
            Latencies = draft.Numbers.Of(LinkWeight.Latency, draft.Links.Count) is { } latencies ? links.OfCheapest(latencies, prices) : null,
            Lengths = draft.Numbers.Of(LinkWeight.Length, draft.Links.Count) is { } lengths ? links.OfCheapest(lengths, prices) : null,
            Times = (times ?? Every(LinkWeight.Cost)) is { } given ? links.OfCheapest(given, prices) : null,
            TimesAreCosts = times is null,
            Bandwidths = Bandwidths(links, isSum, prices),
            HasBandwidthUnit = draft.HasBandwidthUnit,
            Prices = prices is null ? null : links.Least(prices),
            Weight = reading.Weight,
            Gradient = draft.Gradient,
            HasAssumedTimes = draft.HasAssumedTimes,
            Notes = _notes,
        };
        return file with { Unread = draft.Unread ?? UnreadNumbers.InAttributes(draft, file) ?? UnreadNumbers.InLinks(draft, file) };
    }

    private ImmutableArray<double>? Bandwidths(LinkBundles links, bool isSum, double[]? prices) =>
        draft.Numbers.Of(LinkWeight.Bandwidth, draft.Links.Count) is not { } speeds || !speeds.Any(speed => speed > 0) ? null
        : isSum ? links.Sum(link => speeds[link])
        : prices is null ? links.Most(speeds)
        : links.OfCheapest(speeds, prices);

    private void NoteParallels(LinkBundles links, double[]? prices, bool areMerged)
    {
        bool hasParallels = links.Parallel > 0 && !areMerged;
        if (links.Parallel > 0 && prices is not null) Note($"of several offers for the same link, only the cheapest counts ({links.Parallel} fewer)");
        else if (hasParallels && !Has(LinkWeight.Rate) && (Has(LinkWeight.Time) || Has(LinkWeight.Latency)))
            Note($"parallel links count as one edge ({links.Parallel} fewer), with the shortest of their times");
        else if (hasParallels) Note($"parallel links count as one edge ({links.Parallel} fewer); 'parallel: sum' adds their rates");
    }

    private void NoteLackingTimes(LinkMeasurements measured)
    {
        foreach (LinkWeight weight in (LinkWeight[])[LinkWeight.Time, LinkWeight.Latency, LinkWeight.Length])
            if (!measured.KeepsBlanks(weight) && draft.Numbers.Of(weight, draft.Links.Count) is { } some && Array.FindIndex(some, number => double.IsNaN(number) || number == 0 && weight == LinkWeight.Time) is >= 0 and var lacking)
                Note($"the link {draft.NameOf(lacking)} has no {weight.ToString().ToLowerInvariant()}{(weight == LinkWeight.Time ? " above 0" : "")}{Unread(weight, lacking)}, so the times of exchanges do not use that column");
    }

    /// <summary>Tools round the round trip within a rack to 0 ms. That must not cost the other links their measurements.</summary>
    private void RaiseZeroTimes()
    {
        if (draft.Numbers.Of(LinkWeight.Time, draft.Links.Count) is not { } times || !times.Contains(0) || !times.All(time => time >= 0) || times.Max() == 0) return;
        double least = Math.Min(0.1, times.Where(time => time > 0).Min());
        for (int link = 0; link < times.Length; link++)
            if (times[link] == 0) draft.Numbers.Add(link, LinkWeight.Time, least);
        Note(FormattableString.Invariant($"a time of 0, as of the link {draft.NameOf(Array.IndexOf(times, 0))}, counts as {least} ms; -1 marks a link that is down"));
    }

    private bool Has(LinkWeight weight) => draft.Numbers.Of(weight, draft.Links.Count) is not null;

    /// <summary>Shows the text that a link has in the place of a number, such as one with an unknown unit.</summary>
    private string Unread(LinkWeight weight, int link) =>
        draft.Numbers.Odd(weight).Where(cell => cell.Link == link && LinkMeasurements.ValueOf(cell.Text) is null).Select(cell => $" ('{cell.Text}' is not a plain number)").FirstOrDefault("");

    private double[]? Every(LinkWeight weight) => draft.Numbers.Every(weight, draft.Links.Count, draft.NameOf);

    /// <summary>Numbers that count only if all links have one, unless the user has asked for them.</summary>
    private double[]? Complete(LinkWeight weight) => reading.Weight == weight ? Every(weight) : draft.Numbers.Complete(weight, draft.Links.Count);

    /// <summary>What an exchange costs: what the file says, or the inverse of the bandwidth, 1 on the fastest link. Null where all cost the same for want of both.</summary>
    private ImmutableArray<double>? Costs(LinkBundles links, bool isSum)
    {
        if ((Every(LinkWeight.Cost) ?? Every(LinkWeight.Price)) is { } costs) return links.Least(costs);
        double[]? speeds = Complete(LinkWeight.Bandwidth);
        if (speeds is null or []) return null;
        ImmutableArray<double> together = isSum ? links.Sum(link => speeds[link]) : links.Most(speeds);
        double fastest = together.Max();
        if (together.Min() <= 0) throw InputException.At(draft.Name, "a bandwidth of 0", "bandwidths above 0");
        return together.Min() == fastest ? null : [.. together.Select(speed => fastest / speed)];
    }

    /// <summary>The new number of each node: in ascending order of names, labels or ids, whichever first are all numbers; else of appearance.</summary>
    private int[] Numbered()
    {
        int[] position = [.. Enumerable.Range(0, draft.Ids.Count)];
        int[]? byIds = Ascending(draft.Ids);
        bool areNames = draft.Names.SequenceEqual(draft.Ids);
        int[]? byLabels = ByOwn(position.Select(node => draft.Labels.GetValueOrDefault(node, "")));
        int[]? byNames = areNames ? byIds : byIds is null || byLabels is not null ? ByOwn(draft.Names) : null;
        int[] order = byNames ?? byLabels ?? byIds ?? [.. position];
        if (!order.SequenceEqual(byIds ?? position))
            Note("data are assigned to the nodes in ascending order of their labels");
        else if (byNames is [var first, .., var last] && NumberOf(draft.Names[last]) != order.Length - 1)
            Note($"the nodes are numbered {NumberOf(draft.Names[first])} to {NumberOf(draft.Names[last])}; data are assigned to them in ascending order");
        for (int k = 0; k < order.Length; k++) position[order[k]] = k;
        return position;

        // labels that repeat are classes, not the numbers of nodes
        int[]? ByOwn(IEnumerable<string> texts) => texts.Distinct().Count() == position.Length ? Ascending(texts) : null;
    }

    /// <summary>The nodes in ascending order of their texts; null unless all are whole numbers from 0 on.</summary>
    private static int[]? Ascending(IEnumerable<string> texts)
    {
        long[] numbers = [.. texts.Select(NumberOf)];
        if (numbers.Contains(-1)) return null;
        int[] order = [.. Enumerable.Range(0, numbers.Length)];
        Array.Sort(numbers, order);
        return order;
    }

    private static long NumberOf(string text) => long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long number) ? number : -1;

    /// <summary>The names by new number, each different; none where they are the numbers.</summary>
    private ImmutableArray<string> Named(int[] position)
    {
        string[] names = InOrder(draft.Names, position);
        if (names.Index().All(node => node.Item == node.Index.ToString(CultureInfo.InvariantCulture))) return [];
        HashSet<string> all = [.. names], used = [];
        string? repeated = null;
        for (int node = 0; node < names.Length; node++)
        {
            string name = names[node];
            if (used.Add(name)) continue;
            int number = 2;
            while (!all.Add($"{name} ({number})")) number++;
            names[node] = $"{name} ({number})";
            repeated ??= names[node];
        }
        if (repeated is not null) Note($"repeated names of nodes are numbered, such as '{repeated}'");
        return [.. names];
    }

    private ImmutableArray<Place> Placed(int[] position) => draft.Places.Any(place => place.IsKnown) ? [.. InOrder(draft.Places, position)] : [];

    private static T[] InOrder<T>(List<T> items, int[] position)
    {
        T[] ordered = new T[position.Length];
        for (int node = 0; node < ordered.Length; node++) ordered[position[node]] = items[node];
        return ordered;
    }

    private void Note(string text) => _notes.Add($"{Path.GetFileName(draft.Name)}: {text}");
}
