using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Preparation;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Objectives;
using Gossip.Objectives.Models;
using Gossip.Objectives.Problems;
using Gossip.Objectives.Worth;
using Gossip.Runs.Building;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Runs.Support;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Experiments.Worth;

/// <summary>Finds what the nodes and rows of a finished run are worth, by one further run of its method over its edges; see <see cref="Influence"/>.</summary>
internal static partial class Valuation
{
    /// <summary>The largest error of a run that still gives three digits, and the share of rows that is held out where a run has none.</summary>
    private const double Near = 1e-6, HeldOut = 0.3;

    private const string SharedMistakes = "the validation rows come from the nodes and share their mistakes; to find wrong labels, give checked rows with --validation";

    /// <summary>Writes worth.html and worth.json into the folder of a run, and what is for each node alone into its folder worth. All runs in this process.</summary>
    /// <exception cref="InputException">The run is neither one of a linear model on a graph that has reached its optimum, nor of a network that an <see cref="InverseCurvature"/> covers.</exception>
    public static WorthReport Of(string path, WorthOptions options)
    {
        RunFolder folder = new(path, options.Stop);
        if (!File.Exists(folder[RunFolder.Experiment]) || !File.Exists(folder[RunFolder.Summary])) throw InputException.At(path, "no finished run", "the folder of one, such as runs/hospitals");
        using FolderLock held = FolderLock.Take(path);
        Experiment experiment = Experiment.Read(folder[RunFolder.Experiment], options.Curvature is { } given ? [new("record.curvature", given, "--curvature")] : (Change[])[]);
        if (experiment.Problem.Network is null) Require(experiment, path);
        if (experiment.Profile.IsOfPeers) throw InputException.At(path, "a run of peers", "one of another method: worth takes its gradients in evaluation mode");
        if (experiment.Privacy is not null || experiment.Distrust is not null) throw InputException.At(path, "a run with privacy, an attack or a clip", "one without: worth needs the exact optimum, and tells about single rows");
        WorthReport report = experiment.Problem.Network is null ? OfLinear(experiment, folder, path, options) : OfNetwork(experiment, folder, path, options);
        WorthFiles.Write(folder, report);
        return report;
    }

    private static WorthReport OfLinear(Experiment experiment, RunFolder folder, string path, WorthOptions options)
    {
        bool trainsAgain = experiment.Problem.HeldOut is null && options.Validation is null;
        experiment = Here(trainsAgain ? experiment.With("problem.test", HeldOut) : experiment);
        SupportTable.Require(experiment, RunsOn.OneProcess);
        SetupOptions how = new() { Folder = folder, Parsed = new(), Predicts = false, Told = options.Told, Stop = options.Stop };
        using GossipSetup setup = GossipSetup.Of(experiment, how);
        if (!Influence.Accepts(setup.Problem) || !(setup.Problem.Mu > 0) || setup.Nodes < 2) throw InputException.At(path, $"{setup.Nodes} nodes with mu = {NumberFormat.Number(setup.Problem.Mu)}", "several nodes, and a loss with known Hessians and problem.l2 above zero");
        double[] w = trainsAgain ? Solve(setup, "training without the validation rows", how).Point : ModelOf(setup, path);

        PreparedTables tables = Problems.Options(experiment, setup.Nodes).ReadTables(how.Reading);
        List<string> notes = trainsAgain ? [$"the run held out no rows, so it was repeated with problem.test: {Key.Text(HeldOut)}; all numbers refer to that model"] : [], ofRows = [];
        TrainedModel model = TrainedModel.Of(setup.Problem.OfRows!, setup.Problem.Features!, w.AsSpan(0, setup.Dimension));
        IFiniteSum validation = options.Validation is not { } file ? (IFiniteSum)setup.Problem.Test!
            : setup.Problem.OfRows!.Of(RowsOf(file, experiment.Problem.Table, model, tables, ofRows), 0, tables.Classes);
        if (options.Validation is null && experiment.Problem.TestShare is not null) notes.Add(SharedMistakes);

        Influence influence = new(setup.Problem, validation, w);
        if (Math.Abs(influence.Loss / influence.LossAtOptimum - 1) > Math.Sqrt(Near))
            throw InputException.At(path, $"a validation loss of {influence.Loss:G5}", $"{influence.LossAtOptimum:G5} as at the optimum: run again with a smaller stop.error, such as 1e-20");
        using GossipSetup further = GossipSetup.Of(experiment with { Start = new() }, how with { Problem = influence.Adjoint() });
        (double[] p, long exchanges) = Solve(further, "the further run", how);
        return new(experiment.Name, influence.Loss, validation.Rows, ((IFiniteSum)Minibatch.WholeOf(setup.Problem.Objectives[0])).L2, influence.OfL2(p), exchanges, [.. tables.Nodes.Select(OfNode)], notes) { PrivateNotes = ofRows };

        NodeWorth OfNode(Table rows, int node)
        {
            how.Begin($"node {node + 1} of {setup.Nodes}");
            return WorthOf(tables, node, setup.Schedule.Graphs[0].Graph is { Names.IsEmpty: false } graph ? graph.NameOf(node) : $"{node}", influence.OfRows(node, p), options.Retrains ? influence.Retrained(node) : null);
        }
    }

