using Gossip.Experiments.Measures;
using Gossip.Objectives.Measures;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Experiments.Sweeps;

/// <summary>How the nodes' own models of a combination scored over time. Each curve is the median or mean over the seeds.</summary>
/// <param name="Score">"accuracy" or "loss".</param>
/// <param name="Mean">The mean over the nodes.</param>
/// <param name="Median">The median over the nodes.</param>
/// <param name="Worst">The worst node.</param>
internal sealed record NodeBand(
    string Score,
    IReadOnlyList<QuantileBand> Mean,
    IReadOnlyList<QuantileBand> Median,
    IReadOnlyList<QuantileBand> Worst
)
{
    /// <summary>The mean, in a band that reaches to the median and to the worst.</summary>
    public IReadOnlyList<QuantileBand> Spread => [.. Mean.Select((moment, k) => moment with { Value = Around(k) })];

    /// <summary>What a cell keeps of these scores, by column; null where it has recorded none.</summary>
    public static Dictionary<string, IReadOnlyList<CurvePoint>>? CurvesOf(IReadOnlyList<Row> points)
    {
        Column[] recorded = [.. Measure.All.OfType<NodeScore>().Select(Column.Of).Where(column => double.IsFinite(points[0][column.Name]))];
        return recorded.Length == 0
            ? null
            : recorded.ToDictionary(
                column => column.Name,
                column => CellCurve.Thin([.. points.Select(point => CurvePoint.Of(point, column))])
            );
    }

    /// <summary>A band for each score that all of some runs have recorded.</summary>
    public static NodeBand[] Of(IReadOnlyList<CellResult> runs, Func<IEnumerable<double>, Estimate> estimate)
    {
        return
        [
            .. from score in NodeScore.Scores
            where runs.Count > 0 && runs.All(run => run.NodeCurves?.ContainsKey($"node_{score}_mean") == true)
            select new NodeBand(score, Curve($"node_{score}_mean"), Curve($"node_{score}_median"), Curve($"node_{score}_worst")),
        ];

        IReadOnlyList<QuantileBand> Curve(string column) => QuantileBand.Of([.. runs.Select(run => run.NodeCurves![column])], estimate);
    }

    private Estimate Around(int k)
    {
        double[] all = [Mean[k].Value.Center, Median[k].Value.Center, Worst[k].Value.Center];
        return new(all[0], all.Min(), all.Max());
    }
}
