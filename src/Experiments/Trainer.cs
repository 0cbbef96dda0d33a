using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Runs.Config;
using Gossip.Runs.Families.Fits;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Running;
using Gossip.Runs.Support;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Experiments;

/// <summary>Runs an experiment in this process and returns its model. The numbers are those of <c>gossip run</c>, bit for bit.</summary>
/// <example>
/// <code>
/// Experiment experiment = Experiment.Read("examples/quickstart.yaml");
/// TrainingResult result = Trainer.Run(experiment);
/// Console.WriteLine($"{result.Summary.Outcome}: {result.Parameters.Count} parameters");
/// </code>
/// </example>
public static class Trainer
{
    /// <summary>Trains until the experiment's <c>stop</c> ends the run. No file is written without <see cref="TrainingOptions.Folder"/>.</summary>
    /// <param name="experiment">From <see cref="Experiment.Read(string, IEnumerable{string})"/> or <see cref="Experiment.From"/>.</param>
    /// <param name="options">The output folder and the receiver of progress.</param>
    /// <param name="stop">Cancels the run. With a folder, a checkpoint stays there for <c>gossip run --resume</c>.</param>
    /// <exception cref="InputException">The experiment or its data are wrong, or its runtime is a cluster.</exception>
    /// <exception cref="RunFailedException">The run diverged or missed its method's own goal, or a program of the user failed.</exception>
    /// <exception cref="OperationCanceledException"><paramref name="stop"/> was cancelled.</exception>
    public static TrainingResult Run(Experiment experiment, TrainingOptions? options = null, CancellationToken stop = default)
    {
        if (experiment.Source is null)
            throw new ArgumentException(
                "an experiment comes from Experiment.Read, Experiment.Parse or Experiment.From",
                nameof(experiment)
            );
        if (experiment.Runtime.Kind == RuntimeSettings.Cluster)
            throw experiment.Refusal(
                "runtime.kind",
                "sequential or actors: 'gossip cluster' starts the processes of a cluster, and GossipNode is one of them"
            );
        options ??= new();
        if (options.Objectives is { } objectives)
            experiment = WithObjectives(experiment, objectives);
        TrainingResult result = options.Folder is { } folder
            ? InFolder(experiment, folder, options, stop)
            : InMemory(experiment, options, stop);
        return result.Summary.StopReason switch
        {
            StopReason.Interrupted => throw new OperationCanceledException(stop),
            StopReason.Diverged => throw new RunFailedException($"{experiment.Name}: {result.Summary.Outcome}"),
            _ when result.Summary.MissedGoal => throw new RunFailedException($"{experiment.Name}: {result.Summary.Outcome}"),
            _ => result,
        };
    }

    private static Experiment WithObjectives(Experiment experiment, IReadOnlyList<Objectives.IObjective> objectives)
    {
        if (experiment.Problem.Program is null)
            throw experiment.Refusal("problem", "{ loss: process, command: given }, since this run has Objectives of its own");
        if (experiment.Privacy is { IsOfRows: true })
            throw experiment.Refusal("privacy", "none: the Objectives of this run have no rows that could be clipped");
        GivenObjective[] given = [.. objectives.Select((f, k) => new GivenObjective(f, $"Objectives[{k}]"))];
        return experiment with { Given = new() { Objectives = given } };
    }

    private static TrainingResult InFolder(Experiment experiment, string folder, TrainingOptions options, CancellationToken stop)
    {
        if (experiment.EachModel.Count > 0)
            throw SeveralModels.NotHere(experiment);
        RunOptions how = new()
        {
            Folder = folder,
            Replace = options.Replace,
            Progress = options.Progress is { } progress ? progress.Report : null,
            Stop = stop,
        };
        TrainingResult? result = null;
        Runner.Run(
            experiment,
            how with
            {
                Ended = (setup, run, outcome, summary) => result = TrainingResult.Of(setup, run, outcome, summary),
            }
        );
        return result!;
    }

    private static TrainingResult InMemory(Experiment experiment, TrainingOptions options, CancellationToken stop)
    {
        SupportTable.Require(experiment, RunsOn.OneProcess, isNew: true);
        using Setup setup = Setup.Of(
            experiment,
            new()
            {
                Predicts = false,
                Describes = options.Describes,
                Stop = stop,
            }
        );
        PrivacyRules.RefuseNewRun(setup.Experiment);
        using Session session = new(setup) { Progressed = progress => options.Progress?.Report(progress) };
        StopReason reason = session.Run(stop);
        if (reason == StopReason.Interrupted)
            throw new OperationCanceledException(stop);
        Outcome outcome = session.Outcome(reason, stop);
        return TrainingResult.Of(setup, session.Runnable, outcome, Summaries.Of(setup, outcome, "", stop));
    }
}
