using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Methods.Online;
using Gossip.Nodes.Engines.Online;
using Gossip.Objectives.Streams;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Online;

/// <summary>What the report of one learner tells.</summary>
internal static class LearnerReport
{
    /// <summary>How it ended, in a sentence without its subject.</summary>
    public static string Told(Outcome run, Summary summary)
    {
        Row last = run.Last;
        string rounds = Display.Count(last.Count("round"));
        string paid = last.Time == 0 ? "nothing was learned" : $"mean loss {NumberFormat.Number(last["loss"])}{(summary.Regret is { } regret ? $", regret {NumberFormat.Number(regret, summary.RegretStandardError)}" : "")}{(double.IsNaN(last["bound"]) ? "" : $" (proven: at most {NumberFormat.Number(last["bound"])} on average)")}";
        return run.Reason switch
        {
            StopReason.Rounds => $"played {rounds} rounds: {paid}",
            StopReason.Stream => $"the stream ended after {rounds} rounds: {paid}",
            _ => $"interrupted after {rounds} rounds: {paid}; the state is saved",
        };
    }

    /// <summary>What the end has shown to be doubtful.</summary>
    public static IEnumerable<string> Doubts(OnlineSetup setup, Outcome run, Summary summary)
    {
        double G = ((LearnerRun)run.Witness).LargestGradient;
        if (!double.IsNaN(run.Last["path_bound"]) && G > setup.Facts.GradientBound * (1 + 1e-9))
            yield return $"a gradient had norm {NumberFormat.Number(G)}, above gradient-bound {NumberFormat.Number(setup.Facts.GradientBound)}: the proven bound does not apply";
        if (summary.SkippedLines > 0) yield return $"{summary.SkippedLines} invalid lines were skipped";
    }

    /// <summary>The facts as people read them.</summary>
    public static IEnumerable<ReportEntry> Facts(OnlineSetup setup, Outcome run, Summary summary)
    {
        bool isEstimated = setup.Stream is RowStream;
        string bound =
            summary.Bound is null ? setup is { SparesComparators: true, Method: not TableMethod } ? "not computed" : "none for this method"
            : setup.Method is GrowingMethod ? "on the regret of this run, for any losses"
            : isEstimated ? "on the expected regret, from estimates of σ² and Σ²"
            : "on the expected regret";
        return
        [
            new("regret", summary.Regret is { } regret ? Display.Number(regret, summary.RegretStandardError) : "unknown", $"{((LearnerRun)run.Witness).Against}{(summary.RegretStandardError is null ? "" : "; estimated from a random sample of the rounds, ± the standard error")}"),
            .. setup.Stream is LiveStream ? Array.Empty<ReportEntry>() :
            [
                new("regret in hindsight", Number(summary.RegretHindsight), "against the minimiser of the actual losses"),
                new("dynamic regret", Number(summary.DynamicRegret), setup.ComparedWith),
            ],
            new("proven bound", Number(summary.Bound), bound),
            new("path-wise inequality", summary.PathInequality is { } holds ? holds ? "holds" : "violated" : "none for this method",
                summary.PathInequality is null ? "" : $"linearised regret {Display.Number(run.Last["linear_regret"])}, at most {Display.Number(run.Last["path_bound"])} on this path, for any gradients"),
            new("σ², Σ²", $"{Number(summary.Variance)}, {Number(summary.Variation)}", isEstimated ? $"estimated from windows of {VariationEstimator.Window} rounds" : setup.Stream.Environment is null ? "" : "exact"),
            new("mean loss", Number(summary.Loss)),
            new("largest gradient", Number(Summary.Known(((LearnerRun)run.Witness).LargestGradient))),
            new("rounds", Display.Count(summary.Rounds!.Value)),
            new("dimension", Display.Count(summary.Dimension)),
            new("speed", $"{Display.Count((long)summary.EventsPerSecond)} rounds/s", "learner, stream and measures, one thread"),
        ];
    }

    /// <summary>Regret with what is proven of it, regret path by path, against a moving comparator, and the loss.</summary>
    public static RunFigures Figures(IReadOnlyList<Row> points, Summary? summary = null)
    {
        Row last = points[^1];
        return new(points)
        {
            Tiles = [new("regret", Display.Number(summary?.Regret ?? last["regret"], summary?.RegretStandardError)), new("proven bound", Display.Number(last["bound"])), new("mean loss", Display.Number(last["loss"])), new("rounds", Display.Count(last.Count("round")))],
            Heading = "Regret of the learner",
            Explanation = "Regret is the learner's loss above the best fixed point's; below zero, the learner did better. The dashed line is the proven bound on the average.",
            Panels =
            [
                Panel("Regret and its proven bound", "regret", "error", "regret", "bound"),
                Panel("Linearised regret and its bound on this path", "linearised", "distance", "linear_regret", "path_bound"),
                Panel("Regret against a moving comparator", "dynamic regret", "consensus", "dynamic_regret"),
                Panel("Mean loss", "mean loss", "suboptimality", "loss"),
            ],
            Table = [("round", "round"), ("mean loss", "loss"), ("regret", "regret"), ("in hindsight", "regret_hindsight"), ("dynamic", "dynamic_regret"), ("proven bound", "bound"), ("linearised", "linear_regret"), ("path bound", "path_bound")],
        };

        PlotPanel Panel(string title, string name, string style, string column, string? bound = null)
        {
            Curve measured = new(name, style, ConvergencePlot.FromFirstMove(points.Of(column)));
            Curve[] curves = bound is null ? [measured] : [measured, new(Column.Of(bound).Title, "bound", points.Of(bound))];
            return new(title, "rounds", points.Of("round"), curves, IAxis.Covering(measured.Values, curves.Skip(1).SelectMany(curve => curve.Values)));
        }
    }

    /// <summary>A number for people.</summary>
    public static string Number(double? value) => value is { } known ? Display.Number(known) : "unknown";
}
