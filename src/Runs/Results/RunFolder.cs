using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Models;

namespace Gossip.Runs.Results;

/// <summary>
/// The folder of a run and the names of its files. A new run in the folder of an earlier one moves or replaces
/// that run's files, and touches no others.
/// </summary>
/// <param name="path">The folder.</param>
/// <param name="stop">Ends the writing of files with an <see cref="OperationCanceledException"/>; they are not there then.</param>
internal sealed partial class RunFolder(string path, CancellationToken stop = default)
{
    /// <summary>The resolved experiment.</summary>
    public const string Experiment = "experiment.yaml";

    /// <summary>The resolved sweep, in the folder of one.</summary>
    public const string Sweep = "sweep.yaml";

    /// <summary>How it ended, in numbers.</summary>
    public const string Summary = "summary.json";

    /// <summary>What was measured, one row a time.</summary>
    public const string Metrics = "metrics.csv";

    /// <summary>Where a cluster in real time stood, one row a time.</summary>
    public const string Cluster = "cluster.csv";

    /// <summary>The folder of the nodes' checkpoints, while a cluster runs.</summary>
    public const string Checkpoints = "checkpoints";

    /// <summary>All events.</summary>
    public const string Events = "events.csv";

    /// <summary>The folder of what each process has recorded, while a cluster runs.</summary>
    public const string Recordings = "recordings";

    /// <summary>All rows of all nodes at the end.</summary>
    public const string State = "state.csv";

    /// <summary>The links of a running cluster as it has measured them, in an export.</summary>
    public const string Links = "measured-links.csv";

    /// <summary>The model of rows at the end: the server's, or the mean of the nodes'.</summary>
    public const string Model = "model.json";

    /// <summary>The parameters and buffers of a network.</summary>
    public const string Parameters = "model.safetensors";

    /// <summary>The state of a module of <c>from_torch</c>, as PyTorch saves it.</summary>
    internal const string TorchState = "model.pt";

    /// <summary>The word of the job that has written or confirmed the result; empty while another job has begun.</summary>
    internal const string Job = ".gossip-job";

    /// <summary>Stands beside a result that lacks the rows of a node, and holds the run's last line.</summary>
    internal const string Partial = ".gossip-partial";

    /// <summary>That line; null for a whole result.</summary>
    internal string? Lack => File.Exists(this[Partial]) ? DiskFile.ReadText(this[Partial]) : null;

    /// <summary>The price and the output of each node.</summary>
    public const string Dispatch = "dispatch.csv";

    /// <summary>The solution of a problem with a regulariser or a domain, by the names of its coefficients.</summary>
    public const string Coefficients = "coefficients.csv";

    /// <summary>The first table of a fit: counts, means and deviations by outcome.</summary>
    public const string Descriptives = "descriptives.csv";

    /// <summary>The covariance of the coefficients of a fit.</summary>
    public const string Covariance = "covariance.csv";

    /// <summary>What an online learner said of each round.</summary>
    public const string Predictions = "predictions.csv";

    /// <summary>What several learners came to on one stream, the best first.</summary>
    public const string Learners = "learners.csv";

    /// <summary>The picture.</summary>
    public const string Plot = "convergence.svg";

    /// <summary>The metrics as Parquet.</summary>
    public const string ParquetMetrics = "metrics.parquet";

    /// <summary>The metrics for TensorBoard, which wants this ending or one like it.</summary>
    public const string TensorBoard = "metrics.tfevents";

    /// <summary>The picture in dots.</summary>
    public const string PngPlot = "convergence.png";

    /// <summary>The page.</summary>
    public const string Report = "report.html";

    /// <summary>The plan behind optimal rates.</summary>
    public const string Plan = "plan.json";

    /// <summary>The newest checkpoint of an unfinished run.</summary>
    public const string Checkpoint = "checkpoint.bin";

    /// <summary>The checkpoint before that.</summary>
    public const string PreviousCheckpoint = "checkpoint.previous.bin";

    /// <summary>The page of <c>gossip worth</c>, the same as JSON, and the folder with the files for each node.</summary>
    internal const string WorthPage = "worth.html", WorthJson = "worth.json", WorthOfNodes = "worth";

    /// <summary>The key of model.json and summary.json that names the sites whose data the model lacks.</summary>
    internal const string Lacks = "lacks_data_of";

    /// <summary>The key of a site's summary.json that names the sites which were present at the end.</summary>
    internal const string Sites = "sites";

