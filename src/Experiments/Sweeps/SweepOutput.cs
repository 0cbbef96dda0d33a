using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Results;

namespace Gossip.Experiments.Sweeps;

/// <summary>Writes what a sweep leaves when all its cells have ended.</summary>
internal static class SweepOutput
{
    /// <summary>Tables, curves, summary and report.</summary>
    public static SweepSummary Write(Sweep sweep, IReadOnlyList<SweepRow> rows, SweepFolder folder, string resolved, int threads, double seconds)
    {
        IReadOnlyList<TableColumn<SweepRow>> columns = ResultColumns.Of(sweep);
        WriteCsv(folder, SweepFolder.Results, columns, rows);
        ParquetTable table = new();
        foreach (TableColumn<SweepRow> column in columns) column.AddTo(table, rows);
        table.Write(folder[SweepFolder.ResultsParquet]);

        if (sweep.Penalties is not null)
            folder.Write(RunFolder.Coefficients, Coefficient.Writer(rows.SelectMany(row => (row.Result?.Coefficients ?? []).Select(each => (row.Cell, each))), row => row.each,
                [.. ResultColumns.Swept<(SweepCell Cell, Coefficient each)>(sweep.Axes, row => row.Cell.Values), TableColumn<(SweepCell Cell, Coefficient each)>.Text("seed", row => $"{row.Cell.Seed}")]));
        SweepGroup[] groups = [.. rows.GroupBy(r => r.Cell.Group).Select(g => new SweepGroup(sweep, [.. g]))];
        WriteCsv(folder, SweepFolder.Curves, CurveColumns(sweep), groups.SelectMany(g => g.Bands.Select(b => (g, b))));
        IReadOnlyList<PairedDifference> paired = PairedDifference.Of(sweep, groups);
        if (sweep.Pair is not null) WriteCsv(folder, SweepFolder.Paired, PairColumns(sweep), paired);
        else DiskFile.Delete(folder[SweepFolder.Paired]);
        SweepSummary summary = Sum(sweep, rows, groups, paired, folder, threads, seconds);
        SweepReport report = new(sweep, summary, rows, groups, paired, resolved);
        if (report.Plan.Ranking is { } ranking) report = report with { Summary = summary = Ranked(summary, groups, ranking) };
        SweepPage.Write(folder[RunFolder.Report], report);
        SweepFigures.Write(folder, report);
        folder.Write(RunFolder.Summary, text => text.WriteLine((summary with { Folder = StoredPath.OfOutput(summary.Folder) }).ToJson()));
        return summary;
    }

    private static SweepSummary Sum(Sweep sweep, IReadOnlyList<SweepRow> rows, SweepGroup[] groups, IReadOnlyList<PairedDifference> paired, SweepFolder folder, int threads, double seconds)
    {
        SweepRow[] failed = [.. rows.Where(r => r.Result is null)];
        int diverged = rows.Count(IsDiverged);
        int early = sweep.Penalties is null ? 0 : rows.Count(row => row.Result?.Summary is { StopReason: StopReason.Time } run && run.Error > sweep.Experiments[row.Cell.Group]!.Stop.Error);
        string[] measures = [.. groups.Select(group => group.Measure?.Key).OfType<string>().Distinct()];
        string mixed = measures is [var drawn, var other, ..] ? $"; some are measured by {other}, not by {drawn}, and are not drawn: set 'measure: loss' to compare all" : "";
        return new()
        {
            Name = sweep.Name,
            Outcome = $"{(failed.Length == 0 ? $"all {rows.Count}" : $"{rows.Count - failed.Length} of {rows.Count}")} cells done{(failed.Length == 0 ? "" : $", {failed.Length} could not run")}{(diverged == 0 ? "" : $", {diverged} diverged")}{(early == 0 ? "" : $", {early} ended before stop.error was reached")}{mixed}",
            Cells = rows.Count,
            Done = rows.Count - failed.Length,
            Failed = [.. failed.Select(r => new SweepSummary.Failure(sweep.ByAxis(r.Cell.Values), r.Cell.Seed, r.Failure))],
            Notes = CellNotes.Of(sweep, rows),
            Seeds = sweep.Seeds,
            Band = sweep.IsOfMeans ? $"means with {NumberFormat.Number(100 * sweep.Confidence)} % t-intervals" : $"medians with the middle {NumberFormat.Number(100 * Sweep.MiddleShare)} % of the runs",
            Groups = [.. groups.Select(g => new SweepSummary.Combination(
                sweep.ByAxis(g.Values), g.Runs.Count, g.Rows.Count(IsDiverged), g.Measure?.Key,
                    double.IsNaN(g.Target) ? null : g.Target, g.Reached, g.Needed, g.Final) { BusiestNode = g.BusiestNode })],
            Paired = [.. paired.Select(p => new SweepSummary.Comparison(
                sweep.ByAxis(p.Group.Values), p.Baseline.Values[sweep.Pair!.Value.Axis].Label, p.What,
                    p.IsRatio ? "ratio" : "difference", p.Pairs, p.Difference, p.Verdict))],
            Threads = threads,
            Seconds = seconds,
            // Cells that an earlier release has run name that release.
            Version = rows.Min(row => row.Result?.Summary.Version is { } text ? Version.Parse(text) : null)?.ToString()
                ?? typeof(SweepOutput).Assembly.GetName().Version!.ToString(3),
            Folder = folder.Path,
        };
    }

