using Gossip.Experiments.Measures;
using Gossip.Experiments.Report;
using Gossip.Experiments.Running;
using Gossip.Experiments.Trust;

namespace Gossip.Experiments.Studies;

/// <summary>The page of a run across sites, which has no optimum to compare with.</summary>
internal static class SiteReport
{
    private const string Time = "time, in expected gradients per node";

    private static readonly string[] s_drawn =
    [
        "loss",
        "test_loss",
        "accuracy",
        "test_accuracy",
        "gradient_norm",
        "consensus_distance",
        "epsilon",
    ];

    public static RunReport Of(SiteModel model, SiteResult result, Summary summary, IReadOnlyList<Row> rows, IReadOnlyList<string> notes) =>
        new()
        {
            Title = summary.Name,
            Subtitle =
                $"{model.Experiment.Problem.Loss ?? model.Experiment.Problem.Stream?.Loss} across {model.Nodes} sites, by {summary.Method}",
            Outcome = summary.Outcome,
            Reason = summary.StopReason,
            Facts = [.. Facts(model, result, summary, rows[^1])],
            Figures = Figures(rows, summary),
            Confusion =
                summary.ConfusionMatrix is { } counts && model.Features is { } features
                    ? new(features.Classes, counts, summary.TestLoss is null ? "the sites' rows" : "the test set")
                    : null,
            Disclosure = [.. Disclosures(model.Experiment, model.Features)],
            Graph = model.Schedule?.Shown,
            ExperimentYaml = model.Experiment.ResolvedFor(summary.Folder),
            Warnings =
            [
                .. result.Lacking.Count > 0
                    ? [$"the model lacks the data of {string.Join(", ", result.Lacking)}; all measures refer to the other sites"]
                    : (string[])[],
                .. notes,
                "the run was in real time: results vary between runs",
            ],
        };

    private static IEnumerable<ReportEntry> Facts(SiteModel model, SiteResult result, Summary summary, Row last)
    {
        yield return new("sites", string.Join(", ", result.Sites));
        foreach (
            ReportEntry entry in Summaries.OfModel(
                summary,
                model.Learner is null ? "of the common model" : "of the points that were played"
            )
        )
            yield return entry;
        if (double.IsFinite(last["gradient_norm"]))
            yield return new(
                "gradient norm",
                Display.Number(last["gradient_norm"]),
                "of the pooled objective at the model; 0 at the optimum"
            );
        if (double.IsFinite(last[SiteMeter.ErrorBound]))
            yield return new(
                "error",
                $"at most {Display.Number(last[SiteMeter.ErrorBound])}",
                "squared distance to the optimum, relative to the start"
            );
        if (model.Experiment.Privacy is { } privacy)
            yield return new(
                "privacy",
                $"epsilon {Display.Number(last["epsilon"])}, delta {privacy.Delta:0.##e-0}, for {privacy.Protects}",
                "at the worst site"
            );
        yield return new("time", Display.Number(summary.Time), $"{Display.Number(summary.Seconds)} s");
        yield return new("gradients", Display.Count(summary.Gradients));
        yield return new(
            "bytes sent",
            Display.Count(summary.BytesSent),
            $"{Display.Count(result.MeasuringBytes)} of them for measurements"
        );
        yield return new("seed", $"{summary.Seed}");
        yield return new("digest", summary.Digest, "of the model: the same at all sites");
    }

    private static IEnumerable<ReportEntry> Disclosures(Experiment experiment, Objectives.Models.FeatureMap? features) =>
        [
            .. Disclosure.Table(experiment, features).Where(entry => entry.Label is not ("the operator" or "readers of this report")),
            experiment.Privacy is null
                ? new(
                    "all sites",
                    "each site's columns, categories, counts, means and losses",
                    "Not protected: 'gossip join --dry-run' shows them."
                )
                : new(
                    "all sites",
                    "the names of columns, and counts of steps",
                    "Nothing that is summed over rows leaves a site without noise."
                ),
        ];

    private static RunFigures Figures(IReadOnlyList<Row> rows, Summary summary)
    {
        Column[] columns =
        [
            .. s_drawn.Where(name => rows.Any(row => double.IsFinite(row[name]))).DefaultIfEmpty("gradients").Select(Column.Of),
        ];
        return new(rows)
        {
            Tiles =
            [
                .. Summaries.Quality(summary),
                new("units of time", Display.Number(summary.Time)),
                new("gradients", Display.Count(summary.Gradients)),
            ],
            Heading = "How the common model changed",
            Explanation = "Each point is a sum over the sites, for the mean of their models or the server's model.",
            Panels = [.. columns.Select(column => Panel(rows, column))],
            Table = [("time", "time"), .. columns.Select(column => (column.Title, column.Name))],
        };
    }

    private static PlotPanel Panel(IReadOnlyList<Row> rows, Column column)
    {
        Curve curve = new(column.Title, "error", column.IsLog ? ConvergencePlot.FromFirstMove(rows.Of(column.Name)) : rows.Of(column.Name));
        return new(
            column.Heading,
            Time,
            rows.Of("time"),
            [curve],
            column.IsLog ? IAxis.Covering(curve.Values, []) : ValueAxis.Covering(curve.Values)
        );
    }
}
