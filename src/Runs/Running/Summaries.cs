using System.Text.Json;
using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Experiments.Trust;
using Gossip.Objectives.Measures;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Reports;
using Gossip.Runs.Results;
using Gossip.Sdp;

namespace Gossip.Runs.Running;

/// <summary>From what a run came to, to its summary and its report.</summary>
internal static class Summaries
{
    /// <summary>Sums a run up as of its last measurement.</summary>
    public static Summary Of(Setup setup, Outcome run, string folder, CancellationToken stop = default) => Of(setup, run, folder, PrivacyFacts.Of(setup, stop), stop);

    /// <summary>Sums a run up whose privacy has been counted.</summary>
    public static Summary Of(Setup setup, Outcome run, string folder, PrivacyFacts? privacy, CancellationToken stop)
    {
        Row last = run.Last;
        Experiment experiment = setup.Experiment;
        Summary summary = new()
        {
            Name = experiment.Name,
            Method = experiment.Method.Name,
            Constants = experiment.Constants,
            Runtime = run.Runtime,
            Nodes = setup.Nodes,
            Edges = 0,
            Dimension = setup.Dimension,
            Seed = experiment.Seed,
            StopReason = run.Reason,
            MissedGoal = MissesOwnGoal(setup, run),
            Outcome = "",
            Time = last.Time,
            SimulatedSeconds = Summary.Known(last["simulated_seconds"]),
            SimulatedTime = Summary.Known(last["simulated_time"]),
            Gradients = last.Count("gradients", "rounds", "round"),
            Communications = last.Count("exchanges", "updates"),
            BytesSent = run.BytesSent ?? last.Count("bytes", "bytes_sent"),
            Error = last["relative_squared_distance"],
            MeanSquaredDistance = last["mean_squared_distance"],
            Suboptimality = last["suboptimality"],
            ConsensusDistance = last["consensus_distance"],
            ProvenRate = null,
            ConvergenceRate = Slope.Of(run.Points),
            EventsPerSecond = run.EventsPerSecond,
            Digest = run.Witness.Digest,
            Events = last.Count("gradients", "rounds", "round") + last.Count("exchanges"),
            Seconds = run.Seconds,
            Threads = run.Cluster?.Processes ?? Threads(experiment.Runtime, setup.Nodes),
            Mu = double.NaN,
            L = double.NaN,
            Chi1 = double.NaN,
            Chi2 = double.NaN,
            TotalRate = double.NaN,
            OptimumResidual = double.NaN,
            Version = typeof(Summary).Assembly.GetName().Version!.ToString(3),
            Folder = folder,
            Plugins = experiment.Source.PluginHashes,
            TestLoss = Summary.Known(last["test_loss"]),
            TestAccuracy = Summary.Known(last["test_accuracy"]),
            Loss = Summary.Known(last["loss"]),
            Accuracy = Summary.Known(last["accuracy"]),
            Regret = Summary.Known(last["regret"]),
            DynamicRegret = Summary.Known(last["dynamic_regret"]),
            Cluster = run.Cluster,
            Interruptions = run.Absences.Count + setup.Moves.Count > 0 ? [.. run.Absences, .. setup.Moves] : null,
            Measures = MeasuresOf(setup, last),
        };
        summary = run.Witness.Add(summary, run, stop) with { RateGain = GainOf(setup.Plans) };
        summary = StaleUpdates.AddTo(summary, experiment, run);
        string? advice = summary.Advice ?? FarFromOptimum.After(setup, run, summary, stop) ?? Worse(setup, run);
        advice = SlowestCoordinate.AddTo(advice, setup, run);
        advice ??= setup.Warnings.FirstOrDefault(Data.Formats.SeenRows.IsWarning);
        return summary with { Outcome = setup.Description.Ending(run, summary), Privacy = privacy, Advice = advice };
    }

    /// <summary>A fit that rounding keeps from a finer tolerance than the usual one has still reached its own goal.</summary>
    private static bool MissesOwnGoal(Setup setup, Outcome run) =>
        run.Reason is StopReason.Time or StopReason.Stalled
        && Support.ExperimentReader.HasOwnGoal(setup.Experiment)
        && setup.Experiment.Source.IsOpen("stop.time")
        && !(run.Last["optimum_distance"] <= setup.UsualTolerance);

