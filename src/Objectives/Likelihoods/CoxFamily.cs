using Gossip.Data.Tables;

namespace Gossip.Objectives.Likelihoods;

/// <summary>Cox's partial likelihood. It is no sum of the losses of single rows, so <see cref="CoxPass"/> takes its sums.</summary>
internal sealed class CoxFamily : GlmFamily
{
    public const string HazardRatio = "hazard ratio";

    public override bool IsLikelihood => true;

    public override bool HasDispersion => false;

    public override bool IsNonnegative => false;

    public override string Ratio => HazardRatio;

    /// <summary>Whether some of the scored rows have weights that are no frequencies.</summary>
    public static bool HasFractionalWeights(RowTotals totals) => totals.TargetMoments[2] > 0;

    public override void Sum(ModelShape shape, FitRows rows, SumRequest request, RowTotals totals) =>
        new CoxPass(rows, request, totals).Run();

    public override Losses.PredictionLoss LossOf(int outputs) => throw new NotSupportedException("an event depends on all rows at risk");

    public override Deviances Deviances(RowTotals totals, bool hasIntercept) =>
        new(2 * totals.Loss, 2 * totals.TargetMoments[0], 2 * totals.Loss);

    public override double? Events(RowTotals totals) => totals.TargetMoments[1];
}

/// <summary>
/// The rows of a node that have a weight, stratum after stratum, each from its latest time to its earliest. A row is at risk in its
/// stratum, at its own time and before it.
/// </summary>
internal sealed class RiskSets
{
    private readonly int[] _order;
    private readonly int[] _starts;
    private readonly int[]? _strata;

    /// <summary>For each stratum, the row that stays longest.</summary>
    private readonly int[] _longest;

    /// <param name="times">The time of each row.</param>
    /// <param name="weights">Its weight; null for ones.</param>
    /// <param name="strata">Its stratum, from 0; null for one stratum.</param>
    public RiskSets(double[] times, double[]? weights, int[]? strata = null)
    {
        IEnumerable<int> rows = LatestFirst([.. Enumerable.Range(0, times.Length).Where(row => weights?[row] != 0)], times);
        (_order, _strata) = ([.. strata is null ? rows : rows.OrderBy(row => strata[row])], strata);
        _longest = new int[(strata ?? []).DefaultIfEmpty().Max() + 1];
        for (int at = _order.Length - 1; at >= 0; at--)
            _longest[strata?[_order[at]] ?? 0] = _order[at];
        IEnumerable<int> places = Enumerable.Range(0, _order.Length);
        _starts =
        [
            .. places.Where(at => LongestBeside(_order[at]) == _order[at] || times[_order[at]] != times[_order[at - 1]]),
            _order.Length,
        ];
    }

    /// <summary>The number of distinct times, summed over the strata.</summary>
    public int Times => _starts.Length - 1;

    public ReadOnlySpan<int> Rows => _order;

    /// <summary>The rows that end at a time. The latest time of the first stratum has the number 0.</summary>
    public ReadOnlySpan<int> this[int time] => _order.AsSpan(_starts[time].._starts[time + 1]);

    /// <summary>The row that stays longest in the stratum of a row.</summary>
    public int LongestBeside(int row) => _longest[_strata?[row] ?? 0];

    /// <summary>Whether a time is the latest of its stratum.</summary>
    public bool IsLatest(int time) => this[time][0] == LongestBeside(this[time][0]);

    /// <summary>A counting sort, in which rows of the same time stay in their order.</summary>
    private static int[] LatestFirst(int[] rows, double[] times)
    {
        Dictionary<double, long> next = ValueCounts.Of(Array.ConvertAll(rows, row => times[row]));
        double[] distinct = [.. next.Keys];
        Array.Sort(distinct);
        long start = rows.Length;
        foreach (double time in distinct)
            next[time] = start -= next[time];
        int[] sorted = new int[rows.Length];
        foreach (int row in rows)
            sorted[next[times[row]]++] = row;
        return sorted;
    }
}
