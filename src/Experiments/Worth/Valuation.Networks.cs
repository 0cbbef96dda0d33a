using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Experiments.Running;
using Gossip.Methods;
using Gossip.Objectives;
using Gossip.Objectives.Problems;
using Gossip.Objectives.Worth;
using Gossip.Runs.Building;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Worth;

internal static partial class Valuation
{
    private const string HowFarToTrust = "on our example, over ten seeds, even ek-fac had a third of the signs wrong, and a correlation with retraining of 0.13 to 0.95; --retrain measures this run";

    /// <summary>
    /// An <see cref="InverseCurvature"/> takes the place of the further run. A network ends at no optimum, so ∇F is taken from the gradient of every row:
    /// without a node or a row, the others count more.
    /// </summary>
    private static WorthReport OfNetwork(Experiment experiment, RunFolder folder, string path, WorthOptions options)
    {
        InverseCurvature inverse = experiment.Record.Curvature ?? (InverseCurvature)Catalogue.Of<InverseCurvature>().OrderBy(choice => choice.Type == typeof(IdentityCurvature)).First().Make(_ => null);
        if ((Terms.KeyOf(experiment) ?? (experiment.Problem.Network!.After is null ? null : "problem.after")) is { } key) throw InputException.At(path, key, "a run without it");
        if (experiment.Problem.HeldOut is null && options.Validation is null) throw InputException.At(path, "a network without test rows", "--validation, or a run with problem.test, such as 0.2");
        SetupOptions how = new() { Parsed = new(), Folder = folder, Predicts = false, Told = options.Told, Stop = options.Stop };
        using Setup setup = Setup.AsGiven(experiment = experiment.InOneProcess(), how);
        Problem problem = setup.Data!;
        if ((problem.Nodes < 2 ? "several nodes" : inverse.Lacks(problem)) is { } lacking) throw InputException.At(path, $"a run that {Catalogue.NameOf(inverse)} does not cover", lacking);
        Summary run = Replay.ReadSummary(folder[RunFolder.Summary]);
        double[] w = Padding.Copy(Safetensors.Read(folder[RunFolder.Parameters], ((INamedParameters)Whole(problem, 0)).Parameters)), g = new double[w.Length];
        if (problem.Value(w) is var loss && !(Math.Abs(loss - (run.Loss ?? loss)) <= 1e-3 * Math.Abs(loss) + 1e-6))
            throw InputException.At(path, $"a loss of {loss:G5} on the present data", $"{run.Loss:G5} as at the end of the run: run it again");

        PreparedTables tables = Problems.Options(experiment, setup.Nodes).ReadTables(how.Reading);
        List<string> notes = [$"these are rough estimates for a network, by {Catalogue.NameOf(inverse)}: {HowFarToTrust}"], ofRows = [];
        if (inverse is IdentityCurvature) notes.Add("without a curvature, the sizes of the estimates mean nothing: read only their signs and their order");
        IFiniteSum validation = options.Validation is not { } file ? (IFiniteSum)problem.Test!
            : NetworkModels.Of(experiment)(tables.Nodes[0].Width, tables.Classes)
                .Objective(RowsOf(file, experiment.Problem.Table, TrainedModels.Read(path), tables, ofRows), 0, 0);
        if (options.Validation is null && experiment.Problem.TestShare is not null) notes.Add(SharedMistakes);

        how.Begin("inverting the curvature");
        validation.Gradient(w, 0, g);
        double[] p = inverse.Solve(problem, w, g, options.Stop);
        problem.Gradient(w, g);
        Influence influence = new(problem, validation, w);
        double common = Vectors.Dot(g, p), withAll = options.Retrains ? LossWithout(null) : double.NaN;
        NodeWorth[] nodes = [.. tables.Nodes.Select(OfNode)];
        if (options.Retrains) notes.Add(Agreement(nodes));
        return new(experiment.Name, influence.Loss, validation.Rows, Whole(problem, 0).L2, influence.OfL2(p), 0, nodes, notes) { PrivateNotes = ofRows, IsRough = !options.Retrains };

        NodeWorth OfNode(Table rows, int node)
        {
            how.Begin($"node {node + 1} of {setup.Nodes}");
            return WorthOf(tables, node, setup.NameOf(node), influence.OfRows(node, p).Select(worth => worth - problem.Weight(node) * common / rows.Rows), options.Retrains ? LossWithout(node) - withAll : null);
        }

        // the run once more, with the same start, batches and clocks
        double LossWithout(int? absent)
        {
            using Setup again = Setup.AsGiven(experiment, how with { Problem = absent is { } node ? Without(problem, node, experiment.Seed) : problem });
            using Runnable training = again.Begin();
            Action<double> tell = how.Shares(absent is null ? "training with all nodes" : $"training without node {absent + 1} of {setup.Nodes}", 100);
            for (int part = 1; part <= 100; tell(part++)) training.Advance(part / 100.0 * run.Time);
            return validation.Value(Padding.Copy(training.Model));
        }
    }

    /// <summary>How well the estimates of this run agree with retraining.</summary>
    private static string Agreement(NodeWorth[] nodes)
    {
        double correlation = MathNet.Numerics.Statistics.Correlation.Pearson(nodes.Select(node => node.Worth), nodes.Select(node => node.Retrained!.Value));
        int wrong = nodes.Count(node => node.Worth * node.Retrained < 0);
        return $"in this run, {wrong} of {nodes.Length} estimates have the wrong sign" + (double.IsFinite(correlation) ? $", and their correlation with retraining is {correlation:0.00}" : "");
    }

    private static Problem Without(Problem problem, int absent, ulong seed) => new([.. problem.Objectives.Select(IObjective (f, node) =>
    {
        ScaledRows scaled = new(Whole(problem, node), node == absent ? 0 : 1 / (1 - problem.Weight(absent)));
        return f is Minibatch { Batch: var batch } ? new Minibatch(scaled, batch, new(seed, RandomStreamId.Minibatch, node)) : scaled;
    })], problem.Mu, problem.L, curvature: problem.Curvature) { Start = problem.Start };

    private static IFiniteSum Whole(Problem problem, int node) => (IFiniteSum)Minibatch.WholeOf(problem.Objectives[node]);
}
