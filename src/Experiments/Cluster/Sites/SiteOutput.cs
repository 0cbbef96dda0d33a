using System.Formats.Tar;
using System.Text.Json;
using Gossip.Experiments.Exports;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Report;
using Gossip.Experiments.Running;
using Gossip.Experiments.Trust;
using Gossip.Nodes;
using Gossip.Nodes.Sums;
using Gossip.Sdp;

namespace Gossip.Experiments.Studies;

/// <summary>The files that a site has at the end: the model, the summary and the report.</summary>
internal static class SiteOutput
{
    /// <summary>Writes all files, and has them on the disk before it returns.</summary>
    public static Summary Write(RunFolder folder, SiteModel model, SiteResult result, SiteRecord record, IReadOnlyList<string> notes)
    {
        Row last = record.Columns.Row(result.Last.Select(cell => (cell.Key, cell.Value)));
        if (record.Rows is not [.., var known] || known.Time < last.Time)
            record.Add(last);
        if (result.Reason != StopReason.Diverged)
            WriteModel(folder, model, result.Model, last["epsilon"], result.Lacking);
        foreach (Plan plan in model.Plans)
            PlanFile.Write(folder[RunFolder.Plan], plan);
        folder.Write(RunFolder.Experiment, text => text.Write(model.Experiment.ResolvedFor(folder.Path)));
        Summary summary = SummaryOf(model, result, last, folder);
        if (summary.Advice is { } advice)
            notes = [advice, .. notes];
        RunReport report = SiteReport.Of(model, result, summary, [.. record.Rows.Where(row => row.Time < last.Time), last], notes);
        RunOutput.Write(report, summary, folder);
        RunExports.Write(model.Experiment.Record, folder);
        folder.FlushToDisk();
        return summary;
    }

    /// <summary>A visitor's request for the files of a model, with the privacy that the model has cost.</summary>
    public static byte[] Request(double[] x, double? epsilon) => new Tally { Vector = x, Maxima = [epsilon ?? double.NaN] }.ToBytes();

    /// <summary>The files of the requested model as a tar archive.</summary>
    public static byte[] Answer(SiteModel model, byte[] request)
    {
        Tally asked = Tally.Parse(request);
        DirectoryInfo scratch = Directory.CreateTempSubdirectory("gossip-export-");
        try
        {
            WriteModel(new(scratch.FullName), model, asked.Vector[..model.Dimension], asked.Maxima[0], []);
            // The visitor has written the states of all nodes under this name.
            File.Delete(Path.Combine(scratch.FullName, RunFolder.State));
            using MemoryStream archive = new();
            TarFile.CreateFromDirectory(scratch.FullName, archive, includeBaseDirectory: false);
            return archive.ToArray();
        }
        finally
        {
            scratch.Delete(recursive: true);
        }
    }

    private static void WriteModel(RunFolder folder, SiteModel model, double[] x, double epsilon, IReadOnlyList<string> lacking)
    {
        if (model.Experiment.Privacy is not null)
            folder = new ModelStamp(model.Experiment, epsilon).On(folder);
        model.Write(folder.Lacking(lacking), x);
        if (!File.Exists(folder[RunFolder.Model]) && !File.Exists(folder[RunFolder.Parameters]))
            folder.Write(RunFolder.State, text => WriteNumbers(text, x));
    }

    /// <summary>The model of a loss whose numbers have no names.</summary>
    private static void WriteNumbers(TextWriter text, double[] x)
    {
        StateFile.WriteHead(text, x.Length);
        StateFile.WriteRow(text, "all", 0, "x", x);
    }

    private static Summary SummaryOf(SiteModel model, SiteResult result, Row last, RunFolder folder)
    {
        using StateDigest digest = new();
        digest.Add(result.Model);
        long events = last.Count("gradients") + last.Count("exchanges", "updates");
        string[] ownKeys = ["time", "gradients", "exchanges", "rounds", "updates", "bytes", "consensus_distance", "loss", "accuracy", "r2"];
        Dictionary<string, JsonElement> further = result
            .Last.Where(cell => !ownKeys.Contains(cell.Key) && cell.Key is not ("test_loss" or "test_accuracy"))
            .ToDictionary(cell => cell.Key, cell => Json(cell.Value));
        (further["sites"], further[RunFolder.Lacks], further["measuring_bytes"]) = (
            Json(result.Sites),
            Json(result.Lacking),
            Json(result.MeasuringBytes)
        );
        return new()
        {
            Name = model.Experiment.Name,
            Method = model.Experiment.Method.Name,
            Runtime = Settings.RuntimeSettings.Cluster,
            Nodes = model.Nodes,
            Edges = model.Schedule?.Union.Edges.Length ?? model.Nodes,
            Dimension = model.Dimension,
            Seed = model.Experiment.Seed,
            StopReason = result.Reason,
            Outcome = SiteEnding.Words(model.Experiment, result, last),
            Advice = SiteEnding.Advice(model.Experiment, result, last),
            Time = last.Time,
            Gradients = last.Count("gradients"),
            Communications = last.Count("exchanges", "updates"),
            BytesSent = last.Count("bytes"),
            Error = double.NaN,
            MeanSquaredDistance = double.NaN,
            Suboptimality = double.NaN,
            ConsensusDistance = last["consensus_distance"],
            ProvenRate = null,
            ConvergenceRate = null,
            EventsPerSecond = events / result.Seconds,
            Digest = digest.ToString(),
            Events = events,
            Seconds = result.Seconds,
            Threads = result.Sites.Count,
            Mu = model.Problem?.Mu ?? double.NaN,
            L = model.Problem?.L ?? double.NaN,
            Chi1 = model.Schedule?.Chi1 ?? double.NaN,
            Chi2 = model.Schedule?.Chi2 ?? double.NaN,
            TotalRate = model.Schedule?.Graphs[0].TotalRate ?? double.NaN,
            OptimumResidual = double.NaN,
            Version = typeof(Summary).Assembly.GetName().Version!.ToString(3),
            Folder = folder.Path,
            Plugins = model.Experiment.Source.PluginHashes,
            Rounds = (long?)Summary.Known(last["rounds"]),
            Updates = (long?)Summary.Known(last["updates"]),
            Loss = Summary.Known(last["loss"]),
            Accuracy = Summary.Known(last["accuracy"]),
            R2 = Summary.Known(last["r2"]),
            TestLoss = Summary.Known(last["test_loss"]),
            TestAccuracy = Summary.Known(last["test_accuracy"]),
            ConfusionMatrix = result.Confusion,
            Measures = further,
        };
    }

    private static JsonElement Json<T>(T value) => JsonSerializer.SerializeToElement(value, Summary.Options);
}