    /// <summary>The page of a run.</summary>
    public static RunReport Report(Setup setup, Outcome run, Summary summary) => new()
    {
        Title = summary.Name,
        Subtitle = setup.Description.Subtitle(summary),
        Outcome = summary.Privacy?.Audit?.Verdict() ?? summary.Outcome,
        Reason = summary.StopReason,
        IsWorse = Worse(setup, run) is not null,
        MissesTarget = Endings.MissesTarget(summary, setup.Experiment.Stop),
        Facts =
        [
            .. setup.Description.Facts(run, summary),
            .. (summary.Measures ?? []).Keys.Except([RunFolder.Lacks, RunFolder.Sites]).Select(name => new ReportEntry(Column.Of(name).Title, Display.Number(summary.MeasureOf(name) ?? double.NaN))),
            .. OfCluster(summary.Cluster, setup),
            .. run.Away.Length > 0 ? [new("away", run.Away)] : (ReportEntry[])[],
            .. setup.PoolFacts,
            .. Remarks.Among(Cautions(setup, run, summary)),
            new("seed", $"{summary.Seed}"),
            new("digest", summary.Digest),
        ],
        Figures = Figures(setup, run, summary),
        Confusion = summary.ConfusionMatrix is { } counts ? new(setup.Classes ?? [.. counts.Select((_, c) => $"{c}")], counts, summary.TestLoss is null ? "the nodes' rows" : "the test set") : null,
        Command = setup.Study is not null ? "" : $"gossip {(setup.Experiment.Runtime.Kind == RuntimeSettings.Cluster ? "cluster" : "run")} {RunFolder.Experiment} --out again{(setup.Experiment.Problem.Stream?.Input == StreamSettings.StandardInput ? " < lines.jsonl" : "")}",
        Dispatch = summary.Dispatch,
        Privacy = summary.Privacy,
        Fit = summary.Fit,
        Disclosure = [.. setup.Description.Disclosures(summary) ?? Disclosure.Table(setup.Experiment)],
        Graph = setup.Drawn,
        NodeErrors = RelativeNodeErrors(summary),
        ExperimentYaml = setup.Experiment.ResolvedFor(summary.Folder),
        Warnings = [.. Cautions(setup, run, summary).Where(note => !Remarks.Includes(note))],
    };

    private static RunFigures Figures(Setup setup, Outcome run, Summary summary)
    {
        RunFigures figures = setup.Description.Figures(run, summary).With(setup.Measures);
        figures = figures.Timed(run.SecondsOfRows, summary.Interruptions ?? []);
        if (!Columns.ScoreTrainingRows(run.Last.Columns.Names)) return figures;
        string accuracy = TitleOf(Column.Of("accuracy"), summary).Replace("accuracy", "training accuracy", StringComparison.Ordinal);
        figures = figures.Retitled("accuracy", accuracy).Retitled("r2", "training R²").Retitled("loss", "training loss");
        return figures with { Tiles = [.. figures.Tiles.Select(OfTraining)] };

        static ReportEntry OfTraining(ReportEntry tile) =>
            tile.Label is "accuracy" or "R²" or "loss" or "AUC" ? tile with { Label = $"training {tile.Label}" } : tile;
    }

    /// <summary>The run's advice, and then its other <see cref="Warnings"/>.</summary>
    public static IEnumerable<string> Cautions(Setup setup, Outcome run, Summary summary) =>
        summary.Advice is { } advice ? Warnings(setup, run, summary).Where(warning => warning != advice).Prepend(advice)
        : Warnings(setup, run, summary);

    /// <summary>What the reader should know before trusting the numbers, a sentence each.</summary>
    public static IEnumerable<string> Warnings(Setup setup, Outcome run, Summary summary) =>
    [
        .. Worse(setup, run) is { } worse ? [worse] : (string[])[],
        .. setup.Warnings,
        .. setup.Description.Doubts(run, summary),
        .. run.Warnings,
        .. Overdraft(setup, run) is { } overdraft ? [overdraft] : (string[])[],
        .. summary.SlowdownCauses ?? [],
    ];

