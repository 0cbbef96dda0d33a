using Gossip.Core;
using static System.FormattableString;

namespace Gossip.Topology.Files;

/// <summary>
/// Reads the numbers at links as measurements, in the same way for all formats. A failed measurement removes its link. An exchange
/// needs both directions of a link, so it takes the mean of their times and the smaller of their bandwidths.
/// </summary>
internal sealed class LinkMeasurements(GraphDraft draft, GraphReading reading, Action<string> note)
{
    /// <summary>Directions that differ by this factor get a note.</summary>
    private const double Unlike = 1.01;

    private static readonly LinkWeight[] s_measured = [LinkWeight.Time, LinkWeight.Latency, LinkWeight.Bandwidth, LinkWeight.Cost];

    private readonly HashSet<int> _down = [];
    private BlankCells? _blanks;

    /// <summary>Whether the file has measured links in both directions.</summary>
    public bool HasDirections { get; private set; }

    /// <summary>Whether the rows between two nodes are <see cref="RepeatedPings"/>, and no parallel links.</summary>
    public bool HasMedians { get; private set; }

    /// <summary>The number that a cell stands for: infinite for no answer, NaN for no measurement; null for any other text.</summary>
    public static double? ValueOf(string cell) =>
        GraphText.Number(cell) is var number && !double.IsNaN(number)
            ? number
            : cell.Trim().ToLowerInvariant() switch
            {
                "inf" or "+inf" or "∞" or "timeout" or "timed out" or "failed" or "unreachable" => double.PositiveInfinity,
                "-inf" => double.NegativeInfinity,
                "" or "nan" or "na" or "n/a" or "#n/a" or "null" or "none" or "-" => double.NaN,
                _ => null,
            };

    /// <summary>Whether a link is left out.</summary>
    public bool IsDown(int link) => _down.Contains(link);

    /// <summary>Whether a column counts although it has blanks.</summary>
    public bool KeepsBlanks(LinkWeight weight) => weight != LinkWeight.Time && _blanks?.Settled.Contains(weight) == true;

    /// <summary>Finds the links without an answer among numbers that have no name, before <c>weight: ignore</c> drops these.</summary>
    public void FindSilentLinks() => FindFailures(LinkWeight.Ignore);

    /// <summary>Finds the links that are down, and gives both directions of the others the numbers of an exchange.</summary>
    /// <exception cref="InputException">A number is neither a measurement nor the sign of a failed one.</exception>
    public void Apply()
    {
        foreach (LinkWeight weight in (LinkWeight[])[.. s_measured, LinkWeight.Length, LinkWeight.Ignore])
            FindFailures(weight);
        LinkWeight[] measured = [.. s_measured.Where(weight => Of(weight) is not null)];
        // Offers have prices, and only the cheapest counts.
        (int[] Forth, int[] Back)[] pairs = (measured.Length > 0 || _down.Count > 0) && Of(LinkWeight.Price) is null ? BothWays() : [];
        foreach ((int[] forth, int[] back) in pairs.Where(pair => pair.Forth.All(IsDown) || pair.Back.All(IsDown)))
            _down.UnionWith([.. forth, .. back]);
        HasDirections = measured.Length > 0 && pairs.Length > 0 && (draft.IsDirected || AreMost(pairs.Length));
        NoteFailures();
        HasMedians = RepeatedPings.Settle(draft, Counting(), HasDirections, note);
        if (!HasDirections)
        {
            NoteParallels(pairs, measured);
            pairs = [];
        }
        foreach (LinkWeight weight in measured)
            Join(weight, [.. pairs.Select(pair => (Working(pair.Forth), Working(pair.Back))).Where(pair => pair.Item1.Length > 0)]);
        // A link that does not count must not make its columns look incomplete.
        int[] unused = [.. Enumerable.Range(0, draft.Links.Count).Where(link => IsDown(link) || IsLoop(link))];
        foreach (LinkWeight weight in Enum.GetValues<LinkWeight>().Where(weight => unused.Length > 0 && Of(weight) is not null))
            Array.ForEach(unused, link => draft.Numbers.Add(link, weight, 1));
        _blanks = new(draft, [.. Counting()], note);
        _blanks.Fill();
        if (Of(LinkWeight.Bandwidth) is { } speeds && Array.FindIndex(speeds, double.IsNaN) is >= 0 and var lacking)
            note($"the link {draft.NameOf(lacking)} has no bandwidth, so the costs of exchanges do not use that column");
    }

