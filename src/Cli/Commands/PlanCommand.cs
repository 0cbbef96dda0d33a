using System.Collections.Immutable;
using System.CommandLine;
using System.Globalization;
using Gossip.Core;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;
using Gossip.Sdp;
using Gossip.Sdp.Files;
using Gossip.Sdp.Mixing;
using Gossip.Topology;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip optimize-rates</c>.</summary>
internal static class PlanCommand
{
    private static readonly string[] Objectives = [.. Enum.GetNames<RateObjective>().Select(name => name.ToLowerInvariant()), .. Enum.GetValues<MixingObjective>().Select(MixingFile.Word)];

    private static readonly Option<string> Objective = new("--objective")
    {
        Description = "communications: smallest total rate with chi1*chi2 at most kappa; time: smallest load of the busiest node, likewise, or rates that are predicted to be faster; connectivity: largest lambda2 at unit total rate; resistance: smallest total resistance at unit total rate; fastest-mixing, fastest-averaging: the best weights for rounds, not negative or of any sign.",
        HelpName = string.Join('|', Objectives),
        DefaultValueFactory = _ => Objectives[0],
    };

    private static readonly Option<string> Kappa = new("--kappa")
    {
        Description = "The limit on chi1*chi2, for communications and time. DADAO is proven up to 0.5.",
        HelpName = "NUMBER",
        DefaultValueFactory = _ => "0.5",
    };

    private static readonly Option<string?> Costs = new("--costs")
    {
        Description = "The cost or time of an exchange on each edge: lines of i j cost. Default: the costs in the graph's file, or 1.",
        HelpName = "FILE",
    };

    private static readonly Option<string?> Caps = new("--caps") { Description = "Limits on edge rates: lines of i j rate.", HelpName = "FILE" };

    private static readonly Option<string?> Budgets = new("--budgets") { Description = "Limits on the total rate of nodes: lines of i rate.", HelpName = "FILE" };

    private static readonly Option<string> Gap = new("--gap")
    {
        Description = "The relative gap to the proven bound at which to stop.",
        HelpName = "NUMBER",
        DefaultValueFactory = _ => "1e-9",
    };

    private static readonly Option<string?> Out = new("--out") { Description = "Write the plan with its proof, for gossip verify-plan and for edge-rates: FILE.", HelpName = "FILE" };

    private static readonly Option<string?> Svg = new("--svg") { Description = "Draw uniform rates next to the planned rates.", HelpName = "FILE" };

    private static readonly Option<string?> Weights = new("--weights") { Description = "Write the weights of fastest-mixing or fastest-averaging as a table, for graph: FILE.", HelpName = "FILE" };

    public static Command Create()
    {
        Command command = new("optimize-rates", "Compute optimal edge rates for a graph by a semidefinite program (SDP), with a proof.")
        {
            Options.Graph, Objective, Kappa, Costs, Caps, Budgets, Gap, Options.Seed, Out, Weights, Svg, Options.Json,
        };
        foreach (Option<string?> option in Options.Reading.Concat(TimeOptions.All)) command.Add(option);
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        if (MixingFile.ObjectiveOf(parsed.GetValue(Objective)) is { } mixing) return Mix(parsed, mixing);
        RateObjective objective = ObjectiveOf(parsed.GetValue(Objective)!);
        if (parsed.GetValue(Weights) is { } table) throw InputException.At(Weights.Name, $"'{table}'", "--objective fastest-mixing or fastest-averaging; --out writes rates");
        double kappa = Options.Number(parsed, Kappa, "a finite number > 0", k => k > 0), gap = GapOf(parsed);
        OutputFile? written = OutputFile.Of(parsed, Out, FileMark.Plan), drawn = OutputFile.Of(parsed, Svg, FileMark.Picture);
        bool isTimed = objective == RateObjective.Time && parsed.GetValue(Costs) is null;
        if (!isTimed && TimeOptions.All.FirstOrDefault(option => parsed.GetValue(option) is not null) is { } idle) throw InputException.At(idle.Name, $"'{parsed.GetValue(idle)}'", "--objective time, and no --costs");
        string? times = null;
        PlanTiming? timing = null;
        (RateProgram program, IReadOnlyList<string> notes) = ProgressView.Watch("plan", "building the graph", (_, _) =>
        {
            GraphFile file = Options.Resolve(parsed);
            ImmutableArray<double> costs = parsed.GetValue(Costs) is { } path ? ValueFile.ReadCosts(path, file.Graph) : file.Costs ?? default;
            if (isTimed) file = TimeOptions.WithClearTimes(file);
            if (isTimed) (costs, times) = TimeOptions.Of(parsed, file);
            if (objective == RateObjective.Time) timing = PlanTimings.OfEqualNodes(file.Graph.Nodes, isTimed ? TimeOptions.Of(parsed).Gradient ?? file.Gradient : null);
            return (new RateProgram(file.Graph, objective, kappa, costs,
                parsed.GetValue(Caps) is { } caps ? ValueFile.ReadCaps(caps, file.Graph) : default,
                parsed.GetValue(Budgets) is { } budgets ? ValueFile.ReadBudgets(budgets, file.Graph) : default), isTimed ? TimeOptions.NotesOf(parsed, file) : [.. file.Notes, .. UnusedTimes(file)]);
        });
        Options.Tell(notes);

        using Signals signals = new();
        using ProgressView view = new();
        Plan plan = view.Show("plan", $"planning the rates of {program.Graph.Edges.Length} edges", told => RatePlanner.Solve(program, new(gap)
        {
            Progress = progress => told(PlanProgress.Words(progress)),
            Stop = signals.Token,
            LargeGap = Math.Min(parsed.GetResult(Gap) is { Implicit: false } ? gap : 1, new SolverOptions().LargeGap),
        }));
        if (timing is not null) plan = view.Show("plan", "choosing rates by their seconds", _ => FastestRates.Choose(plan, timing, new(gap) { Stop = signals.Token }));
        int code = Conclude(view, plan.Termination, plan.Gap, gap, "rates");
        written?.Write(PlanFile.ToJson(plan) + "\n");
        drawn?.Write(PlanPicture.Svg(plan));
        Console.Out.WriteLine(parsed.GetValue(Options.Json) ? PlanFacts.Of(plan, timing).ToJson() : PlanText.Of(plan, timing, times, parsed.GetValue(Out), parsed.GetValue(Svg)));
        return code;
    }