    private static readonly string[] s_files = [Experiment, Summary, Metrics, Cluster, Events, State, Model, TorchState, Parameters, Dispatch, Coefficients, Covariance, Descriptives, Predictions, Learners, ParquetMetrics, TensorBoard, Plot, PngPlot, Report, Checkpoint, PreviousCheckpoint];

    /// <summary>The files that grow in place while a run goes on.</summary>
    internal static string[] Growing { get; } = [Metrics, Cluster, Predictions];

    /// <summary>The folder.</summary>
    public string Path { get; } = System.IO.Path.GetFullPath(path);

    /// <summary>Where its files will be read, and what their paths refer to. A pool writes them elsewhere first.</summary>
    internal string Home { get => field ?? Path; init; }

    /// <summary>The files that the run has written here.</summary>
    internal WrittenFiles Written => field ??= new(Path);

    /// <summary>Whether a run has come as far as a result here.</summary>
    internal bool HasResult => Files().Intersect([Summary, Model, Parameters, Learners]).Any();

    /// <summary>The path of one of its files.</summary>
    public string this[string file] => System.IO.Path.Combine(Path, file);

    /// <summary>The name of one of several plans, where graphs take turns.</summary>
    public static string PlanOf(int k, int plans) => plans == 1 ? Plan : $"plan-{k + 1}.json";

    /// <summary>Throws where a folder has the files of something else, which would stay beside those of its new owner.</summary>
    internal static void KeepApart(string folder, string file, string what)
    {
        if (File.Exists(System.IO.Path.Combine(folder, file))) throw InputException.At(folder, $"the files of {what}", "another folder");
    }

    /// <summary>Whether a run would replace the file of a full path.</summary>
    internal bool Replaces(string file) => s_files.Any(name => this[name] == file);

    /// <summary>Removes what an earlier run left.</summary>
    public void Clear()
    {
        // what a user's program has saved under names of its own is the user's to delete
        DiskFile.DeleteAll([.. Files().Intersect(Named()).Select(file => this[file]), .. WorthPaths()]);
        DiskFile.Delete(this[Job]);
        Written.KeepOnly([.. Files()]);
    }

    /// <summary>Removes the files of <c>gossip worth</c>, since they would describe another model.</summary>
    internal void ClearWorth() => DiskFile.DeleteAll(WorthPaths());

    /// <summary>Refuses a folder in which another program holds one of the run's files open.</summary>
    internal void RequireClosed() => DiskFile.RequireClosed(Files().Select(file => this[file]).Concat(WorthPaths()));

    /// <summary>The paths of the files of <c>gossip worth</c>.</summary>
    internal string[] WorthPaths()
    {
        if (!File.Exists(this[WorthJson])) return [];
        string[] ofNodes = Directory.Exists(this[WorthOfNodes]) ? Directory.GetFiles(this[WorthOfNodes], "rows-of-*") : [];
        return [.. ofNodes, this[WorthPage], this[WorthJson]];
    }

    /// <summary>The names of the files that a run has left here.</summary>
    internal IEnumerable<string> Files() => Named().Union(Written.Names.Where(file => File.Exists(this[file]))).Where(file => RunFiles.IsOwn(this, file));

    /// <summary>The files here that have the name of a run's file, whoever wrote them.</summary>
    internal IEnumerable<string> Named() => s_files.Where(file => File.Exists(this[file]))
        .Concat(Directory.EnumerateFiles(Path, "plan*.json").Select(plan => System.IO.Path.GetFileName(plan)).Where(plan => PlanName().IsMatch(plan)));

    /// <summary>Has the system write the growing files to the disk, as all others are. Their writers may keep them open.</summary>
    internal void FlushToDisk()
    {
        foreach (string name in Growing.Where(name => File.Exists(this[name]))) DiskWrite.Finish(this[name]);
    }

    /// <summary>A run that has ended needs none, once its results are on the disk.</summary>
    public void ForgetCheckpoints()
    {
        FlushToDisk();
        DiskFile.Delete(this[Checkpoint]);
        DiskFile.Delete(this[PreviousCheckpoint]);
    }

    /// <summary>Writes the model x: coefficients by the names of features, or the parameters of a network by theirs; nothing for other objectives.</summary>
    public void WriteModel(Problem problem, ReadOnlySpan<double> x)
    {
        if (problem is { OfRows: { } loss, Features: { } known }) WriteModel(loss, known, x[..problem.Dimension]);
        if (Minibatch.WholeOf(problem.Objectives[0]) is not INamedParameters network) return;
        WriteNetwork(network, network.ConstantsAt(x), x, problem.Features);
        if (network is ISaver program) LetSave(program, x[..network.Dimension]);
    }

