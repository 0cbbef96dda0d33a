using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;
using Gossip.Runs.Families;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Members;

/// <summary>How the summary and the report speak of a run, which has no optimum to compare with.</summary>
internal sealed class MemberDescription(MemberModel model, bool isInvited) : RunDescription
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

    private Experiment Experiment => model.Experiment;

    private string Node => isInvited ? "site" : "node";

    /// <summary>The steps of DADAO follow from L, and only rows can be standardised.</summary>
    private string CureOfDivergence =>
        (Experiment.Method.Name == "dadao" ? "a larger L" : "a smaller step size")
        + Experiment.Problem switch
        {
            { Program: not null } => " may help, if all gradients are right",
            { Standardise: true } => " may help",
            _ => ", or problem.standardise: true, may help",
        };

    public override string Ending(Outcome run, Summary summary)
    {
        Row last = run.Last;
        string at = $"at time {NumberFormat.Number(last.Time)}";
        Row shown = Summaries.PooledAccuracy(summary) is { } pooled ? last.With("accuracy", pooled) : last;
        string missed = Experiment.Stop.Missed(last, goal => Summaries.TitleOf(goal, summary));
        string[] measures = MemberWords.Named(shown, "loss", "accuracy", "test_accuracy", "epsilon");
        if (model.Learner is null)
            measures = [.. measures.Select(text => text.StartsWith("accuracy", StringComparison.Ordinal) ? $"training {text}" : text)];
        string with = measures.Length == 0 ? "" : $" with {string.Join(", ", measures)}";
        string ending = run.Reason switch
        {
            StopReason.Error => $"reached an error of at most {NumberFormat.Number(last[StopRule.ErrorBound])} {at}{with}",
            StopReason.Goal => $"reached stop.{Experiment.Stop.Met(last)?.Key} {at}{with}",
            StopReason.Rounds => $"played {Display.Count(last.Count("rounds"))} rounds at each {Node}{with}",
            StopReason.Stalled => $"stopped {at}{with}: {RoundingFloor.Explain(Experiment.Stop, last)}",
            StopReason.Budget => $"spent its privacy budget {at}{with}",
            StopReason.StoppedByOperator => $"stopped on request {at}{with}",
            StopReason.Diverged => $"diverged {at}{with}; {CureOfDivergence}",
            _ => $"stopped {at}{with}{missed}{MissedError(run, last[StopRule.ErrorBound])}",
        };
        return run.Missing.Length == 0 ? ending : $"{ending}; {run.Missing}";
    }

    /// <summary>A sentence if a run without <c>stop.error</c> has used up its time, and no bound shows its model near the optimum; else null.</summary>
    public string? Advice(Outcome run)
    {
        if (Experiment.IsAdaptive)
            return run.Reason == StopReason.Time && FarFromOptimum.ByEstimate(run.Last) is { } left
                ? $"the model {left}; {Remedy()}"
                : null;
        double bound = run.Last[StopRule.ErrorBound];
        if (
            run.Reason != StopReason.Time
            || Experiment is not { Stop.Error: null, Nodes.Attack: null }
            || !(bound > StaleUpdates.LargeError)
        )
            return null;
        string most = bound < 1 ? $", with an error of up to {NumberFormat.Number(bound)}" : "";
        return $"the model may be far from the optimum{most}: {StaleUpdates.Remedy(Experiment, run, Remedy())}";
    }

    public override string Subtitle(Summary summary) =>
        $"{Experiment.Problem.Loss ?? Experiment.Problem.Stream?.Loss} across {model.Nodes} {Node}s, by {summary.Method}";

    public override IEnumerable<string> Doubts(Outcome run, Summary summary) =>
        [
            .. run.Missing.Length > 0 ? [$"{run.Missing}; all measures refer to the other {Node}s"] : (string[])[],
            $"{Remarks.RealTime}results vary between runs",
            .. Theories.FasterKeys(Experiment, summary.Time),
        ];

    public override IEnumerable<ReportEntry> Facts(Outcome run, Summary summary) =>
        [
            new(isInvited ? "sites" : "members", string.Join(", ", summary.Measures![RunFolder.Sites].EnumerateArray())),
            .. Summaries.OfModel(summary, model.Learner is null ? "of the common model" : "of the points that were played"),
            .. summary.Sparsity is { } kept ? [new("coefficients", $"{kept}")] : (ReportEntry[])[],
            .. summary.Privacy?.Entries() ?? [],
            new("time", Display.Number(summary.Time), $"{Display.Number(summary.Seconds)} s"),
            new("gradients", Display.Count(summary.Gradients)),
            new("bytes sent", Display.Count(summary.BytesSent)),
        ];

    public override IEnumerable<ReportEntry> Disclosures(Summary summary) =>
        [
            .. Disclosure.Table(Experiment).Where(entry => entry.Label is not ("the operator" or "readers of this report")),
            Experiment.Privacy is null
                ? new(
                    $"all {Node}s",
                    Experiment.Exchange.Secure == true
                        ? $"each {Node}'s columns, categories and number of rows; counts, means and losses only as totals"
                        : $"each {Node}'s columns, categories, counts, means and losses",
                    isInvited ? "Not protected: 'gossip join --dry-run' shows them." : "Not protected."
                )
                : new(
                    $"all {Node}s",
                    "the names of columns, and counts of steps",
                    $"Nothing that is summed over rows leaves a {Node} without noise."
                ),
        ];

    public override RunFigures Figures(Outcome run, Summary summary)
    {
        IReadOnlyList<Row> rows = run.Points;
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
            Explanation = $"Each point is a sum over the {Node}s, for the mean of their models or the server's model.",
            Panels = [.. columns.Select(column => Panel(rows, column))],
            Table = [("time", "time"), .. columns.Select(column => (column.Title, column.Name))],
        };
    }

    private string MissedError(Outcome run, double bound) =>
        Experiment.Stop.Error is null || double.IsNaN(bound) ? ""
        : bound < 1 ? $"; stop.error is not reached: the error is at most {NumberFormat.Number(bound)}"
        : $"; stop.error is not reached, and the model may be far from the optimum: {StaleUpdates.Remedy(Experiment, run, Remedy())}";

    private string Remedy() =>
        FamilyList.Alternative(Experiment, model.Dimension) is { } fit ? $"raise stop.time, or set method: {fit}" : "raise stop.time";

    private static PlotPanel Panel(IReadOnlyList<Row> rows, Column column)
    {
        Curve curve = new(column.Title, "error", column.IsLog ? ConvergencePlot.FromFirstMove(rows.Of(column.Name)) : rows.Of(column.Name));
        if (column.Name == "consensus_distance")
            curve = ConvergencePlot.Consensus(rows) with { Name = curve.Name, Style = curve.Style };
        return new(
            column.Heading,
            Time,
            rows.Of("time"),
            [curve],
            column.IsLog ? IAxis.Covering(curve.Values, []) : ValueAxis.Covering(curve.Values)
        );
    }
}
