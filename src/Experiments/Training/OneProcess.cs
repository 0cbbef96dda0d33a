using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Objectives;
using Gossip.Objectives.Measures;

namespace Gossip.Experiments.Training;

/// <summary>
/// What one process with all rows reaches in as many gradients as all nodes together: the price of not moving data. It takes plain steps on
/// batches of the same size, from the same start, with a step size that it searches and that falls to zero.
/// </summary>
/// <param name="StepSize">Its largest step size.</param>
/// <param name="Loss">The loss on the nodes' rows, weighted as that of the run.</param>
/// <param name="Accuracy">The share of these that it classifies rightly; null without classes.</param>
/// <param name="TestLoss">The loss on the test rows; null without them.</param>
/// <param name="TestAccuracy">The accuracy there.</param>
public sealed record OneProcess(double StepSize, double? Loss, double? Accuracy, double? TestLoss, double? TestAccuracy)
{
    /// <summary>The most telling of its numbers beside those of a run.</summary>
    public string Beside(Summary run) => string.Join(", ", new[] { ("test accuracy", TestAccuracy, run.TestAccuracy), ("test loss", TestLoss, run.TestLoss), ("accuracy", Accuracy, run.Accuracy), ("loss", Loss, run.Loss) }
        .Where(each => each is (_, not null, not null)).Select(each => $"{each.Item1} {NumberFormat.Number(each.Item2!.Value)} instead of {NumberFormat.Number(each.Item3!.Value)}").DefaultIfEmpty("diverged").Take(2));

    /// <summary>Trains after a run that has come to its end; null where that is not wanted, not possible, or interrupted.</summary>
    internal static OneProcess? After(Setup setup, Summary run, RunOptions options)
    {
        Experiment experiment = setup.Experiment;
        bool isWanted = experiment.Record.OneProcess ?? (options.Compares && experiment.Runtime.Kind != RuntimeSettings.Cluster);
        if (!isWanted || experiment.Problem.Network is null || run is not { StopReason: StopReason.Time or StopReason.Goal or StopReason.Budget, Gradients: > 0 }) return null;
        try
        {
            return Aside.Try(() => NetworkModels.Pool(setup.Data!, int.MaxValue) is { } all ? Of(setup, all, run.Gradients, new() { Told = options.Planning, Stop = options.Stop }) : Without("this loss depends on which rows a node has"),
                failure => Without(failure.Message));
        }
        catch (OperationCanceledException)
        {
            return Without("it was interrupted");
        }

        OneProcess? Without(string why)
        {
            options.Notice?.Invoke($"no comparison with one process: {why}");
            return null;
        }
    }

    private static OneProcess Of(Setup setup, IFiniteSum all, long gradients, SetupOptions options)
    {
        Problem problem = setup.Data!;
        int batch = (problem.Objectives[0] as Minibatch)?.Batch ?? all.Rows / problem.Nodes;
        Minibatch f = new(all, batch, new CounterStream(setup.Experiment.Seed, RandomStreamId.Minibatch, problem.Nodes));
        StepSearch search = new(setup);
        long trial = Math.Min(gradients, 4 * StepSearch.Gradients);
        double γ = search.Find(step => Train(step, trial, $"trying step size {Key.Text(step)}"), trial < gradients) ?? throw new RunFailedException("no step size lowers its loss");
        ModelMetrics score = new ModelEvaluator(problem).Of(Train(γ, gradients, "training"), onTraining: true, options.Stop);
        return new(γ, Summary.Known(score.Loss), Summary.Known(score.Accuracy), Summary.Known(score.TestLoss), Summary.Known(score.TestAccuracy));

        double[] Train(double step, long steps, string phase)
        {
            double[] x = [.. search.Start], g = new double[x.Length];
            StepSchedule schedule = new(steps, NetworkDefaults.Decay, NetworkDefaults.WarmUp);
            Action<double> tell = options.Shares($"done; comparing with one process (Ctrl-C skips this): {phase}", steps);
            for (long t = 0; t < steps; tell(++t))
            {
                f.Gradient(x, t, g);
                Vectors.Add(-step * schedule.At(t + 0.5), g, x);
            }
            return x;
        }
    }
}