    /// <summary>A sentence if some nodes have spent their privacy budget and the run went on; else null.</summary>
    public static string? Overdraft(Setup setup, Outcome run) =>
        setup.Account is { IsOverdrawn: true } && run.Reason != StopReason.Budget ? PrivacyAccount.Overdrawn : null;

    /// <summary>Loss and accuracy, where they were measured.</summary>
    public static IEnumerable<ReportEntry> OfModel(Summary summary, string whose)
    {
        if (summary.TestAccuracy is { } testAccuracy)
            yield return new("test accuracy", Display.Number(testAccuracy), $"{whose}, on rows held out from training");
        if (summary.Accuracy is { } accuracy)
            yield return PooledAccuracy(summary) is { } pooled
                ? new(
                    "accuracy",
                    Display.Number(pooled),
                    "on all nodes' rows together; "
                        + $"averaged over the nodes, with the weights of their objectives, it is {Display.Number(accuracy)}"
                )
                : new("accuracy", Display.Number(accuracy), "on the nodes' own rows, averaged with the weights of the objectives");
        if (summary.R2 is { } r2) yield return new("R²", Display.Number(r2), "on the nodes' own rows: 1 is perfect, 0 equals predicting the mean");
        if (summary.OneProcess is { } alone) yield return new("one process", alone.Beside(summary), "with all rows, in as many gradients");
        if (summary.TestR2 is { } testR2) yield return new("test R²", Display.Number(testR2), "on rows held out from training");
        if (summary.TestLoss is { } testLoss) yield return new("test loss", Display.Number(testLoss), "on rows held out from training");
        if (summary.Loss is { } loss) yield return new("loss", Display.Number(loss), $"F {whose}{(summary.Sparsity is null ? "" : ", with any penalty")}");
    }

    /// <summary>What people know a model by: its accuracy or its R² where it has one, and the same on rows that no node learns from.</summary>
    public static IEnumerable<ReportEntry> Quality(Summary summary) => new[] { ("test accuracy", summary.TestAccuracy), ("accuracy", PooledAccuracy(summary) ?? summary.Accuracy), ("R²", summary.R2), ("test loss", summary.TestLoss) }
        .Where(each => each.Item2 is { } value && double.IsFinite(value)).Select(each => new ReportEntry(each.Item1, Display.Number(each.Item2!.Value)));

    /// <summary>The share of all nodes' rows that are classified rightly, as the confusion matrix has it; null where that is of a test set.</summary>
    public static double? PooledAccuracy(Summary summary) => summary is { Accuracy: not null, TestLoss: null, ConfusionMatrix: { } counts }
        ? (double)counts.Select((row, c) => row[c]).Sum() / counts.Sum(row => row.Sum()) : null;

    /// <summary>
    /// What a report calls a column. There, the accuracy is the <see cref="PooledAccuracy"/>. The column of that name is a mean over the
    /// nodes, and says so where the two differ.
    /// </summary>
    public static string TitleOf(Column column, Summary summary) =>
        column.Name == "accuracy" && PooledAccuracy(summary) - summary.Accuracy is > 1e-9 or < -1e-9
            ? "node-weighted accuracy"
            : column.Title;

    /// <summary>A model's test accuracy, test loss, accuracy and loss, the most telling first; null where one was not measured.</summary>
    public static double?[] Scores(Summary run) => [run.TestAccuracy, run.TestLoss, run.Accuracy, run.Loss];

    /// <summary>Those <see cref="Scores"/> that two models both have, side by side.</summary>
    public static IEnumerable<string> Beside(double?[] one, double?[] other) => ((string[])["test accuracy", "test loss", "accuracy", "loss"]).Zip(one, other)
        .Where(each => each is (_, not null, not null)).Select(each => $"{each.First} {NumberFormat.Number(each.Second!.Value)} instead of {NumberFormat.Number(each.Third!.Value)}");

    /// <summary>How fast it ran, and on what.</summary>
    public static ReportEntry Speed(Summary summary, string events, string further = "")
    {
        (string one, string many) = summary.Cluster is null ? ("thread", "threads") : ("process", "processes");
        return new("speed", $"{Display.Count((long)summary.EventsPerSecond)} {events}/s", $"{summary.Runtime}, {summary.Threads} {(summary.Threads == 1 ? one : many)}{further}");
    }

