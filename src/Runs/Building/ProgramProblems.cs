using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods.Federated.Optimizers;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Measures;
using Gossip.Objectives.Problems;
using Gossip.Objectives.Programs;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Inputs;

namespace Gossip.Runs.Building;

/// <summary>From the section <c>problem</c> to objectives that a program of the user serves.</summary>
internal static partial class ProgramProblems
{
    private const string KeptProgram = "program";

    /// <summary>What a program may measure under the name of a column that there is in any case.</summary>
    private static readonly string[] s_shared = ["accuracy", "test_loss", "test_accuracy"];

    /// <summary>The problem of so many nodes.</summary>
    public static Problem Build(Experiment experiment, int nodes, SetupOptions setup)
    {
        if (experiment.Given.Objectives is { } given)
            return given.Count == nodes ? BuildFor(experiment, nodes, [], needsConstants: false, setup)
                : throw InputException.At("Objectives", $"{given.Count}", $"{nodes}, one for each node");
        int threads = experiment.Runtime.Kind == RuntimeSettings.Actors ? experiment.Runtime.Threads ?? Environment.ProcessorCount : 1;
        ObjectiveProgram program = Start(experiment, nodes, [.. Enumerable.Range(0, nodes)], threads, setup);
        (double mu, double l) = Constants(experiment, program.Objectives);
        List<string> faults = setup.Advises ? GradientCheck.Warnings(experiment, program.Objectives, program.Start) : [];
        return new(program.Objectives, mu, l, curvature: CurvatureOf(program.Objectives, mu, l))
        {
            Start = [.. program.Objectives.Select(_ => program.Start)],
            Notes = [.. Notes(experiment, program), .. faults],
            Measures = MeasuresOf(program.MeasureNames),
        };
    }

    /// <summary>The measures of a program that need columns of their own.</summary>
    public static Measure[] MeasuresOf(IEnumerable<string> names) => [.. names.Except(s_shared).Select(name => new ProgramMeasure(name))];

    /// <summary>The part that some nodes need. μ and L of all nodes come from the file, or from the other processes; without these, the program is asked for all nodes.</summary>
    public static Problem BuildFor(Experiment experiment, int nodes, IReadOnlyList<int> own, bool needsConstants, SetupOptions setup)
    {
        bool isKnown = !needsConstants || experiment.Problem is { Mu: not null, L: not null };
        Problem part = experiment.Given.Objectives is { } given
            ? OfCaller(experiment, given)
            : OfProgram(experiment, nodes, own, isKnown || setup.Sites is not null, setup);
        (double mu, double l) = (part.Mu, part.L);
        // the checkpoints of gossip node name μ and L of all nodes wherever the program states them, also beside a step size
        bool matter = setup.Sites is { IsInvited: true } ? !Problems.HasStepSize(experiment) : mu > 0 || double.IsFinite(l);
        if (!isKnown && matter && setup.Sites is { } sites) (mu, l) = (sites.Min("mu", () => mu), sites.Max("L", () => l));
        List<string> faults = setup.Advises ? GradientCheck.Warnings(experiment, part.Objectives, part.Start?[0], own) : [];
        Curvature curvature = CurvatureOf(part.Objectives, mu, l);
        return new(part.Objectives, mu, l, curvature: curvature) { Start = part.Start, Notes = [.. part.Notes, .. faults] };
    }

    private static Curvature CurvatureOf(IReadOnlyList<IObjective> objectives, double mu, double l) =>
        new(mu, l) { IsSingle = objectives[0] is ProgramObjective { IsSingle: true } };

    private static Problem OfProgram(Experiment experiment, int nodes, IReadOnlyList<int> own, bool asksOnlyOwn, SetupOptions setup)
    {
        int threads = experiment.Runtime.IsReal ? Environment.ProcessorCount : experiment.Runtime.ThreadsEach(nodes);
        IReadOnlyList<int> asked = asksOnlyOwn ? own : [.. own, .. Enumerable.Range(0, nodes).Except(own)];
        // Gradient actors have a second thread for each processor, for programs that wait.
        int spare = experiment is { Runtime.IsReal: true, Profile.IsOnGraph: true } ? Math.Clamp(own.Count - threads, 0, threads) : 0;
        ObjectiveProgram program = Start(experiment, nodes, asked, Math.Min(threads, own.Count), setup, spare);
        (double mu, double l) = Constants(experiment, program.Objectives);
        double[][] start = [.. own.Select(_ => program.Start)];
        return new([.. program.Objectives.Take(own.Count)], mu, l) { Start = start, Notes = [.. Notes(experiment, program)] };
    }

    /// <summary>The program that hosts the nodes serves their objectives itself.</summary>
    private static Problem OfCaller(Experiment experiment, IReadOnlyList<Config.GivenObjective> given)
    {
        (double mu, double l) = Constants(experiment, given);
        return new([.. given.Select(f => f.Fitting(given[0].Dimension, 0, double.PositiveInfinity, $"in {given[0].Place}"))], mu, l);
    }

