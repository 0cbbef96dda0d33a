using System.CommandLine;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Results;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip run</c>.</summary>
internal static class RunCommand
{
    private static readonly Argument<string?> File = new("FILE")
    {
        Description = "The experiment file, or a table. Optional with --resume.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private static readonly Option<string?> Resume = new("--resume")
    {
        Description = "Continue the interrupted run in a folder.",
        HelpName = "DIR",
    };

    private static readonly Option<string?> Threads = new("--threads")
    {
        Description = "Threads of the actors runtime. Default: one per processor.",
        HelpName = "N",
    };

    public static Command Create()
    {
        Command command = new("run", "Run an experiment and write its numbers, picture and report to a folder.")
        {
            File, TableArgument.Target, Execution.Set, Execution.Out, Execution.Replace, Resume, Threads, Execution.Json,
        };
        foreach (NodeOption option in SiteSettings.All) command.Add(option.Option);
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        string? resume = parsed.GetValue(Resume), file = parsed.GetValue(File), output = parsed.GetValue(Execution.Out);
        Options.RefuseAsArgument(file, parsed.CommandResult.Command);
        if (file is null && resume is null) throw InputException.At("gossip run", "no file", "an experiment file, such as examples/quickstart.yaml");
        if (resume is not null && output is not null && Path.GetFullPath(resume) != Path.GetFullPath(output))
            throw InputException.At("--out", $"'{output}' with --resume {resume}", "one of them: a run resumes in its own folder");

        file ??= Path.Combine(resume!, RunFolder.Experiment);
        string[] changes = [.. parsed.GetValue(Execution.Set) ?? [], .. ThreadsAsChange(parsed.GetValue(Threads))];
        (bool replace, bool json) = (parsed.GetValue(Execution.Replace), parsed.GetValue(Execution.Json));
        if (!TableArgument.IsTable(parsed, file) && LearnerComparison.Read(file, changes) is { } several)
            return ComparisonText.Run(several, resume ?? output ?? Path.Combine("runs", several.Name), resume is not null, replace, json);
        Experiment experiment = TableArgument.Read(parsed, file, changes.Select(Change.OfOption));
        if (!experiment.Serves && SiteSettings.All.FirstOrDefault(option => parsed.GetValue(option.Option) is not null) is { } unused)
            throw InputException.At(unused.Option.Name, "a run that serves nothing", "problem.stream.input: http as well; 'gossip dashboard' shows other runs");
        using ServicePage? page = experiment is { Serves: true, Graph.Specs.Count: 0 } ? new(experiment, SiteSettings.OrDefault(parsed)) : null;
        string folder = resume ?? output ?? Path.Combine("runs", experiment.Name);
        bool verbose = parsed.GetValue(App.Verbose);
        return Execution.Run(
            experiment, folder, resume is not null, json, verbose, services: page?.Services, board: page?.Board, replace: replace);
    }

    private static string[] ThreadsAsChange(string? threads) => Options.Threads(threads) is { } count ? [$"runtime.threads={count}"] : [];
}
