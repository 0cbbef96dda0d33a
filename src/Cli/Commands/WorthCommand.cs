using System.CommandLine;
using Gossip.Experiments.Worth;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip worth</c>.</summary>
internal static class WorthCommand
{
    private static readonly Argument<string> Folder = new("DIR") { Description = "The folder of a run that has reached its optimum, or has trained a network." };
    private static readonly Option<string?> Validation = new("--validation") { Description = "Rows with checked labels to judge by; default: the run's problem.test.", HelpName = "FILE" };
    private static readonly Option<bool> Retrain = new("--retrain") { Description = "Check the estimates: train without each node in turn, with all rows in one place." };
    private static readonly Option<string?> Curvature = new("--curvature") { Description = "For networks: another record.curvature, which approximates the inverse Hessian.", HelpName = "VALUE" };

    public static Command Create()
    {
        Command command = new("worth", "Estimate what each node and each row contributes to a trained model.") { Folder, Validation, Retrain, Curvature, Options.Json };
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        string folder = parsed.GetValue(Folder)!;
        Options.RefuseAsArgument(folder, parsed.CommandResult.Command);
        WorthReport report = ProgressView.Watch("worth", "reading", (told, stop) => Valuation.Of(folder, new(parsed.GetValue(Validation), parsed.GetValue(Retrain), told, stop) { Curvature = parsed.GetValue(Curvature) }));
        Options.Tell([.. report.Notes, .. report.PrivateNotes]);
        Console.Out.WriteLine(parsed.GetValue(Options.Json) ? report.ToJson() : string.Join('\n', Lines(report, folder)));
        return ExitCode.Done;
    }

    private static IEnumerable<string> Lines(WorthReport report, string folder)
    {
        int width = report.Table().Max(cells => cells[0].Length);
        yield return $"{report.Name}: validation loss {NumberFormat.Number(report.ValidationLoss)} on {report.ValidationRows} rows; changes are estimates of first order";
        foreach (string[] cells in report.Table()) yield return $"  {cells[0].PadRight(width)}{string.Concat(cells.Skip(1).Select(cell => cell.PadLeft(17)))}";
        yield return report.Outcome;
        yield return report.Advice;
        yield return $"report: {Execution.Shown(Path.Combine(folder, WorthFiles.Page))}";
        yield return $"for each node alone: {Execution.Shown(Path.Combine(folder, WorthFiles.Private))}";
    }
}
