using System.CommandLine;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Trust;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Results;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip audit</c>.</summary>
internal static class AuditCommand
{
    private static readonly Argument<string> File = new("FILE") { Description = "An experiment with privacy, or the folder of its run." };
    private static readonly Option<int?> Canaries = new("--canaries") { Description = "The number of made-up rows or clients. Default: 1000.", HelpName = "N" };
    private static readonly Option<string?> Fault = new("--fault") { Description = "Plant a mistake that the audit must find: clip-of-mean or seeded-noise. Writes to runs/<name>-NAME.", HelpName = "NAME" };

    public static Command Create()
    {
        Command command = new("audit", "Run a private experiment and attack it, for a lower bound on epsilon. Writes to runs/<name>-audit.") { File, Canaries, Fault, Execution.Set, Execution.Out, Execution.Json };
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        string file = parsed.GetValue(File)!;
        Options.RefuseAsArgument(file, parsed.CommandResult.Command);
        Experiment experiment = Experiment.Read(Directory.Exists(file) ? Path.Combine(file, RunFolder.Experiment) : file, parsed.GetValue(Execution.Set) ?? []);
        AuditOptions audit = new(parsed.GetValue(Canaries) ?? new AuditOptions().Canaries, parsed.GetValue(Fault) switch
        {
            null => AuditFault.None,
            "clip-of-mean" => AuditFault.ClipOfMean,
            "seeded-noise" => AuditFault.SeededNoise,
            var other => throw InputException.At("--fault", $"'{other}'", "clip-of-mean or seeded-noise"),
        });
        int code = Execution.Run(audit.Of(experiment), parsed.GetValue(Execution.Out) ?? Path.Combine("runs", $"{experiment.Name}-{parsed.GetValue(Fault) ?? "audit"}"), resume: false, parsed.GetValue(Execution.Json), parsed.GetValue(App.Verbose));
        if (code == ExitCode.Interrupted) Console.Error.WriteLine("note: a resumed run has no audit; for that, start 'gossip audit' again");
        return code;
    }
}
