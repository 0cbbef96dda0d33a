using System.CommandLine;
using Gossip.Objectives.Models;
using Gossip.Runs.Building;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip predictor</c>: the model behind <c>gossip.load</c> in Python, which starts it.</summary>
internal static class PredictorCommand
{
    private static readonly Argument<string> Model = new("MODEL") { Description = "The folder of a run, or its model.json." };

    public static Command Create()
    {
        Command command = new("predictor", "Predict rows for the program that has started this process.") { Model };
        command.Hidden = true;
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        PipedModel.Serve(() => TrainedModels.Read(parsed.GetValue(Model)!), Console.OpenStandardInput(), Console.OpenStandardOutput());
        return ExitCode.Done;
    }
}