    /// <summary>Refuses a text in a column of measurements, since the whole column would be lost for it.</summary>
    public void RequireNumbers()
    {
        foreach (LinkWeight weight in (LinkWeight[])[LinkWeight.Time, LinkWeight.Latency, LinkWeight.Length, LinkWeight.Bandwidth])
        {
            // A column without any number is about something else, as speed: fast is.
            if (Of(weight)?.Where((_, link) => !IsDown(link) && !IsLoop(link)).Any(double.IsFinite) != true)
                continue;
            foreach ((int Link, int Line, string Text) cell in draft.Numbers.Odd(weight).Where(cell => ValueOf(cell.Text) is null).Take(1))
                throw draft.Numbers.Wrong(weight, cell, draft.NameOf, ", a blank for no measurement, or -1 for a link that is down");
        }
    }

    private double[]? Of(LinkWeight weight) => draft.Numbers.Of(weight, draft.Links.Count);

    private bool IsLoop(int link) => draft.IsLoop(link);

    private IEnumerable<int> Counting() => Enumerable.Range(0, draft.Links.Count).Where(link => !IsDown(link) && !IsLoop(link));

    private int[] Working(int[] links) => Array.FindAll(links, link => !IsDown(link));

    /// <summary>A pair of nodes keeps its link if another measurement in the same direction has succeeded.</summary>
    private void NoteFailures()
    {
        if (_down.Count == 0)
            return;
        HashSet<(int, int)> working = [.. draft.Links.Where((_, link) => !IsDown(link))];
        ILookup<bool, int> isLinked = _down.Order().ToLookup(link => working.Contains(draft.Links[link]));
        if (isLinked[false].Any())
            note($"links whose measurement has failed are left out, such as {draft.NameOf(isLinked[false].First())}");
        if (isLinked[true].Any())
            note($"failed measurements are ignored where a link has others, such as {draft.NameOf(isLinked[true].First())}");
    }

    /// <summary>Tells of a pair that is listed both ways with unlike numbers, in a file whose links have no directions.</summary>
    private void NoteParallels((int[] Forth, int[] Back)[] pairs, LinkWeight[] measured)
    {
        double[][] columns = [.. measured.Select(weight => Of(weight)!)];
        int first = Array.FindIndex(pairs, pair =>
            !IsDown(pair.Forth[0]) && columns.Any(of => Math.Abs(Math.Log(of[pair.Forth[0]] / of[pair.Back[0]])) >= Math.Log(2))
        );
        if (first >= 0)
            note(
                $"{draft.NameOf(pairs[first].Forth[0])} is listed both ways with unlike numbers, which count as parallel links; "
                    + "if they are its two directions, list at least half of the links both ways"
            );
    }

    /// <summary>Tools write −1 or an infinite time for a link that does not answer, and −1 or 0 for its bandwidth.</summary>
    private void FindFailures(LinkWeight weight)
    {
        foreach ((int Link, int Line, string Text) cell in draft.Numbers.Odd(weight).Where(cell => !IsLoop(cell.Link)))
        {
            double value = ValueOf(cell.Text) ?? double.NaN;
            if (IsFailure(weight, value))
                _down.Add(cell.Link);
            else if (weight == LinkWeight.Cost)
                throw draft.Numbers.Wrong(weight, cell, draft.NameOf);
            else if (weight != LinkWeight.Ignore && !double.IsNaN(value))
                throw draft.Numbers.Wrong(weight, cell, draft.NameOf, ", or -1 for a link that is down");
        }
        if (weight == LinkWeight.Bandwidth)
            _down.UnionWith(WithoutBandwidth());
    }

