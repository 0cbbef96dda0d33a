using System.CommandLine;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Methods;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Running;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip forecast</c>.</summary>
internal static class ForecastCommand
{
    private static readonly Argument<string> File = new("FILE") { Description = "The experiment file." };

    public static Command Create()
    {
        Command command = new("forecast", "Predict how fast an experiment converges, and when it diverges, without running it.") { File, Execution.Set, Options.Json };
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        string file = parsed.GetValue(File)!;
        Options.RefuseAsArgument(file, parsed.CommandResult.Command);
        Experiment experiment = Experiment.Read(file, parsed.GetValue(Execution.Set) ?? []);
        if (experiment.Privacy is not null) return RunPrivate(experiment, parsed.GetValue(Options.Json));
        if (experiment.Method is not GossipOptions)
            throw InputException.At(experiment.Place("method", "name"), $"'{experiment.Method.Name}'", "a gossip method on a graph: federated and online methods have no predictions, and newton and lbfgs need none");
        ForecastFacts facts = ProgressView.Watch(experiment.Name, "reading", (told, stop) =>
        {
            GossipSetup setup = GossipSetup.Of(experiment, new() { OnlyPredicts = true, Told = told, Stop = stop });
            told("predicting");
            return ForecastFacts.Of(setup, told, stop);
        });
        using ProgressView view = new();
        foreach (string note in facts.Notes) view.Note(note);
        Console.Out.WriteLine(parsed.GetValue(Options.Json) ? facts.ToJson() : facts.ToText());
        return ExitCode.Done;
    }

    private static int RunPrivate(Experiment experiment, bool asJson)
    {
        PrivateForecast facts = ProgressView.Watch(experiment.Name, "reading", (told, stop) =>
        {
            using Setup setup = Setup.Of(experiment, new() { OnlyPredicts = true, Told = told, Stop = stop });
            told("predicting");
            return PrivateForecast.Of(setup);
        });
        Options.Tell(facts.Notes);
        Console.Out.WriteLine(asJson ? facts.ToJson() : facts.ToText());
        return ExitCode.Done;
    }
}