    /// <summary>The program whose losses so many learners meet.</summary>
    public static ObjectiveProgram ForLearners(Experiment experiment, int nodes, SetupOptions setup) =>
        Start(experiment, nodes, [setup.Sites?.Own[0] ?? 0], experiment.Runtime.Kind == RuntimeSettings.Sequential ? 1 : experiment.Runtime.Threads ?? Environment.ProcessorCount, setup);

    /// <summary>The error for <c>round-robin</c> where no GPU is listed.</summary>
    private static Exception WithoutGpu(string place) => CudaDevices.MayAppear
        ? new RunFailedException($"{place}: no GPU is ready, since nvidia-smi lists none; {DeviceFault.NotReady.Cure}")
        : InputException.At(place, $"'{ProgramSettings.RoundRobin}'", "devices such as [cuda:0, cuda:1], or cpu; nvidia-smi lists no GPU here, see 'gossip doctor'");

    private static ObjectiveProgram Start(
        Experiment experiment, int nodes, IReadOnlyList<int> asked, int threads, SetupOptions setup, int spare = 0)
    {
        bool isOnline = experiment.Problem.Program is null;
        ProgramSettings settings = experiment.Problem.Program ?? experiment.Problem.Stream!.Program!;
        string place = experiment.Place("problem", isOnline ? "stream.command" : "command");
        IReadOnlyList<string>? all = settings.Devices switch
        {
            [ProgramSettings.RoundRobin] => CudaDevices.All() is { Count: > 0 } gpus ? gpus : throw WithoutGpu(experiment.Place("problem", "devices")),
            ["auto"] => CudaDevices.All() is { Count: > 0 } gpus ? gpus : null,
            _ => settings.Devices,
        };
        IReadOnlyList<string>? devices = all is null ? null : experiment.OnlyMeasures ? [DeviceChoice.Cpu] : LocalRank.Share(all);
        setup.Begin($"{(experiment.Kept.Has(KeptProgram, node: null) ? "asking" : "starting")} {Name(settings)}");
        ProgramOptions options = new()
        {
            Command = settings.Command is [] ? throw InputException.At(place, "nothing", "a program, followed by its arguments") : settings.Command,
            Folder = setup.Sites is { IsInvited: true } ? Directory.GetCurrentDirectory() : experiment.Folder,
            Data = setup.Sites?.OwnData,
            Nodes = nodes,
            Seed = experiment.Seed,
            IsOnline = isOnline,
            NeedsExact = experiment.Method is Methods.Fits.LbfgsOptions,
            IsPrivate = experiment.HasSecretNoise,
            KeepsState = experiment.Profile.Local is { Optimizer: ProgramOptimizer, State: Methods.Federated.OptimizerState.Keep },
            Devices = [.. (devices ?? Enumerable.Repeat("cpu", nodes)).Take(Math.Min(threads, nodes))],
            SpareCopies = all is null ? spare : 0,
            Shares = all?.Count ?? 1,
            Patience = TimeSpan.FromSeconds(settings.Timeout),
            Log = setup.Log,
            Place = place,
        };
        ObjectiveProgram program = experiment.Kept.IsNone ? new(options, asked) : Kept(experiment.Kept, options, asked);
        string? taken = program.MeasureNames.FirstOrDefault(name => !Word().IsMatch(name) || (Column.IsKnown(name) && !s_shared.Contains(name)));
        if (taken is null) return program;
        program.Dispose();
        throw InputException.At(place, $"a measure called '{taken}'", Word().IsMatch(taken) ? $"another name, such as own_{taken}: every run has a column {taken}" : "letters, digits and underscores");
    }

    /// <summary>A member of a pool keeps its program from one set of nodes to the next, as long as that has room for them.</summary>
    private static ObjectiveProgram Kept(KeptParts kept, ProgramOptions options, IReadOnlyList<int> nodes)
    {
        if (kept.Has(KeptProgram, node: null) && !Running().CanServe(nodes, options.Devices.Count, kept.Most))
            kept.GiveUp(KeptProgram);
        if (!kept.Has(KeptProgram, node: null))
            kept.GiveUpProbes();
        ObjectiveProgram program = Running();
        program.Serve(nodes);
        return program;

        ObjectiveProgram Running() => kept.Of(KeptProgram, node: null, () => new ObjectiveProgram(options, nodes), started => [started]);
    }

    private static (double Mu, double L) Constants(Experiment experiment, IReadOnlyList<IObjective> objectives)
    {
        double mu = experiment.Problem.Mu ?? objectives.Min(f => f.Mu), l = experiment.Problem.L ?? objectives.Max(f => f.L);
        return mu <= l * (1 + 1e-12) ? (mu, l) : throw InputException.At(experiment.Source.Root.Place("problem"), $"mu {mu} above L {l}", "mu at most L");
    }

    public static IEnumerable<string> Notes(Experiment experiment, ObjectiveProgram program)
    {
        if (!program.IsRepeatable) yield return $"{Name(experiment.Problem.Program ?? experiment.Problem.Stream!.Program!)} answers the same gradient differently each time: this run cannot be repeated, and continues differently after an interruption";
    }

    private static string Name(ProgramSettings settings) => string.Join(' ', settings.Command);

    [GeneratedRegex("^[A-Za-z][A-Za-z0-9_]*$")]
    private static partial Regex Word();
}