    private static bool IsFailure(LinkWeight weight, double value) =>
        (value == -1 && weight is not (LinkWeight.Cost or LinkWeight.Ignore))
        || (double.IsPositiveInfinity(value) && weight is not (LinkWeight.Bandwidth or LinkWeight.Cost));

    /// <summary>The links with a bandwidth of 0. A column of zeros says nothing.</summary>
    private IEnumerable<int> WithoutBandwidth() =>
        Of(LinkWeight.Bandwidth) is { } speeds && speeds.Any(speed => speed > 0)
            ? Enumerable.Range(0, speeds.Length).Where(link => speeds[link] == 0 && !IsLoop(link))
            : [];

    /// <summary>The links of each pair of nodes that has both directions.</summary>
    private (int[] Forth, int[] Back)[] BothWays()
    {
        ILookup<(int From, int To), int> ways = Enumerable.Range(0, draft.Links.Count).ToLookup(link => draft.Links[link]);
        return
        [
            .. from way in ways
            where way.Key.From < way.Key.To && ways.Contains((way.Key.To, way.Key.From))
            select (way.ToArray(), ways[(way.Key.To, way.Key.From)].ToArray()),
        ];
    }

    /// <summary>Whether so many pairs are at least half of all pairs of linked nodes.</summary>
    private bool AreMost(int pairs) => 2 * pairs >= draft.Links.Where(link => link.From != link.To).Distinct().Count() - pairs;

    /// <summary>Writes the number of an exchange to all links of each pair. A direction without a number is taken to be like the other.</summary>
    private void Join(LinkWeight weight, (int[] Forth, int[] Back)[] pairs)
    {
        double[] numbers = Of(weight)!;
        HashSet<int> joined = [.. pairs.SelectMany(pair => pair.Forth.Concat(pair.Back))];
        // An unknown word may mean a failure, so the other direction must not stand in for it.
        foreach ((int Link, int Line, string Text) cell in draft.Numbers.Odd(weight))
            if (joined.Contains(cell.Link) && ValueOf(cell.Text) is null)
                throw draft.Numbers.Wrong(weight, cell, draft.NameOf, ", or -1 for a link that is down");
        bool isSpeed = weight == LinkWeight.Bandwidth;
        bool isSum = isSpeed && reading.Parallel == ParallelLinks.Sum;
        (double Factor, int Link) most = (1, 0);
        foreach ((int[] forth, int[] back) in pairs)
        {
            double[] ways = [.. ((double[])[Best(forth), Best(back)]).Where(double.IsFinite)];
            if (ways.Length == 0)
                continue;
            if (ways.Min() > 0 && ways.Max() / ways.Min() > most.Factor)
                most = (ways.Max() / ways.Min(), forth[0]);
            double both = isSpeed ? ways.Min() : ways.Average();
            foreach (int[] way in (int[][])[forth, back])
                Array.ForEach(way, link => draft.Numbers.Add(link, weight, isSum ? both / way.Length : both));
        }
        if (most.Factor < Unlike)
            return;
        note(
            Invariant($"the two directions of {draft.NameOf(most.Link)} differ by a factor of {most.Factor:0.##} in ")
                + $"{weight.ToString().ToLowerInvariant()}; an exchange needs both, so {(isSpeed ? "the smaller" : "their mean")} counts"
        );

        bool IsMeasured(double number) => double.IsFinite(number) && (number > 0 || weight != LinkWeight.Time);

        double Best(int[] way)
        {
            double[] known = [.. way.Select(link => numbers[link]).Where(IsMeasured).DefaultIfEmpty(double.NaN)];
            return isSum ? known.Sum()
                : isSpeed ? known.Max()
                : known.Min();
        }
    }
}
