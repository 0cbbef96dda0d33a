using System.Globalization;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Topology;

namespace Gossip.Nodes.Cluster.OnGraph;

/// <summary>
/// What an exchange takes on each edge of the whole graph, as measured, and how rates are planned for that. An edge has a letter, in
/// steps of the fourth root of 2, so that a table goes into a line of text and is the same at every process. A dot stands for an edge that
/// nobody has measured yet.
/// </summary>
/// <param name="Version">Later tables have higher ones; 0 is the table before anything was measured.</param>
/// <param name="Levels">The letters, in the order of the graph's edges; empty in table 0.</param>
internal sealed record CostTable(long Version, string Levels)
{
    /// <summary>The highest letter.</summary>
    public const char Highest = '~';

    /// <summary>The letters from a time to its double.</summary>
    public const int Doubling = 4;

    /// <summary>The letter of an edge that was not measured.</summary>
    public const char Unknown = '.';

    private const char Lowest = '0';
    private const double Shortest = 1e-4;
    private const string Word = "costs";

    /// <summary>The table before anything was measured.</summary>
    public static CostTable None { get; } = new(0, "");

    /// <summary>Edges with a higher letter get no exchanges, unless the members need them to stay connected.</summary>
    public char Limit { get; init; } = Highest;

    /// <summary>Whether the other edges cost their times. Else they all cost the same.</summary>
    public bool IsWeighted { get; init; }

    /// <summary>The predicted seconds of a unit with the rates before this table, and with its own.</summary>
    public (double Before, double After) Units { get; init; }

    /// <summary>The letter of a time in seconds.</summary>
    public static char Level(double seconds) =>
        (char)Math.Clamp(Lowest + Math.Round(Doubling * Math.Log2(seconds / Shortest)), Lowest, Highest);

    /// <summary>The seconds of a letter.</summary>
    public static double Seconds(char level) => Shortest * Math.Pow(2, (double)(level - Lowest) / Doubling);

    /// <summary>A line of letters in which nothing is known.</summary>
    public static char[] Blank(int edges) => [.. Enumerable.Repeat(Unknown, edges)];

    /// <summary>The letters of what some nodes have measured of a graph's edges.</summary>
    public static string LevelsOf(Graph graph, IEnumerable<NodeReport> nodes)
    {
        char[] levels = Blank(graph.Edges.Length);
        foreach ((int node, EdgeReport edge) in nodes.SelectMany(node => node.Edges.Select(edge => (node.Node, edge))))
        {
            if (edge.RoundTrip > 0 && graph.IndexOf(node, edge.Peer) is >= 0 and var e)
                levels[e] = Level(edge.RoundTrip);
        }
        return new(levels);
    }

    /// <summary>Whether a letter is of an edge that was measured.</summary>
    public static bool IsKnown(char level) => level != Unknown;

    /// <summary>Puts what <paramref name="levels"/> knows over what is known already.</summary>
    public static void Merge(Span<char> known, string levels)
    {
        for (int e = 0; e < levels.Length; e++)
            known[e] = IsKnown(levels[e]) ? levels[e] : known[e];
    }

    /// <summary>Whether a text from elsewhere has only letters and dots.</summary>
    public static bool IsValid(string levels) => levels.All(level => level is Unknown or (>= Lowest and <= Highest));

    /// <summary>Whether two lines know the same edges, and no time differs by √2. Times below <paramref name="least"/> count as equal.</summary>
    public static bool AreNear(string one, string other, char least) =>
        one.Length == other.Length
        && one.Zip(other)
            .All(pair =>
                IsKnown(pair.First) == IsKnown(pair.Second)
                && Math.Abs(Math.Max(least, pair.First) - Math.Max(least, pair.Second)) < Doubling / 2
            );

    /// <summary>A line of <see cref="ToLine"/>; null if it is something else.</summary>
    public static CostTable? Parse(string line, int edges) =>
        line.Split(' ')
            is [Word, var number, var levels, [>= Lowest and <= Highest and var limit, ('w' or 'e') and var kind], var first, var second]
        && levels.Length == edges
        && IsValid(levels)
        && levels.Any(IsKnown)
        && long.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out long version)
        && double.TryParse(first, CultureInfo.InvariantCulture, out double before)
        && double.TryParse(second, CultureInfo.InvariantCulture, out double after)
            ? new(version, levels)
            {
                Limit = limit,
                IsWeighted = kind == 'w',
                Units = (before, after),
            }
            : null;

    /// <summary>Whether another table is later than this one.</summary>
    public bool IsBefore(CostTable other) =>
        Version < other.Version || (Version == other.Version && string.CompareOrdinal(ToLine(), other.ToLine()) < 0);

    /// <summary>As a line for other processes.</summary>
    public string ToLine() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{Word} {Version} {Levels} {Limit}{(IsWeighted ? 'w' : 'e')} {Units.Before:R} {Units.After:R}"
        );
}