    /// <summary>Lets a user's program save its model, and lists the files that it has written.</summary>
    private void LetSave(ISaver program, ReadOnlySpan<double> x)
    {
        if (program is Objectives.Programs.ProgramObjective { IsOfTorch: true }) Claim(TorchState);
        Claim(Parameters);
        string[] before = [.. Visible().Except([TorchState, Parameters, .. Written.Names.Except(Named())]), .. RunFiles.IsOwn(this, TorchState) ? [] : Visible().Intersect([TorchState])];
        program.Save(x, Path);
        string[] saved = [.. Visible().Except(before)];
        foreach (string file in saved) DiskWrite.Finish(this[file]);
        if (Written.Exists) Written.Seal(saved);

        IEnumerable<string> Visible() => Directory.EnumerateFiles(Path, "*", new EnumerationOptions()).Select(file => System.IO.Path.GetFileName(file));
    }

    /// <summary>Writes the parameters x of a network, with its frozen parameters and buffers.</summary>
    internal void WriteNetwork(INamedParameters network, IReadOnlyList<NamedValues> buffers, ReadOnlySpan<double> x, FeatureMap? features)
    {
        double[] constants = [.. buffers.SelectMany(constant => constant.Values)];
        double[] vector = LongVectors.New(network.Dimension + constants.Length);
        x[..network.Dimension].CopyTo(vector);
        constants.CopyTo(vector, network.Dimension);
        Put(Parameters, file => AtomicFile.WriteBytes(file, to => Safetensors.Write(to, [.. network.Parameters, .. buffers.Select(constant => constant.Array)], vector, network.IsSingle), stop));
        if (features is not null) WriteModelFile(ModelFile.TreeOf(features, Parameters));
    }

    /// <summary>Writes a linear model of rows; nothing if it has diverged.</summary>
    public void WriteModel(RowsLoss loss, FeatureMap features, ReadOnlySpan<double> x)
    {
        foreach (double parameter in x)
            if (!double.IsFinite(parameter)) return;
        WriteModel(TrainedModel.Of(loss, features, x));
    }

    /// <summary>Writes a linear model.</summary>
    internal void WriteModel(TrainedModel model) => WriteModelFile(ModelFile.TreeOf(model));

    /// <summary>The same folder, whose model.json passes through <paramref name="complete"/> before it is written. Null from there withholds the file.</summary>
    internal RunFolder Completing(Func<JsonNode, JsonNode?> complete) =>
        new(Path, stop) { Home = Home, Completions = [.. Completions, complete] };

    /// <summary>The same folder, whose model.json says whose data the model lacks: a model is shared without its folder.</summary>
    internal RunFolder Lacking(IReadOnlyList<string> sites) => sites.Count == 0 ? this : Completing(model =>
    {
        model[Lacks] = System.Text.Json.JsonSerializer.SerializeToNode(sites);
        return model;
    });

    private IReadOnlyList<Func<JsonNode, JsonNode?>> Completions { get; init; } = [];

    private void WriteModelFile(JsonNode? tree)
    {
        if (Completions.Aggregate(tree, (model, complete) => model is null ? null : complete(model)) is { } whole)
            Put(Model, file => AtomicFile.WriteBytes(file, to => ModelFile.Write(to, whole), stop));
    }

    /// <summary>Writes one of its files as a whole: nobody ever sees half of it.</summary>
    public void Write(string file, Action<TextWriter> write) => Put(file, at => AtomicFile.Write(at, write, stop));

    /// <summary>Has a file written at its path, and lists it as the run's.</summary>
    internal void Put(string file, Action<string> write)
    {
        bool isListed = Claim(file);
        write(this[file]);
        // people edit the experiment to run it again, and measurements are added in place
        if (isListed && file is not (Experiment or Metrics)) Written.Seal(file);
    }

    /// <summary>Lists a file before it is written; false where the folder has no list. A user's file that has come since the start is moved aside.</summary>
    private bool Claim(string file)
    {
        if (!Written.Exists || !(s_files.Contains(file) || PlanName().IsMatch(file))) return false;
        if (new FileInfo(this[file]) is { Exists: true, Length: > 0 } && !RunFiles.IsOwn(this, file))
            UnfinishedRun.SetFilesAside(this, [file]);
        Written.Add(file);
        return true;
    }

    [GeneratedRegex(@"^plan(-\d+)?\.json$")]
    private static partial Regex PlanName();
}
