using System.Collections.Immutable;
using System.CommandLine;
using Gossip.Core;
using Gossip.Sdp;
using Gossip.Sdp.Design;
using Gossip.Topology;

namespace Gossip.Cli.Commands;

/// <summary>The options of <c>gossip design</c> that limit the links, and what holds where they are not given.</summary>
internal static class DesignLimits
{
    public static readonly Option<string?> Links = new("--links") { Description = "The most links, with those that stay. Default: twice the nodes, or what --degree or --price allows.", HelpName = "K" };

    public static readonly Option<string?> Degree = new("--degree") { Description = "The most links at a node. Default: two more than the mean, or as many as a node has today.", HelpName = "D" };

    public static readonly Option<string> Price = new("--price") { Description = "The most that new links may cost: by the column price, or by their length between places.", HelpName = "P" };

    public static readonly Option<string?> Keep = new("--keep") { Description = "A graph file with links that exist and stay.", HelpName = "FILE" };

    public static readonly Option<string?> Add = new("--add") { Description = "Keep the links of GRAPH, or those of --keep, and add so many.", HelpName = "K" };

    public static readonly Option<string?> Remove = new("--remove") { Description = "Remove so many links of GRAPH.", HelpName = "K" };

    public static readonly Option<string?> Objective = new("--objective")
    {
        Description = "time (default): a low load of the busiest node, and the fewest predicted seconds. The others are those of optimize-rates, with the times as costs.",
        HelpName = "time|communications|connectivity|resistance",
    };

    public static readonly Option[] All = [Links, Degree, Price, Keep, Add, Remove, Objective];

    /// <summary>The question, for some candidates, the links of today and those that stay.</summary>
    public static DesignProblem Of(ParseResult parsed, Candidates candidates, ImmutableArray<Edge> own, ImmutableArray<Edge> kept)
    {
        if (((Option<string?>[])[Links, Add, Remove]).Where(option => parsed.GetValue(option) is not null).ToArray() is [var first, var second, ..])
            throw InputException.At(second.Name, $"{first.Name} as well", "one of them");
        double price = parsed.GetValue(Price) is null ? double.PositiveInfinity : Options.Number(parsed, Price, "a number above 0", p => p > 0);
        if (double.IsFinite(price) && !candidates.HasPrices) throw InputException.At(Price.Name, "links without prices", "candidates with a column price, or places");
        (int n, int? degree, int? added, int? removed) = (candidates.Nodes, Options.Whole(parsed, Degree), Options.Whole(parsed, Add), Options.Whole(parsed, Remove));
        if (added is not null && own.IsEmpty)
            throw InputException.At(Add.Name, candidates.Model is null ? "that the links of GRAPH are the candidates" : "no links of today", $"today's links as --keep FILE{(candidates.Model is null ? ", or '--candidates pairs' to add to those of GRAPH" : "")}");
        if (added is not null && parsed.GetValue(Keep) is null) kept = own;
        int needed = kept.Length + new Graph(n, kept).Components().Length - 1;
        if (removed > own.Length - needed) throw InputException.At(Remove.Name, $"{removed}", own.Length > needed ? $"at most {own.Length - needed}: {n} nodes need {needed} of the {own.Length} links" : "a network with links to spare");
        long wanted = Options.Whole(parsed, Links) ?? kept.Length + (long?)added ?? own.Length - removed
            ?? (degree is not null ? (long)n * degree.Value / 2 : double.IsFinite(price) ? kept.Length + Affordable(candidates, price) : Math.Max(2 * n, kept.Length + 1));
        int links = (int)Math.Min(Math.Min(wanted, candidates.Count), int.MaxValue);
        Capacity.Require(links, 64, Links.Name);
        int today = own.Union(kept).SelectMany(link => (int[])[link.I, link.J]).CountBy(node => node).Select(node => node.Value).DefaultIfEmpty().Max();
        int usual = Math.Min(n - 1, Math.Max((int)((2L * links + n - 1) / n) + 2, today + (added ?? (kept.IsEmpty ? 0 : 1))));
        return new(candidates, links, Math.Min(n - 1, degree ?? usual), Enum.Parse<RateObjective>(Options.Word(parsed, Objective) ?? "time", ignoreCase: true)) { Price = price, Kept = kept, Own = own };
    }

    /// <summary>So many of the cheapest links can be paid, but enough to connect the nodes.</summary>
    private static int Affordable(Candidates candidates, double price)
    {
        double sum = 0;
        return candidates.Nodes > LinkDesigner.MostSearched ? 2 * candidates.Nodes : Math.Max(candidates.Nodes, candidates.All.Select(candidates.Price).Order().TakeWhile(one => (sum += one) <= price).Count());
    }
}
