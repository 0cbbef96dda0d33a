using System.CommandLine;
using Gossip.Core;
using Gossip.Dashboard.Views;
using Gossip.Experiments;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Running;
using Gossip.Objectives.Measures;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;
using Gossip.Runs.Families.Fits;
using Gossip.Runs.Reports;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Runs.Support;
using Gossip.Serving;

namespace Gossip.Cli.Commands;

/// <summary>Runs an experiment, shows how it goes, and says how it ended: what <c>gossip run</c> and <c>gossip cluster</c> share.</summary>
internal static class Execution
{
    public static readonly Option<string[]> Set = new("--set")
    {
        Description = "Override a key of the file, such as --set problem.l2=0.1. May be repeated.",
        HelpName = "key.path=value",
    };

    public static readonly Option<string?> Out = new("--out")
    {
        Description = "The output folder. Default: runs/<name>.",
        HelpName = "DIR",
        Validators =
        {
            option =>
            {
                if (option.Tokens is [{ Value: "" }]) option.AddError("--out: found nothing, expected a folder");
            },
        },
    };

    public static readonly Option<bool> Replace = new("--replace")
    {
        Description = "Delete the folder's earlier result once the new one is there. Default: keep it in the subfolder earlier.",
    };

    public static readonly Option<bool> Json = new("--json") { Description = "Print the summary as one JSON object on standard output, everything else on standard error." };

    /// <summary>What a rate of convergence measures.</summary>
    public const string RateUnit = "(fall of ln error per unit of time)";

    public static int Run(
        Experiment experiment,
        string folder,
        bool resume,
        bool json,
        bool verbose,
        ClusterLaunch? cluster = null,
        ServedNodes? services = null,
        DashboardState? board = null,
        bool replace = false)
    {
        using Signals signals = new();
        using ProgressView view = new();
        RunResult result;
        try
        {
            result = Follow(board, experiment, () => view.Show(experiment.Name, "reading", told => Runner.Run(experiment, new()
            {
                Folder = folder,
                Resume = resume,
                Replace = replace,
                Compares = true,
                Progress = progress => told(ProgressView.Words(progress)),
                Planning = told,
                Notice = view.Note,
                Cluster = (cluster ?? new() { Command = OwnCommand() }) with
                {
                    IsVerbose = verbose,
                    Told = line =>
                    {
                        view.Line(line);
                        cluster?.Told(line);
                    },
                },
                Stop = signals.Token,
                Late = signals.Late,
            }, services)));
        }
        catch (OperationCanceledException) when (File.Exists(new RunFolder(folder)[RunFolder.Checkpoint]))
        {
            Console.Error.WriteLine($"{experiment.Name} interrupted; resume with: gossip run --resume {Shown(folder)}");
            return ExitCode.Interrupted;
        }
        catch (RunFailedException failure) when (File.Exists(new RunFolder(folder)[RunFolder.Checkpoint]))
        {
            throw new RunFailedException($"{failure.Message}; resume with: gossip run --resume {Shown(folder)}");
        }
        ResultFiles.NoteLack(folder, result.Lack);
        Print(experiment, result.Summary, json, verbose);
        int code = ExitCode.Of(result.Summary);
        if (code != ExitCode.Done || result.Lack is null) return code;
        Console.Error.WriteLine($"error: {result.Lack}");
        return ExitCode.Failed;
    }

    /// <summary>What starts this program again: itself, or the runtime with its library.</summary>
    public static IReadOnlyList<string> OwnCommand()
    {
        string library = typeof(Execution).Assembly.Location;
        bool isSelf = Path.GetFileNameWithoutExtension(Environment.ProcessPath) == "gossip" || library.Length == 0;
        if (isSelf) return [Environment.ProcessPath!];
        bool isRuntime = Path.GetFileNameWithoutExtension(Environment.ProcessPath) == "dotnet";
        return [isRuntime ? Environment.ProcessPath! : "dotnet", library];
    }

    /// <summary>Runs, and says on the page how that has ended.</summary>
    private static RunResult Follow(DashboardState? board, Experiment experiment, Func<RunResult> run)
    {
        try
        {
            RunResult result = run();
            board?.End(Endings.ForPages(result.Summary, experiment.Stop, result.Lack));
            return result;
        }
        catch (OperationCanceledException)
        {
            board?.End("stopped", "interrupted");
            throw;
        }
        catch (Exception error)
        {
            board?.End("failed", error.Message);
            throw;
        }
    }

