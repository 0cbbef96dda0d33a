using Gossip.Core;
using Gossip.Experiments;
using Gossip.Methods;
using Gossip.Methods.Federated.Optimizers;
using Gossip.Objectives;
using Gossip.Objectives.Problems;
using Gossip.Runs.Building;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Inputs;
using Gossip.Runs.Support;

namespace Gossip.Runs.Running;

/// <summary>Fills in what a network's experiment leaves open and only its data can tell: the number of nodes, the scale of features, and the step size.</summary>
internal static class Tuning
{
    /// <summary>Whether it has a network, or a server with Poisson's loss, whose curvature has no bound either.</summary>
    public static bool IsNeeded(Experiment experiment) =>
        experiment.Problem.Network is not null
        || experiment is { Problem.OfRows: Objectives.Losses.Poisson, Profile.Local.Rate: null, Privacy: null };

    /// <summary>The setup that <paramref name="make"/> makes of the completed experiment.</summary>
    public static Setup Of(Experiment experiment, SetupOptions options, Func<Experiment, SetupOptions, Setup> make)
    {
        bool readsTwice = LeavesScaleOpen(experiment) || TrainingTime.IsOpen(experiment)
            || experiment is { Defaults.Count: > 0, Problem.ClientColumn: not null };
        if (!readsTwice || options.Parsed is not null) return Complete(experiment, options, make);
        ReadCache parsed = new();
        Setup setup = Complete(experiment, options with { Parsed = parsed }, make);
        parsed.Clear();
        return setup;
    }

    private static Setup Complete(Experiment experiment, SetupOptions options, Func<Experiment, SetupOptions, Setup> make)
    {
        if (experiment.Defaults.Any(usual => usual.Path == "graph") && Problems.Options(experiment, null).NodesInData(options.Reading) is { } sites) experiment = experiment.With("graph", $"complete:{sites}");
        experiment = WithNotes(experiment);
        if (LeavesScaleOpen(experiment)) experiment = Scaled(experiment, RangeOfImages(Tables(experiment, options)));
        if (OpenKey(experiment) is not { } key)
            return make(AutoDevice.ForProcesses(TrainingTime.Chosen(experiment, options)), options);
        (double γ, int trials, Problem? problem) = Search(experiment, key, options, make);
        string told = $"{key}: {Key.Text(γ)}, found by {trials} trials; set it to skip them";
        Experiment complete = experiment.With(key, γ) with { Choices = [.. experiment.Choices, told] };
        complete = TrainingTime.Chosen(complete, options);
        Experiment placed = AutoDevice.ForProcesses(complete);
        return make(placed, options with { Problem = DeviceChoice.Of(placed) == DeviceChoice.Of(complete) ? problem : null });
    }

    /// <summary>The experiment with notes on its defaults.</summary>
    public static Experiment WithNotes(Experiment experiment) => experiment with { Choices = [.. experiment.Choices.Union(experiment.Source.Notes).Union(Notes(experiment))] };

    /// <summary>Whether the data are to decide how features are scaled.</summary>
    public static bool LeavesScaleOpen(Experiment experiment) => 
        (experiment.Defaults.Count > 0 || experiment.Profile.IsOfPeers || experiment.Problem.Purpose != Config.Purposes.Paper)
        && IsUnscaled(experiment);

    /// <summary>The step size for an open key, the number of trials that found it, and the problem that was read for them.</summary>
    public static (double Step, int Trials, Problem? Problem) Search(Experiment experiment, string key, SetupOptions options, Func<Experiment, SetupOptions, Setup> make)
    {
        using Setup any = make(experiment.With(key, 1).InOneProcess(), options);
        (double? γ, int trials) = experiment.Trials is not null && DeviceChoice.Of(experiment) != DeviceChoice.Cpu
            ? DeviceTrials.Search(experiment, key)
            : Try(experiment, key, any, options, make);
        string until = NumberFormat.Number(Math.Min(experiment.Stop.Time ?? double.PositiveInfinity, any.TrialTime));
        return (γ ?? throw InputException.At(experiment.Source.PlaceOf(key), $"no size that lowers the loss until time {until}", "a step size, or a longer stop.time"), trials, any.Data);
    }

    /// <summary>The step size that trials find, or null, and their number.</summary>
    public static (double? Step, int Trials) Try(Experiment experiment, string key, Setup any, SetupOptions options, Func<Experiment, SetupOptions, Setup> make)
    {
        double end = experiment.Stop.Time ?? double.PositiveInfinity, time = Math.Min(end, any.TrialTime);
        StepSearch search = new(any, any.UnheardNodes);
        return (search.Find(Trial, time, end, experiment.Profile.Local is { Optimizer.IsNormalised: true }), search.Trials);

        IEnumerable<double[]> Trial(double step, double length, double until)
        {
            using Setup setup = make(experiment.With(key, step).InOneProcess() with { Stop = new(Time: length) }, new() { Problem = any.Data, Predicts = false, Stop = options.Stop });
            using Runnable run = setup.Begin();
            Action<double> tell = options.Shares($"trial {search.Trials}, step size {Key.Text(step)}", until);
            for (int look = 1; look <= StepSearch.Looks; look++)
            {
                double next = Math.Min(until * ((double)look / StepSearch.Looks), run.End);
                for (; run.Time < next; tell(run.Time)) run.Advance(Math.Min(next, run.Time + time / StepSearch.Looks));
                yield return run.Model;
            }
        }
    }

