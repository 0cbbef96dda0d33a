using System.Text.Json;
using Gossip.Experiments.Running;

namespace Gossip.Experiments.Sweeps;

/// <summary>summary.json of a sweep. Numbers that are not finite are null.</summary>
internal sealed record SweepSummary
{
    /// <summary>The sweep's name.</summary>
    public required string Name { get; init; }

    /// <summary>How it ended, in a sentence.</summary>
    public required string Outcome { get; init; }

    /// <summary>All cells.</summary>
    public required int Cells { get; init; }

    /// <summary>Those that ran to their end, diverged ones among them.</summary>
    public required int Done { get; init; }

    /// <summary>Those that could not run, with the reason.</summary>
    public required IReadOnlyList<Failure> Failed { get; init; }

    /// <summary>The notes and warnings of the cells, each once.</summary>
    public IReadOnlyList<Note> Notes { get; init; } = [];

    /// <summary>The seeds of every combination.</summary>
    public required IReadOnlyList<ulong> Seeds { get; init; }

    /// <summary>What the bands are: quantiles around medians, or t-intervals of means.</summary>
    public required string Band { get; init; }

    /// <summary>Every combination.</summary>
    public required IReadOnlyList<Combination> Groups { get; init; }

    /// <summary>
    /// The combination that did best. Null where there is nothing to choose from, the seeds cannot tell the first ones apart, or a limit
    /// has stopped a rival below the cost of the first.
    /// </summary>
    public Choice? Best { get; init; }

    /// <summary>Which rivals a limit has stopped too early, and what to raise, in words; null for none.</summary>
    internal string? WhyUndecided { get; init; }

    /// <summary>What decides <see cref="Ranking"/>, such as "exchanges to the target"; null where there is no ranking.</summary>
    public string? RankedBy { get; init; }

    /// <summary>The combinations, the best first; empty where they cannot be compared.</summary>
    public IReadOnlyList<Rank> Ranking { get; init; } = [];

    /// <summary>The axes that change the problem. <see cref="Ranking"/> begins anew for each of their values.</summary>
    public IReadOnlyList<string> RankedWithin { get; init; } = [];

    /// <summary>Comparisons seed by seed.</summary>
    public required IReadOnlyList<Comparison> Paired { get; init; }

    /// <summary>Cells that ran at once.</summary>
    public required int Threads { get; init; }

    /// <summary>Seconds that the last process took.</summary>
    public required double Seconds { get; init; }

    /// <summary>The program's version.</summary>
    public required string Version { get; init; }

    /// <summary>The output folder.</summary>
    public required string Folder { get; init; }

    /// <summary>As one JSON object.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, Summary.Options);

    /// <summary>The problem of a combination. Only those of the same problem compete.</summary>
    internal string ProblemOf(Rank rank) => string.Join('\n', RankedWithin.Select(axis => rank.Values[axis]));

    /// <summary>The best combination, or why there is none, in words; null without a ranking.</summary>
    internal string? Verdict()
    {
        if (WhyUndecided is not null) return $"none, since {WhyUndecided}";
        string axes = string.Join(" and ", RankedWithin);
        if (RankedWithin.Count > 0 && Ranking.DistinctBy(ProblemOf).Count() == Ranking.Count) return $"none, since each value of {axes} is another problem";
        string[] leaders = [.. Ranking.Where(rank => rank.Leads).Select(rank => string.Join(", ", rank.Values.ExceptBy(RankedWithin, pair => pair.Key).Select(pair => $"{pair.Key} {pair.Value}")))];
        if (RankedWithin.Count > 0) return $"{(leaders.Distinct().Count() == 1 ? leaders[0] : "no single one")}, for all values of {axes}";
        if (leaders.Length < 2) return Best?.ToString();
        string others = leaders.Length == 2 ? leaders[1] : $"{leaders.Length - 1} others";
        return $"none, since the seeds cannot tell {leaders[0]} from {others}";
    }

    /// <summary>A combination in the ranking.</summary>
    /// <param name="Values">The combination.</param>
    /// <param name="Estimate">The number that ranks it, with its band.</param>
    /// <param name="Leads">Whether it is the first, or differs from the first by no more than the seeds' noise.</param>
    public sealed record Rank(IReadOnlyDictionary<string, string> Values, Estimate Estimate, bool Leads)
    {
        /// <summary>See <see cref="Combination.BusiestNode"/>.</summary>
        internal double? BusiestNode { get; init; }
    }

    /// <summary>What the reader should know before trusting the numbers of some cells.</summary>
    public sealed record Note
    {
        internal const string OfSetup = "note", OfRun = "warning";

        /// <summary><c>note</c> for what was known before the cells ran, and <c>warning</c> for what their runs have shown.</summary>
        public required string Kind { get; init; }

        /// <summary>The sentence, as a single run gives it.</summary>
        public required string Text { get; init; }

        /// <summary>The cells that it concerns, in words.</summary>
        public required string Concerns { get; init; }

        /// <summary>The combinations of these cells.</summary>
        public required IReadOnlyList<IReadOnlyDictionary<string, string>> Values { get; init; }

        /// <inheritdoc/>
        public override string ToString() => $"{Text} [{Concerns}]";
    }

    /// <summary>A combination, and why it is chosen.</summary>
    public sealed record Choice(IReadOnlyDictionary<string, string> Values, string Why)
    {
        /// <inheritdoc/>
        public override string ToString() => $"{string.Join(", ", Values.Select(pair => $"{pair.Key} {pair.Value}"))}: {Why}";
    }

    /// <summary>A cell that could not run.</summary>
    public sealed record Failure(IReadOnlyDictionary<string, string> Values, ulong Seed, string Reason);

    /// <summary>What the seeds of a combination came to.</summary>
    /// <param name="Values">The combination.</param>
    /// <param name="Runs">Cells that are done.</param>
    /// <param name="Diverged">How many of these diverged.</param>
    /// <param name="Measure">What they were measured by.</param>
    /// <param name="Target">What that was to reach; null where nothing or more than one thing was said.</param>
    /// <param name="Reached">How many did.</param>
    /// <param name="ToTarget">What that took, by quantity.</param>
    /// <param name="Final">Where they ended.</param>
    public sealed record Combination(
        IReadOnlyDictionary<string, string> Values,
        int Runs,
        int Diverged,
        string? Measure,
        double? Target,
        int Reached,
        IReadOnlyDictionary<string, Estimate> ToTarget,
        Estimate Final
    )
    {
        /// <summary>
        /// Where graphs are swept: the time that the busiest node spends on exchanges in a unit of time, as the median or mean of the runs.
        /// An exchange takes the time 1, unless the links have their own.
        /// </summary>
        public double? BusiestNode { get; init; }
    }

    /// <summary>A comparison with the baseline, seed by seed.</summary>
    /// <param name="Values">The combination that is compared.</param>
    /// <param name="With">The baseline.</param>
    /// <param name="What">What is compared.</param>
    /// <param name="Kind"><c>ratio</c> or <c>difference</c>.</param>
    /// <param name="Pairs">Seeds on which both have the number.</param>
    /// <param name="Estimate">The mean with its t-interval, geometric for ratios.</param>
    /// <param name="Verdict"><c>less</c>, <c>more</c>, <c>unclear</c>, or nothing where there are too few pairs.</param>
    public sealed record Comparison(IReadOnlyDictionary<string, string> Values, string With, string What, string Kind, int Pairs, Estimate Estimate, string Verdict);
}
