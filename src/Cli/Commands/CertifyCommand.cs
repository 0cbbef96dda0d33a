using System.CommandLine;
using Gossip.Core;
using Gossip.Sdp;
using Gossip.Sdp.Files;
using Gossip.Sdp.Proof;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip verify-plan</c>.</summary>
internal static class CertifyCommand
{
    private static readonly Argument<string> File = new("PLAN") { Description = "A plan written by gossip optimize-rates --out, or by gossip design --plan." };

    public static Command Create()
    {
        Command command = new("verify-plan", "Check a plan by its edges and its stored proof, without the SDP solver.") { File, Options.Json };
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        string path = parsed.GetValue(File)!;
        Options.RefuseAsArgument(path, parsed.CommandResult.Command);
        List<string> contradictions = [];
        CertifyFacts facts = ProgressView.Watch("certify", "reading", (told, _) =>
        {
            string json = InputFile.Text(path, "a plan");
            if (MixingFile.Parse(json, path, contradictions) is { } weights)
                return CertifyFacts.Of(path, MixingFile.Word(weights.Objective), weights.Graph, MixingCertificate.Check(weights), contradictions);
            Plan plan = PlanFile.Parse(json, path, contradictions);
            told($"checking {plan.Program.Graph.Edges.Length} edges");
            return CertifyFacts.Of(path, plan.Program.Objective.ToString().ToLowerInvariant(), plan.Program.Graph, Certificate.Check(plan), contradictions);
        });
        Console.Out.WriteLine(parsed.GetValue(Options.Json) ? facts.ToJson() : facts.ToText());
        foreach (string complaint in facts.Complaints) Console.Error.WriteLine($"error: {path}: {complaint}");
        return facts.Holds ? ExitCode.Done : ExitCode.Failed;
    }
}
