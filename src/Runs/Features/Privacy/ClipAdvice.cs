using Gossip.Core;
using Gossip.Experiments;
using Gossip.Objectives;
using Gossip.Objectives.Privacy;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Runs.Features.Privacy;

/// <summary>Whether the clip is so far below the gradients of a linear model's rows that little can be learnt.</summary>
internal static class ClipAdvice
{
    private const double Much = 30;
    private const int Some = 100;

    /// <summary>A sentence where that is so, from some rows of the first node at the origin.</summary>
    public static IEnumerable<string> Note(Experiment experiment, Problem problem)
    {
        if (!experiment.ProtectsRows || problem.OfRows is null || RowByRow.Of(problem.Objectives[0]) is not { } rows) yield break;
        double[] x = new double[Padding.Of(problem.Dimension)], lengths = new double[Math.Min(Some, rows.Rows)];
        for (int r = 0; r < lengths.Length; r++)
        {
            double[] g = new double[x.Length];
            rows.AddClipped(x, [r], double.MaxValue, g);
            lengths[r] = Clipping.Length(g);
        }
        if (lengths.Order().ElementAt(lengths.Length / 2) is var usual && usual > Much * experiment.Privacy!.Clip)
            yield return $"privacy.clip is far below the {NumberFormat.Number(usual)} of a usual row's first gradient, so steps are tiny; raise it, or scale features and targets";
    }
}