    private static void Print(Experiment experiment, Summary summary, bool json, bool verbose)
    {
        string folder = Shown(summary.Folder);
        if (summary.StopReason is StopReason.Diverged or StopReason.LostQuorum) Console.Error.WriteLine($"error: {summary.Name} {summary.Outcome}; its results are in {folder}");
        if (summary.MissedGoal)
            Console.Error.WriteLine($"error: {summary.Name} has not reached its goal, and {summary.Outcome}; its results are in {folder}");
        if (summary.StopReason == StopReason.Interrupted)
            Console.Error.WriteLine($"{summary.Name} {summary.Outcome}; {(summary.Cluster is null ? $"resume with: gossip run --resume {folder}" : $"its results are in {folder}")}");
        if (json)
        {
            Console.Out.WriteLine(summary.ToJson());
            return;
        }
        if (summary.StopReason is StopReason.Diverged or StopReason.LostQuorum or StopReason.Interrupted) return;
        Console.Out.WriteLine($"{summary.Name}: {summary.Outcome}");
        if (summary.Models is { } models)
        {
            foreach (string line in ModelsPage.Lines(models)) Console.Out.WriteLine(line);
            Console.Out.WriteLine($"report: {Shown(Path.Combine(summary.Folder, RunFolder.Report))}");
            return;
        }
        if (TargetColumns.Of(experiment, summary.Folder) is { } targets) Console.Out.WriteLine($"  target column   {targets}");
        foreach (string line in ChoiceText.Lines(experiment)) Console.Out.WriteLine(line);
        if (summary.Fit is not null) PrintFit(summary);
        else if (summary.RoundsPerSecond is not null) PrintOnline(summary);
        else if (summary.Rounds is { } rounds) PrintFederated(summary, rounds);
        else PrintGossip(summary, experiment.Problem.Regulariser is null ? "" : " with the penalty");
        if (summary.RateGain is { } gain) Console.Out.WriteLine($"  optimal rates   equal rates would need {Display.Number(gain)} times as many exchanges, by the SDP's estimate");
        foreach (string name in (summary.Measures ?? []).Keys.Except(["epsilon", RunFolder.Lacks]).Except(NodeScoreColumns))
            Console.Out.WriteLine($"  {Column.Of(name).Title, -15} {NumberFormat.Number(summary.MeasureOf(name) ?? double.NaN)}");
        PrintNodeScores(experiment, summary);
        Print(summary.Privacy?.Entries());
        PrintCosts(experiment, summary);
        if (AutoConstants.AreAsked(experiment))
            Console.Out.WriteLine($"  constants       {summary.Constants}");
        if (verbose) Console.Out.WriteLine($"  digest          {summary.Digest[..Math.Min(16, summary.Digest.Length)]}");
        foreach (string line in summary.Fit is { } fit ? CoefficientText.Lines(fit) : []) Console.Out.WriteLine(line);
        if (summary.Advice is { } advice) Console.Out.WriteLine($"warning: {advice}");
        Console.Out.WriteLine($"report: {Shown(Path.Combine(summary.Folder, RunFolder.Report))}");
    }

    /// <summary>What the run has taken of bytes, time and processes.</summary>
    private static void PrintCosts(Experiment experiment, Summary summary)
    {
        if (summary.Fit is not null || experiment.Problem.Network is not null || experiment.Exchange.Secure == true || experiment.Exchange.Bits is not null) Console.Out.WriteLine($"  bytes           {Display.Count(summary.BytesSent)} sent in all");
        if (summary.SimulatedSeconds is { } predicted) Console.Out.WriteLine($"  simulated time  {NumberFormat.Number(predicted)} s on a cluster with these gradients and links");
        else if (summary.SimulatedTime is { } simulated && (experiment.Links != new Experiments.Settings.LinkSettings() || !experiment.Overlaps)) Console.Out.WriteLine($"  simulated time  as long as {NumberFormat.Number(simulated)} gradients");
        if (summary is { BusiestNode: { } load, BusiestNodeId: { } node } && (summary.Cluster is not null || !experiment.Overlaps)) Console.Out.WriteLine($"  busiest node    {new BusiestNode(node, load)}");
        if (summary.OneProcess is { } alone) Console.Out.WriteLine($"  one process     {alone.Beside(summary)}, with all rows and as many gradients");
        if (summary.Cluster is { } c)
            Console.Out.WriteLine($"  processes       {c.ProcessesAlive} of {c.Processes} at the end, {c.Deaths} died, {c.Left} left, {c.Restarts} restarted");
        if (summary.Cluster is { } pace && !experiment.Profile.EndsByItself) Console.Out.WriteLine($"  unit of time    {ProgressView.Unit(pace.Unit, pace.Margin)}");
    }