    /// <summary>What optimal rates gain.</summary>
    public static ReportEntry OfPlan(Plan plan) => new("rates", plan.Termination == Termination.Fastest ? "chosen by their predicted seconds" : $"optimal within {Display.Number(plan.Gap)}",
        $"T = {Display.Number(plan.T)}, uniform {Display.Number(plan.UniformT)}: a factor of {Display.Number(plan.UniformT / plan.T)} in exchanges");

    /// <summary>A sentence for a run that came to its end with twice the error or the loss that it began with; else null.</summary>
    public static string? Worse(Setup setup, Outcome run)
    {
        // DADAO has no step size, and its error may rise before it falls
        string cure = setup.Experiment.Method.Name != "dadao" ? "a smaller step size may help"
            : setup.Experiment.IsAdaptive ? "more time may help" : "more time, or method.falling-mu, may help";
        // Adaptive constants lower the loss, which need not shorten the distance.
        if (setup.Experiment.IsAdaptive && run.Last["suboptimality"] < run.Points[0]["suboptimality"]) return null;
        return run.Reason is not (StopReason.Time or StopReason.Budget or StopReason.Goal) ? null
            : Divergence.GrowthOfError(run.Points[0], run.Last) > 2 ? $"the run ended further from the optimum than it began; {cure}"
            : run.Points[0]["loss"] is > 0 and var first && run.Last["loss"] > 2 * first ? $"the loss rose from {NumberFormat.Number(first)} to {NumberFormat.Number(run.Last["loss"])}; {cure}"
            : null;
    }

    private static double? GainOf(IReadOnlyList<Plan> plans) =>
        plans is [{ Program.Objective: RateObjective.Communications } plan] ? plan.UniformT / plan.T : null;

    /// <summary>The nodes' errors on the scale of the run's error, which is relative to the start.</summary>
    private static IReadOnlyList<double>? RelativeNodeErrors(Summary summary) =>
        summary.Error / summary.MeanSquaredDistance is > 0 and < double.PositiveInfinity and var scale ? summary.NodeErrors?.Select(error => scale * error).ToArray() : summary.NodeErrors;

    private static Dictionary<string, JsonElement>? MeasuresOf(Setup setup, Row last)
    {
        Dictionary<string, JsonElement> measures = Column.Asked.Where(column => setup.Columns.IndexOf(column.Name) >= 0).Concat(setup.Measures.OfType<ProgramMeasure>().Select(Column.Of))
            .ToDictionary(column => column.Name, column => JsonSerializer.SerializeToElement(last[column.Name], Results.SummaryJson.Writing));
        return measures.Count > 0 ? measures : null;
    }

    /// <summary>How many threads compute.</summary>
    private static int Threads(RuntimeSettings runtime, int nodes) => runtime switch
    {
        { Kind: RuntimeSettings.Sequential } => 1,
        { IsVirtualCluster: true } cluster => cluster.ProcessesFor(nodes) * cluster.ThreadsEach(nodes),
        { Threads: var threads } => threads ?? Environment.ProcessorCount,
    };

    /// <summary>Where a cluster stood at the end.</summary>
    private static IEnumerable<ReportEntry> OfCluster(ClusterFacts? cluster, Setup setup)
    {
        if (cluster is null) yield break;
        yield return new("processes at the end", $"{cluster.ProcessesAlive} of {cluster.Processes}", $"{cluster.Deaths} died, {cluster.Left} left, {cluster.Restarts} restarted");
        yield return new($"{setup.Words.Node}s at the end", $"{cluster.NodesAlive}", setup.KnowsOptimum ? $"the error refers to these {setup.Words.Node}s and their optimum; for the optimum of all, it is {Display.Number(cluster.ErrorOfAll)}" : "");
        yield return new("unit of time", $"{Display.Number(cluster.Unit * 1e3)} ms", cluster.Margin == 1 ? "as measured" : $"{Display.Number(cluster.Margin)} times the recommended unit");
        yield return new("resent messages", Display.Count(cluster.Resends));
    }
}
