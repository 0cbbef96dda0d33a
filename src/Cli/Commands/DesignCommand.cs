using System.CommandLine;
using Gossip.Core;
using Gossip.Experiments.Designs;
using Gossip.Runs.Results;
using Gossip.Sdp;
using Gossip.Sdp.Design;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip design</c>.</summary>
internal static class DesignCommand
{
    private static readonly Argument<string?> Graph = new("GRAPH") { Description = "A number of nodes, a table of places (x,y or lat,lon), candidate links, or a network: any generator or graph file. Leave it out with --seeds.", Arity = ArgumentArity.ZeroOrOne };

    private static readonly Option<string?> Effort = new("--effort") { Description = "About how long one core would search; default 30s.", HelpName = "TIME" };

    private static readonly Option<string?> Steps = new("--steps") { Description = "Or the number of steps. The same steps and seed give the same links.", HelpName = "N" };

    private static readonly Option<string?> Out = new("--out") { Description = "Write the links with rates and times, for graph: FILE.", HelpName = "FILE" };

    private static readonly Option<string?> Proof = new("--plan") { Description = "Write the plan with its proofs, for gossip verify-plan.", HelpName = "FILE" };

    private static readonly Option<string?> Svg = new("--svg") { Description = "Draw the links, on a map if the nodes have places.", HelpName = "FILE" };

    private static readonly Option<string?> Curve = new("--curve") { Description = "Design for smaller limits too, and draw the results against their price, or their number of links.", HelpName = "FILE" };

    private static readonly Option<string?> Sweep = new("--experiment") { Description = "Write a sweep that compares the design with the usual graphs by real runs.", HelpName = "FILE" };

    public static Command Create()
    {
        Command command = new("design", "Choose which links to build, and their rates, with a proof.") { Graph };
        foreach (Option option in (Option[])[.. DesignLimits.All, DesignQuestion.Among, .. TimeOptions.All, Effort, Steps, Options.Seed, Out, Proof, Svg, Curve, Sweep, Options.Json, .. Options.Reading, .. ClusterDesign.All]) command.Add(option);
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        if (parsed.GetValue(Graph) is not { } spec) return ClusterDesign.Run(parsed, question => Answer(parsed, () => question));
        ClusterDesign.Refuse(parsed, ClusterDesign.All, "GRAPH as well", "either GRAPH, or --seeds of a running cluster");
        return Answer(parsed, () => DesignQuestion.Of(parsed, spec)) is null ? ExitCode.Interrupted : ExitCode.Done;
    }

    /// <summary>Designs, writes and prints; null where it was interrupted.</summary>
    private static LinkDesign? Answer(ParseResult parsed, Func<DesignQuestion> ask)
    {
        string[] named = [.. ((Option<string?>[])[Out, Proof, Svg, Curve, Sweep]).Select(parsed.GetValue).OfType<string>()];
        if (named.Concat(((string?[])[parsed.GetValue(Graph), parsed.GetValue(DesignLimits.Keep)]).Where(File.Exists).Distinct()).GroupBy(path => Path.GetFullPath(path!)).FirstOrDefault(same => same.Count() > 1) is { } twice)
            throw InputException.At(twice.First()!, "the same file twice", "a file of its own for each output");
        (OutputFile? links, OutputFile? proof, OutputFile? drawn, OutputFile? curve, OutputFile? sweep) =
            (OutputFile.Of(parsed, Out, FileMark.Links), OutputFile.Of(parsed, Proof, FileMark.Plan), OutputFile.Of(parsed, Svg, FileMark.Picture), OutputFile.Of(parsed, Curve, FileMark.Picture), OutputFile.Of(parsed, Sweep, FileMark.DesignSweep));
        (int? steps, double? effort) = (Options.Whole(parsed, Steps), TimeOptions.Milliseconds(parsed, Effort, unit: 1000) / 1000);
        if (steps is not null && effort is not null) throw InputException.At(Steps.Name, $"{Effort.Name} as well", "one of them");
        DesignQuestion question = ProgressView.Watch("design", "reading", (_, _) => ask());
        Options.Tell(question.Notes);
        DesignProblem problem = question.Problem;

        using Signals signals = new();
        using ProgressView view = new();
        DesignOptions options = new(steps ?? DesignOptions.StepsIn(effort ?? 30, problem), Options.SeedOf(parsed)) { Stop = signals.Token, Timing = question.Timing };
        LinkDesign design = view.Show("design", "choosing links", told => LinkDesigner.Solve(problem, options with { Told = told }));
        DesignCurve? smaller = curve is null ? null : view.Show("design", "the curve", told => DesignCurve.Of(problem, design, options with { Told = told }));
        bool isStopped = signals.Token.IsCancellationRequested;
        if (isStopped) view.Note("interrupted: these are the best links so far");
        if (problem.Nodes > LinkDesigner.MostSearched) view.Note($"with more than {LinkDesigner.MostSearched} nodes there is no search: the links are drawn at random, and fast ones are preferred");
        string mark = question.HasAssumedTimes ? $"{Topology.GraphFile.AssumedTimes}\n" : "";
        links?.Write(mark + DesignFiles.Links(design.Plan.AtKappa, problem.Candidates, question.Gradient));
        proof?.Write(PlanFile.ToJson(design.Plan) + "\n");
        drawn?.Write(DesignFiles.Picture(design));
        curve?.Write(smaller!.Svg());
        sweep?.Write(path => DesignSweep.Write(path, design, problem.Candidates, question.Gradient ?? 1, mark));
        DesignFacts facts = DesignFacts.Of(problem, design, options, smaller);
        Console.Out.WriteLine(parsed.GetValue(Options.Json) ? facts.ToJson() : DesignText.Of(question, design, facts, named));
        return isStopped ? null : design;
    }
}
