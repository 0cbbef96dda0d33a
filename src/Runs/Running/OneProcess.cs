using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Objectives;
using Gossip.Objectives.Measures;
using Gossip.Runs.Building;
using Gossip.Runs.Inputs;
using Gossip.Runs.Running;
using Gossip.Runs.Support;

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
    public string Beside(Summary run) => string.Join(", ", Summaries.Beside([TestAccuracy, TestLoss, Accuracy, Loss], Summaries.Scores(run)).DefaultIfEmpty("diverged").Take(2));

    /// <summary>Trains after a run that has come to its end; null where that is not wanted, not possible, or interrupted. A private run has its <see cref="Price"/> instead.</summary>
    internal static OneProcess? After(Setup setup, Summary run, RunOptions options)
    {
        Experiment experiment = setup.Experiment;
        bool isWanted = experiment.Record.OneProcess ?? (options.Compares && experiment is { Runtime.Kind: not RuntimeSettings.Cluster, Privacy: null, Profile.IsOfPeers: false });
        if (!isWanted || experiment.Problem.Network is null) return null;
        string? cure = experiment.Record.OneProcess == true || SideWork.AffordsTraining(setup, run.Gradients) ? null : "record.one-process: true adds it";
        return Aside.Compare("one process", run, options, cure, (phase, told) =>
            Of(setup, NetworkModels.Pool(setup.Data!, int.MaxValue) ?? throw new RunFailedException("this loss depends on which rows a node has"), run.Gradients, phase, told));
    }

    private static OneProcess Of(Setup setup, IFiniteSum all, long gradients, string comparing, SetupOptions options)
    {
        Problem problem = setup.Data!;
        int batch = (problem.Objectives[0] as Minibatch)?.Batch ?? all.Rows / problem.Nodes;
        Minibatch f = new(all, batch, new CounterStream(setup.Experiment.Seed, RandomStreamId.Minibatch, problem.Nodes));
        StepSearch search = new(setup);
        long trial = Math.Min(gradients, 4 * StepSearch.Gradients);
        double γ = search.Find((step, length, until) => Train(step, length, until, $"trying step size {Key.Text(step)}"), trial, gradients) ?? throw new RunFailedException("no step size lowers its loss");
        ModelMetrics score = new ModelEvaluator(problem).Of(Train(γ, gradients, gradients, "training").Last(), onTraining: true, options.Stop);
        return new(γ, Summary.Known(score.Loss), Summary.Known(score.Accuracy), Summary.Known(score.TestLoss), Summary.Known(score.TestAccuracy));

        IEnumerable<double[]> Train(double step, double steps, double until, string phase)
        {
            double[] x = [.. search.Start], g = new double[x.Length];
            StepSchedule schedule = new(steps, NetworkDefaults.Decay, NetworkDefaults.WarmUp);
            Action<double> tell = options.Shares($"{comparing}: {phase}", until);
            for (long look = 1, t = 0; look <= StepSearch.Looks; look++)
            {
                for (; t * StepSearch.Looks < look * until; tell(++t))
                {
                    f.Gradient(x, t, g);
                    Vectors.Add(-step * schedule.At(t + 0.5), g, x);
                }
                yield return x;
            }
        }
    }
}