    /// <summary>Names the measured delays of a file, which only the objective time uses.</summary>
    private static IEnumerable<string> UnusedTimes(GraphFile file) => LinkTimes.MeasuredColumns(file with { Bandwidths = null }) is [_, ..] delays
        ? [$"{file.Graph.Name}: these rates do not use its {string.Join(" and ", delays)}; --objective time without --costs does"] : [];

    /// <summary>Weights for rounds, which know neither rates nor their limits.</summary>
    private static int Mix(ParseResult parsed, MixingObjective objective)
    {
        if (Options.Given(parsed, [Kappa, Costs, Caps, Budgets, Svg, .. TimeOptions.All]) is { } idle)
            throw new InputException($"{idle.Name} does not apply to {MixingFile.Word(objective)}; it belongs to the objectives for rates");
        double gap = GapOf(parsed);
        OutputFile? written = OutputFile.Of(parsed, Out, FileMark.Plan), table = OutputFile.Of(parsed, Weights, FileMark.Weights);
        GraphFile file = ProgressView.Watch("plan", "building the graph", (_, _) => Options.Resolve(parsed));
        Options.Tell(file.Notes);

        using Signals signals = new();
        using ProgressView view = new();
        MixingPlan plan = view.Show("plan", $"planning the weights of {file.Graph.Edges.Length} edges", told => MixingPlanner.Solve(file.Graph, objective, new(gap)
        {
            Progress = progress => told(PlanProgress.Words(progress)),
            Stop = signals.Token,
        }));
        int code = Conclude(view, plan.Termination, plan.Gap, gap, "weights");
        written?.Write(MixingFile.ToJson(plan) + "\n");
        table?.Write(MixingFile.ToTable(plan));
        Console.Out.WriteLine(parsed.GetValue(Options.Json) ? MixingFile.ToJson(plan, withDual: false) : MixingText.Of(plan, parsed.GetValue(Out), parsed.GetValue(Weights)));
        return code;
    }

    private static double GapOf(ParseResult parsed) => Options.Number(parsed, Gap, "a number above 0 and below 1", g => g is > 0 and < 1);

    /// <summary>Notes a gap that was not reached, and gives the exit code.</summary>
    private static int Conclude(ProgressView view, Termination end, double reached, double gap, string what)
    {
        bool isStopped = end == Termination.Stopped;
        if (isStopped || reached > gap && end != Termination.Fastest) view.Note(string.Create(CultureInfo.InvariantCulture, $"{(isStopped ? $"interrupted: these are the best {what} so far; " : "")}the gap reached is {reached:G3}, not {gap}"));
        return isStopped ? ExitCode.Interrupted : ExitCode.Done;
    }

    private static RateObjective ObjectiveOf(string word) =>
        Objectives.Contains(word) ? Enum.Parse<RateObjective>(word, ignoreCase: true)
        : throw InputException.At("--objective", $"'{word}'", $"one of {string.Join(", ", Objectives)}{Nearest.Hint(word, Objectives)}");
}