    /// <summary>A node that has only a number is called by its own file, if it has one.</summary>
    private static NodeWorth WorthOf(PreparedTables tables, int node, string name, IEnumerable<double> ofRows, double? retrained)
    {
        Table rows = tables.Nodes[node];
        RowWorth[] own = [.. ofRows.Select((worth, r) => new RowWorth(Path.GetFileName(rows.Source), rows.NumberOf(r), LabelOf(rows, r, tables.Features), worth)).OrderBy(row => row.Worth)];
        bool hasOwnFile = name == $"{node}" && tables.Nodes[0].Source != tables.Nodes[1].Source;
        return new(rows.Owner ?? (hasOwnFile ? Path.GetFileNameWithoutExtension(rows.Source) : name), rows.Rows, own.Sum(row => row.Worth), retrained) { Own = own };
    }

    private static void Require(Experiment experiment, string path)
    {
        if (experiment.Problem is not { IsOfNodes: false, Program: null, OfRows: not NonlinearLoss }) throw InputException.At(path, $"loss: {experiment.Problem.Loss}", "a linear model of rows; problem.features.gates makes one of a two-layer network");
        if (experiment.Profile is var method && (!method.IsOnGraph || method.Is(Traits.Averages) || method.Is(Traits.Biased))) throw InputException.At(path, $"a run of {experiment.Method.Name}", "an exact method on a graph, such as dadao or extra");
        if (Terms.KeyOf(experiment) is { } key) throw InputException.At(path, key, "a smooth problem: run it with problem.l2 instead");
    }

    /// <summary>The same in this process, until it is at least as near its optimum as was asked of the run.</summary>
    private static Experiment Here(Experiment experiment) => experiment.InOneProcess() with
    {
        Stop = new(Math.Clamp(experiment.Stop.Error ?? 1, 1e-20, 1e-10), 4 * (experiment.Stop.Time ?? 25_000)),
        Record = new(Every: 50, Optimum: RecordSettings.Always),
        ReplayEvents = new(),
    };

    private static (double[] Point, long Exchanges) Solve(GossipSetup setup, string phase, SetupOptions how)
    {
        using Session session = new(setup);
        session.Progressed = _ => how.Told?.Invoke($"{phase}, error {NumberFormat.Number(session.Points[^1]["relative_squared_distance"])}");
        session.Run(how.Stop);
        how.Stop.ThrowIfCancellationRequested();
        double error = session.Points[^1]["relative_squared_distance"];
        return error <= Near ? (Padding.Copy(session.Runnable.Model), session.Points[^1].Count("exchanges")) : throw TooFar(phase, error);
    }

    private static double[] ModelOf(GossipSetup setup, string path)
    {
        TrainedModel model = (TrainedModel)TrainedModels.Read(path);
        model = model with { Features = model.Features with { TargetShifts = setup.Problem.Features!.TargetShifts } };
        double[] w = Padding.Copy(model.Parameters(setup.Problem.Features.Gates.Count)), optimum = setup.Problem.Optimum.Point;
        double error = w.Length == optimum.Length ? Vectors.SquaredDistance(w, optimum) / Vectors.Dot(optimum, optimum) : double.PositiveInfinity;
        return error <= Near ? w : throw TooFar(path, error);
    }

    private static InputException TooFar(string place, double error) => InputException.At(place, $"an error of {NumberFormat.Number(error)} on the present data", "at most 1e-6: run again with exact gradients until stop.error: 1e-8");

    private static Table RowsOf(string file, ColumnOptions chosen, IPredictor model, PreparedTables training, List<string> notes)
    {
        if (DataSource.Find(file).Files.Select(Path.GetFullPath).Intersect(training.Nodes.Select(own => Path.GetFullPath(own.Source))).Any())
            throw InputException.At("--validation", $"'{file}', which nodes train on", "other rows: these would confirm their own mistakes");
        ColumnOptions options = model.Features.Reading with { Columns = chosen.Columns, Drop = chosen.Drop, Encoding = chosen.Encoding };
        ModelRows read = ModelRows.Read(file, model, options);
        notes.AddRange(read.Notes);
        return read.IsLabelled ? model.Features.Prepare(Gaps.WithTargets(read.Rows)).WithTargetsLess(model.Features.TargetShifts) : throw InputException.At(file, "no targets", "the columns of the training data");
    }

    private static string LabelOf(Table rows, int row, FeatureMap features) =>
        features.Classes.Count > 0 ? features.Classes[Math.Max(0, (int)rows.Targets[row])] : string.Join(' ', rows.Target(row).ToArray().Select((target, output) => Key.Text(target + features.TargetShift(output))));
}