    private static SweepSummary Ranked(SweepSummary summary, SweepGroup[] groups, Ranking ranking)
    {
        Dictionary<SweepGroup, IReadOnlyDictionary<string, string>> values = groups.Zip(summary.Groups).ToDictionary(pair => pair.First, pair => pair.Second.Values);
        SweepSummary.Note unequal = new()
        {
            Kind = SweepSummary.Note.OfRun,
            Text = $"the last values come after {ranking.UnequalCosts}; with a target that the runs reach, the sweep ranks by its cost",
            Concerns = "all cells",
            Values = [.. values.Values],
        };
        SweepSummary.Note[] early = [.. ranking.StoppedEarly.Select(NoteOf)];
        return summary with
        {
            Notes = [.. early, .. ranking.UnequalCosts is null ? summary.Notes : summary.Notes.Append(unequal)],
            Best = ranking is { Leaders: [var best], StoppedEarly: [] } ? new(values[best], ranking.Why(best)) : null,
            WhyUndecided = early.Length == 0 ? null : Undecided(),
            RankedBy = ranking.Criterion,
            RankedWithin = ranking.Within,
            Ranking =
            [
                .. ranking.Order.Select(group => new SweepSummary.Rank(
                    values[group],
                    ranking.ValueOf(group),
                    ranking.Leaders.Contains(group)
                )
                {
                    BusiestNode = group.BusiestNode,
                }),
            ],
        };

        SweepSummary.Note NoteOf(EarlyStop stop) =>
            new()
            {
                Kind = SweepSummary.Note.OfRun,
                Text = $"{stop.Limit} has ended these runs at {stop.Costs}; raise {stop.Limit} to see which is better",
                Concerns = string.Join(", ", values[stop.Rival].Select(pair => $"{pair.Key} {pair.Value}")),
                Values = [values[stop.Rival]],
            };

        string Undecided()
        {
            string rivals = early is [var one] ? $"{one.Concerns} was" : $"{early.Length} combinations were";
            string limits = string.Join(" and ", ranking.StoppedEarly.Select(stop => stop.Limit).Distinct());
            return $"{rivals} stopped below the cost of the first; raise {limits}";
        }
    }

    private static bool IsDiverged(SweepRow row) => row.Result is { Summary.StopReason: StopReason.Diverged };

    private static TableColumn<(SweepGroup Group, QuantileBand Band)>[] CurveColumns(Sweep sweep) =>
    [
        .. ResultColumns.Swept<(SweepGroup Group, QuantileBand Band)>(sweep.Axes, r => r.Group.Values),
        TableColumn<(SweepGroup Group, QuantileBand Band)>.Text("measure", r => r.Group.Measure!.Key),
        TableColumn<(SweepGroup Group, QuantileBand Band)>.Number("time", r => r.Band.Time),
        TableColumn<(SweepGroup Group, QuantileBand Band)>.Number("gradients", r => r.Band.Gradients),
        TableColumn<(SweepGroup Group, QuantileBand Band)>.Number("exchanges", r => r.Band.Communications),
        TableColumn<(SweepGroup Group, QuantileBand Band)>.Number("simulated_time", r => r.Band.SimulatedTime),
        TableColumn<(SweepGroup Group, QuantileBand Band)>.Number("bytes", r => r.Band.Bytes),
        TableColumn<(SweepGroup Group, QuantileBand Band)>.Number("center", r => r.Band.Value.Center),
        TableColumn<(SweepGroup Group, QuantileBand Band)>.Number("low", r => r.Band.Value.Low),
        TableColumn<(SweepGroup Group, QuantileBand Band)>.Number("high", r => r.Band.Value.High),
        TableColumn<(SweepGroup Group, QuantileBand Band)>.Count("running", r => r.Band.Running),
        .. ResultColumns.HasSeconds(sweep) ? new[] { TableColumn<(SweepGroup Group, QuantileBand Band)>.Number("simulated_seconds", r => r.Band.Seconds) } : [],
    ];

    private static TableColumn<PairedDifference>[] PairColumns(Sweep sweep) =>
    [
        .. ResultColumns.Swept<PairedDifference>(sweep.Axes, r => r.Group.Values),
        TableColumn<PairedDifference>.Text("with", r => r.Baseline.Values[sweep.Pair!.Value.Axis].Label),
        TableColumn<PairedDifference>.Text("what", r => r.What),
        TableColumn<PairedDifference>.Text("kind", r => r.IsRatio ? "ratio" : "difference"),
        TableColumn<PairedDifference>.Count("pairs", r => r.Pairs),
        TableColumn<PairedDifference>.Number("mean", r => r.Difference.Center),
        TableColumn<PairedDifference>.Number("low", r => r.Difference.Low),
        TableColumn<PairedDifference>.Number("high", r => r.Difference.High),
        TableColumn<PairedDifference>.Text("verdict", r => r.Verdict),
    ];

    private static void WriteCsv<TRow>(SweepFolder folder, string file, IReadOnlyList<TableColumn<TRow>> columns, IEnumerable<TRow> rows) => folder.Write(file, TableColumn<TRow>.Writer(rows, columns));
}
