using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Objectives;
using Gossip.Objectives.Terms;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;

namespace Gossip.Runs.Running;

/// <summary>From <c>problem.after</c> to the tasks that a network has learned before.</summary>
internal static class EarlierTasks
{
    private const string After = "problem.after";

    /// <summary>The problem after the task that the experiment names, if any.</summary>
    public static Problem Before(Problem problem, Experiment experiment, SetupOptions options)
    {
        if (experiment.Problem.Network?.After is not { } named || options.Problem is not null) return problem;
        string path = Path.TrimEndingDirectorySeparator(Path.GetFullPath(experiment.Locate(named)));
        RunFolder? run = File.Exists(path) ? null : new(path);
        if (run is not null && !(File.Exists(run[RunFolder.Summary]) && File.Exists(run[RunFolder.Parameters]))) throw experiment.Refusal(After, "the folder of a finished run of a network, or an experiment file");
        if (options.Later.Contains(path)) throw experiment.Refusal(After, "an earlier task: this one comes after itself");
        Experiment earlier = Support.ExperimentReader.WithoutDefaultPeers(Experiment.Read(run?[RunFolder.Experiment] ?? path));
        if (earlier.Problem.Network is null || earlier.Privacy is not null) throw experiment.Refusal(After, "a task of a network without privacy");
        using Setup setup = Setup.Of(earlier.InOneProcess(), new() { Predicts = false, Told = options.Told, Stop = options.Stop, Later = [.. options.Later, path] });
        if (setup.Data is null) throw experiment.Refusal(After, "a task with another method than peers, such as ad-psgd");
        if (!Shapes(setup.Data!).SequenceEqual(Shapes(problem)) || !setup.Data!.Features!.Classes.SequenceEqual(problem.Features!.Classes))
            throw experiment.Refusal(After, "a task with the same network, number of features and classes; problem.classes fixes these");
        return problem.After(new(setup.Data!, Padding.Copy(run is null ? Train(setup, named, options) : Safetensors.Read(run[RunFolder.Parameters], Parameters(problem)))));
    }

    private static double[] Train(Setup setup, string name, SetupOptions options)
    {
        options.Begin($"learning {name} first");
        using Session session = new(setup);
        StopReason reason = session.Run(options.Stop);
        options.Stop.ThrowIfCancellationRequested();
        return reason != StopReason.Diverged ? [.. session.Runnable.Model] : throw InputException.At(name, "a run that diverges", "a smaller step size");
    }

    private static IReadOnlyList<NamedArray> Parameters(Problem problem) => ((INamedParameters)Minibatch.WholeOf(Composite.SmoothOf(problem.Objectives[0]))).Parameters;

    private static IEnumerable<string> Shapes(Problem problem) => Parameters(problem).Select(array => $"{array.Name} {string.Join('x', array.Shape)}");
}