    private static void Print(IEnumerable<ReportEntry>? facts)
    {
        foreach (ReportEntry fact in facts ?? []) Console.Out.WriteLine($"  {fact.Label,-15} {fact.Value}; {fact.Note}");
    }

    private static void PrintGossip(Summary summary, string ofLoss)
    {
        Console.Out.WriteLine($"  gradients       {Display.Count(summary.Gradients)}");
        Console.Out.WriteLine($"  exchanges       {Display.Count(summary.Communications)}");
        if (summary.Loss is { } loss) Console.Out.WriteLine($"  loss            {NumberFormat.Number(loss)}{ofLoss}{(summary.TestLoss is { } test ? $", {NumberFormat.Number(test)} on the test set" : "")}{(double.IsNaN(summary.ConsensusDistance) && double.IsFinite(loss) ? "" : $", consensus distance {NumberFormat.Number(summary.ConsensusDistance)}")}");
        PrintModel(summary);
        Print(summary.Dispatch?.Facts());
        if (double.IsFinite(summary.Error))
        {
            string expected = summary.ForecastRate is { } rate ? $", {NumberFormat.Number(rate)} predicted" : "";
            Console.Out.WriteLine($"  rate            {(summary.ConvergenceRate is { } measured ? NumberFormat.Number(measured) : "none")} measured{expected}, {(summary.ProvenRate is { } proven ? NumberFormat.Number(proven) : "none")} proven {RateUnit}");
        }
        PrintSpeed(summary, "events");
    }

    private static void PrintFit(Summary summary)
    {
        Console.Out.WriteLine($"  loss            {NumberFormat.Number(summary.Loss ?? double.NaN)}{(summary.TestLoss is { } test ? $", {NumberFormat.Number(test)} on the test set" : "")}");
        PrintModel(summary);
        Console.Out.WriteLine($"  seconds         {NumberFormat.Number(summary.Seconds)} ({summary.Runtime})");
    }

    private static void PrintSpeed(Summary summary, string events)
    {
        foreach (string why in summary.SlowdownCauses ?? []) Console.Out.WriteLine($"  slow            {why}");
        Console.Out.WriteLine($"  speed           {Display.Count((long)summary.EventsPerSecond)} {events}/s ({summary.Runtime})");
    }

    private static void PrintFederated(Summary summary, long rounds)
    {
        Console.Out.WriteLine($"  rounds          {Display.Count(rounds)}, of {Display.Count(summary.Updates!.Value)} updates");
        if (summary.Staleness is { } staleness) Console.Out.WriteLine($"  staleness       {staleness.Words(value => NumberFormat.Number(value))}");
        Console.Out.WriteLine($"  loss            {NumberFormat.Number(summary.Loss ?? double.NaN)}{(summary.TestLoss is { } test ? $", {NumberFormat.Number(test)} on the test set" : "")}");
        PrintModel(summary);
        if (summary.SurrogateOptimumDistance is { } distance) Console.Out.WriteLine($"  client weights  {(distance == 0 ? "add no bias" : $"move the optimum by a distance of {NumberFormat.Number(distance)}")}");
        PrintSpeed(summary, "updates");
    }

    /// <summary>The R² of a regression in words, with that of its held-out rows; null for other runs.</summary>
    public static string? R2Of(Summary summary)
    {
        string test = summary.TestR2 is { } testR2 ? $", {NumberFormat.Number(testR2)} on the test set" : "";
        return summary.R2 is { } r2 ? $"{NumberFormat.Number(r2)} on the nodes' rows{test}" : null;
    }

