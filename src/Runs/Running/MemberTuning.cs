using Gossip.Core;
using Gossip.Experiments;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Problems;
using Gossip.Runs.Building;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Inputs;

namespace Gossip.Runs.Running;

/// <summary>
/// <see cref="Tuning"/> for processes that have only their own rows. Each judges its own rows, and the processes take the scale that
/// most have found, the smallest step size and the longest training.
/// </summary>
internal static class MemberTuning
{
    /// <summary>The experiment with all that its file leaves open.</summary>
    public static Experiment Complete(Experiment experiment, int nodes, SetupOptions options)
    {
        experiment = Tuning.WithNotes(experiment);
        if (Tuning.LeavesScaleOpen(experiment))
            experiment = Tuning.Scaled(experiment, CommonRange(experiment, nodes, options));
        if (Tuning.OpenKey(experiment) is { } key)
            experiment = WithStep(experiment, key, nodes, options);
        if (!TrainingTime.IsOpen(experiment))
            return experiment;
        double time = options.Sites!.Max("training time", () => OwnTime(experiment, nodes, options));
        return time > 0 ? TrainingTime.With(experiment, time) : experiment;
    }

    private static Experiment WithStep(Experiment experiment, string key, int nodes, SetupOptions options)
    {
        ISites sites = options.Sites!;
        // The rows are agreed on first: a restarted process skips the search, but must ask the same questions.
        Problem own = Problems.BuildFor(experiment, nodes, sites.Own, needsConstants: false, options);
        double step = sites.Min("step size", () => Search(experiment, key, own, nodes, options));
        own.FreeRows(experiment.Kept);
        string told = $"{key}: {Key.Text(step)}, the smallest that a member has found by trials on its own rows; set it to skip them";
        return experiment.With(key, step) with { Choices = [.. experiment.Choices, told] };
    }

    /// <summary>A process that lacks the files of other nodes splits its largest one over all nodes. It gives 0 if that fails.</summary>
    private static double OwnTime(Experiment experiment, int nodes, SetupOptions options)
    {
        if (SiteProblem.OwnFiles(Problems.Options(experiment, nodes, options.Sites)) is not { } mine)
            return TrainingTime.Best(experiment, options);
        try
        {
            string file = YamlText.Flow(Path.GetFullPath(mine.Files.MaxBy(Data.Formats.TableSize.LengthOf)!));
            return TrainingTime.Best(experiment.With("problem.data", file), options, parts: nodes);
        }
        catch (Exception error) when (error is InputException or RunFailedException)
        {
            // These rows cannot stand for all, as when they are too few or have one class.
            return 0;
        }
    }

    private static double? CommonRange(Experiment experiment, int nodes, SetupOptions options)
    {
        if (experiment.Privacy is not null)
            throw experiment.Refusal("problem.scale", "a number: with privacy, no extreme of the rows leaves a member");
        ProblemOptions problem = Problems.Options(experiment, nodes, options.Sites);
        double own = experiment.Kept.Of("range of images", node: null, OwnRange);
        double[] ranges = [.. options.Sites!.Gather("range of images", _ => own).Select(share => share.Value)];
        return 2 * ranges.Count(range => range > 0) > ranges.Length ? ranges.Max() : null;

        double OwnRange() => Tuning.RangeOfImages(problem.ReadTables(options.Reading)) ?? 0;
    }

    /// <summary>The step size of a run in which the own nodes stand in for all, each with minibatches of its own.</summary>
    private static double Search(Experiment experiment, string key, Problem own, int nodes, SetupOptions options)
    {
        IObjective[] standIns = [.. Enumerable.Range(0, nodes).Select(StandIn)];
        double[][]? starts = own.Start is [var start, ..] ? [.. standIns.Select(_ => start)] : null;
        Problem problem = new(standIns)
        {
            Start = starts,
            Features = own.Features,
            OfRows = own.OfRows,
        };
        return Tuning
            .Search(
                experiment,
                key,
                new()
                {
                    Problem = problem,
                    Told = options.Told,
                    Stop = options.Stop,
                },
                Setup.AsGiven
            )
            .Step;

        IObjective StandIn(int node) =>
            own.Objectives[node % own.Objectives.Count] switch
            {
                Minibatch rows => new Minibatch(rows.Full, rows.Batch, new CounterStream(experiment.Seed, RandomStreamId.Minibatch, node)),
                var whole => whole,
            };
    }
}
