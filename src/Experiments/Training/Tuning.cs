using Gossip.Core;
using Gossip.Experiments.Federated;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Objectives;

namespace Gossip.Experiments.Training;

/// <summary>Fills in what a network's experiment leaves open and only its data can tell: the scale of features, and the step size.</summary>
internal static class Tuning
{
    /// <summary>The setup that <paramref name="make"/> makes of the completed experiment.</summary>
    public static Setup Of(Experiment experiment, SetupOptions options, Func<Experiment, SetupOptions, Setup> make)
    {
        if (experiment.HasNetworkDefaults) experiment = Scaled(experiment with { Choices = [Told(experiment)] }, options);
        if (OpenKey(experiment) is not { } key) return make(experiment, options);
        using Setup any = make(experiment.With(key, 1), options);
        double time = Math.Min(experiment.Stop.Time ?? double.PositiveInfinity, TimeOfTrial(any));
        StepSearch search = new(any);
        double γ = search.Find(Trial, time != experiment.Stop.Time, experiment.Method is ServerOptions { Local.Optimizer.IsNormalised: true });
        string told = $"{key}: {Key.Text(γ)}, found by {search.Trials} trials until time {NumberFormat.Number(time)}; set it to skip them";
        return make(experiment.With(key, γ) with { Choices = [.. experiment.Choices, told] }, options with { Problem = any.Data });

        double[] Trial(double step)
        {
            RuntimeSettings here = experiment.Runtime.Kind == RuntimeSettings.Cluster ? new(RuntimeSettings.Actors) : experiment.Runtime;
            using Setup setup = make(experiment.With(key, step) with { Stop = new(Time: time), Runtime = here }, new() { Problem = any.Data, Predicts = false, Stop = options.Stop });
            using Runnable run = setup.Begin();
            Action<double> tell = options.Shares($"trying step size {Key.Text(step)}", time);
            for (; run.Time < time; tell(run.Time)) run.Advance(Math.Min(time, run.Time + time / 20));
            return run.Model;
        }
    }

    /// <summary>Long enough for a few rounds, since momentum acts only there.</summary>
    private static double TimeOfTrial(Setup setup) => setup is FederatedSetup { Federation: var f }
        ? Math.Max(4, StepSearch.Gradients / f.Method.Local.Steps) * Math.Max(f.Times.Nominal.Max(), (f.Method.Trigger as TimerTrigger)?.Interval ?? 0)
        : StepSearch.Gradients;

    private static string? OpenKey(Experiment experiment) => experiment.Problem.L is not null ? null : experiment.Method switch
    {
        ServerOptions { Local: { Rate: null, Optimizer: not ProgramOptimizer } } => "method.local.step-size",
        GossipOptions { StepSize: null } method when Catalogue.Of<GossipOptions>().First(entry => entry.Name == method.Name).Keys.Any(key => key.Name == "step-size") && !experiment.Source.Root.Child("method").Has("step-size") => "method.step-size",
        _ => null,
    };

    /// <summary>Images are divided by their largest value, and other tables standardised. A module of the user's may expect features as they are.</summary>
    private static Experiment Scaled(Experiment experiment, SetupOptions options)
    {
        if (experiment.Problem.Network!.Model is null || experiment.Source.IsGiven("problem.scale") || experiment.Source.IsGiven("problem.standardise")) return experiment;
        options.Begin("reading the data");
        ProblemOptions data = Problems.Options(experiment, experiment.Graph.Specs.Count > 0 ? Networks.Graphs(experiment)[0].Graph.Nodes : experiment.Clients.Count);
        double[] largest = [];
        foreach (Table table in data.ReadTables(options.Reading).Nodes)
        {
            float[] features = new float[table.Rows * table.Width];
            table.CopyTo(features);
            Array.Resize(ref largest, table.Width);
            for (int k = 0; k < features.Length; k += table.Width)
                for (int c = 0; c < largest.Length; c++) largest[c] = Math.Max(largest[c], Math.Abs(features[k + c]));
        }
        // most pixels are almost fully lit in some image
        double most = largest.Max();
        (string key, object value) = most > 0 && 2 * largest.Count(size => size > 0.9 * most) > largest.Length ? ("problem.scale", most) : ("problem.standardise", (object)true);
        return experiment.With(key, value) with { Choices = [.. experiment.Choices, $"{key}: {Key.Text(value)}, from the sizes of the features"] };
    }

    private static string Told(Experiment experiment) =>
        $"no method is given: {experiment.Method.Name} {(experiment.Graph.Specs is [var graph, ..] ? $"on {graph}" : "with one server")}, with the defaults for networks; {RunFolder.Experiment} in the output lists them";
}