    /// <summary>The columns that <see cref="PrintNodeScores"/> prints in one line.</summary>
    private static IEnumerable<string> NodeScoreColumns => Measure.All.OfType<NodeScore>().Select(score => Column.Of(score).Name);

    /// <summary>Unless somebody has asked for them, they are printed only where the nodes' models differ.</summary>
    private static void PrintNodeScores(Experiment experiment, Summary summary)
    {
        string rows = summary.TestLoss is null ? "all rows" : "the test set";
        foreach (string score in NodeScore.Scores.Where(score => summary.MeasureOf($"node_{score}_mean") is not null))
        {
            string Of(string statistic) => NumberFormat.Number(summary.MeasureOf($"node_{score}_{statistic}") ?? double.NaN);
            if (Of("mean") == Of("worst") && !experiment.Records($"node-{score}-mean")) continue;
            Console.Out.WriteLine($"  nodes' models   {score} on {rows}: mean {Of("mean")}, median {Of("median")}, worst {Of("worst")}");
        }
    }

    private static void PrintModel(Summary summary)
    {
        if (R2Of(summary) is { } r2) Console.Out.WriteLine($"  R²              {r2}");
        string own = summary.Accuracy is { } accuracy ? $"{NumberFormat.Number(accuracy)} on the nodes' rows, on average" : "";
        if (Summaries.PooledAccuracy(summary) is { } pooled && NumberFormat.Number(pooled) != NumberFormat.Number(summary.Accuracy!.Value)) own += $"; {NumberFormat.Number(pooled)} pooled";
        string test = summary.TestAccuracy is { } held ? $"{NumberFormat.Number(held)} on the test set" : "";
        if (own.Length + test.Length > 0) Console.Out.WriteLine($"  accuracy        {own}{(own.Length > 0 && test.Length > 0 ? ", " : "")}{test}");
        if (summary.Sparsity is { } kept) Console.Out.WriteLine($"  coefficients    {kept}");
    }

    private static void PrintOnline(Summary summary)
    {
        static string Number(double? value) => value is { } known ? NumberFormat.Number(known) : "-";
        // of a live stream, only the first is known
        if (summary.Regret is { } regret)
            Console.Out.WriteLine($"  regret          {NumberFormat.Number(regret, summary.RegretStandardError)}{(summary.DynamicRegret is null ? "" : $", in hindsight {Number(summary.RegretHindsight)}, dynamic {Number(summary.DynamicRegret)}")}");
        if (summary.RegretWithoutGossip is { } alone)
        {
            Console.Out.WriteLine($"  per node        {Number(summary.RegretMin)} to {Number(summary.RegretMax)}; without gossip {Number(alone)}, dynamic {Number(summary.DynamicRegretWithoutGossip)}");
            Console.Out.WriteLine($"  exchanges       {Display.Count(summary.Communications)}, {Display.Count(summary.BytesSent)} bytes; consensus distance {NumberFormat.Number(summary.ConsensusDistance)}");
            PrintSpeed(summary, "rounds");
            return;
        }
        if (summary.Bound is not null || summary.PathInequality is not null) Console.Out.WriteLine($"  proven          {Number(summary.Bound)} on average{(summary.PathInequality is { } holds ? $"; path-wise inequality {(holds ? "holds" : "VIOLATED")}" : "")}");
        if (summary.Variance is not null) Console.Out.WriteLine($"  environment     gradient variance {Number(summary.Variance)}, gradient variation {Number(summary.Variation)}");
        if (summary.SkippedLines > 0) Console.Out.WriteLine($"  skipped         {Display.Count(summary.SkippedLines.Value)} {(summary.SkippedLines == 1 ? "line" : "lines")}");
        Console.Out.WriteLine($"  speed           {Display.Count((long)summary.EventsPerSecond)} rounds/s");
    }

    /// <summary>A path as it is shorter.</summary>
    public static string Shown(string path)
    {
        string relative = Path.GetRelativePath(Environment.CurrentDirectory, path);
        return relative.StartsWith("..", StringComparison.Ordinal) ? path : relative;
    }
}