    /// <summary>The key of the step size, where it has to be searched; else null.</summary>
    public static string? OpenKey(Experiment experiment) => experiment.Problem.L is not null ? null : experiment.Profile switch
    {
        { Local: { Rate: null, Optimizer: not ProgramOptimizer } } => "method.local.step-size",
        { IsOnGraph: true, StepSize: null } when Catalogue.Of<GossipOptions>().First(entry => entry.Name == experiment.Method.Name).Keys.Any(key => key.Name == "step-size") && !experiment.Source.Root.Child("method").Has("step-size") => "method.step-size",
        _ => null,
    };

    /// <summary>A module of the user's may expect features as they are.</summary>
    private static bool IsUnscaled(Experiment experiment) =>
        experiment.Problem.Network?.Model is not null
        && !((string[])["scale", "standardise", "means", "deviations"]).Any(key => experiment.Source.IsGiven($"problem.{key}"));

    /// <summary>The rows of all nodes.</summary>
    public static PreparedTables Tables(Experiment experiment, SetupOptions options)
    {
        options.Begin("reading the data");
        int? nodes = experiment.Graph.Specs.Count > 0 ? Networks.Graphs(experiment)[0].Graph.Nodes : experiment.Clients.Count;
        return Problems.Options(experiment, nodes).ReadTables(options.Reading);
    }

    /// <summary>The largest value of tables of images; null for other tables.</summary>
    public static double? RangeOfImages(PreparedTables prepared)
    {
        // The indicators of texts would look like pixels.
        if (prepared.Features.Categories.Count > 0) return null;
        IReadOnlyList<Table> tables = prepared.Nodes;
        (float Least, float Most)[] ranges = [.. Enumerable.Repeat((float.MaxValue, float.MinValue), tables[0].Width)];
        foreach (Table table in tables)
        {
            float[] features = new float[table.Rows * table.Width];
            table.CopyTo(features);
            for (int k = 0; k < features.Length; k += table.Width)
                for (int c = 0; c < ranges.Length; c++) ranges[c] = (Math.Min(ranges[c].Least, features[k + c]), Math.Max(ranges[c].Most, features[k + c]));
        }
        // most pixels are dark in some image, and lit in another
        double most = ranges.Max(range => range.Most);
        bool areImages = 2 * ranges.Count(range => Math.Abs(range.Least) < 0.1 * most && range.Most > 0.9 * most) > ranges.Length;
        return areImages ? most : null;
    }

    /// <summary>Images are divided by their largest value, and other tables standardised.</summary>
    public static Experiment Scaled(Experiment experiment, double? rangeOfImages)
    {
        (string key, object value, string why) = rangeOfImages is { } most ? ("problem.scale", most, "share one range") : ("problem.standardise", (object)true, "have no common range from 0");
        return experiment.With(key, value) with { Choices = [.. experiment.Choices, $"{key}: {Key.Text(value)}, since the features {why}"] };
    }

    private static IEnumerable<string> Notes(Experiment experiment)
    {
        string[] shown = [.. experiment.Defaults.Where(usual => usual.Path.Split('.')[^1] is "kind" or "steps" or "local-steps" or "batch" or "bits" or "decay").Select(usual => $", {usual.Path}: {usual.Value}")];
        if (experiment.Profile.IsOfPeers)
        {
            if (experiment.Defaults.Any(usual => usual.Path == NetworkDefaults.MethodKey))
                yield return "no method is given: peers, for the module's training mode";
            if (shown.Length > 0) yield return $"peers on {string.Join(", ", experiment.Graph.Named)}{string.Concat(shown)}";
        }
        else if (experiment.Defaults.Any(usual => usual.Path == NetworkDefaults.MethodKey))
            yield return $"no method is given: {experiment.Method.Name} {(experiment.Graph.Specs is [var graph, ..] ? $"on {graph}" : "with one server")}{string.Concat(shown)}";
        else if (experiment.Problem is { Batch: null, Purpose: Config.Purposes.Paper } && IsUnscaled(experiment)
            && !experiment.Source.IsGiven("problem.batch") && experiment.Profile.Local?.Batch is null)
            yield return "with a named method, features are not scaled and each gradient takes all rows; set problem.scale and problem.batch, or name no method";
    }
}
