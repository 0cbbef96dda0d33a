using System.CommandLine;
using System.Globalization;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Preparation;
using Gossip.Experiments.Inspection;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Resolving;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip new</c>.</summary>
internal static class NewCommand
{
    private static readonly Argument<string?> Data = new("DATA") { Description = "The data file, or a folder with a file for each node.", Arity = ArgumentArity.ZeroOrOne };

    private static readonly Option<string?> Network = new("--network")
    {
        Description =
            "A graph such as ring:8 or a graph file, server:8 for a server with 8 clients, or pool for machines that come and go.",
        HelpName = "GRAPH",
    };

    private static readonly Option<string?> Method = new("--method") { Description = "A method of 'gossip list methods', such as dadao, async-fedavg or sea-omd. Default: the fastest way to the model of the pooled rows.", HelpName = "NAME" };

    private static readonly Option<string?> Use = new("--purpose")
    {
        Description =
            "predictions, the default, fills gaps and adds a penalty. estimates fits the complete rows without one, as R does. "
            + "paper takes the objective as it is written.",
        HelpName = "predictions|estimates|paper",
    };

    private static readonly Option<string?> Time = new("--time") { Description = "When the run stops; a node takes about one gradient in a time of 1.", HelpName = "T" };

    private static readonly Option<string?> Out = new("--out") { Description = "The experiment file. Default: the name of the data with .yaml, in the current folder.", HelpName = "FILE.yaml" };

    public static Command Create()
    {
        Command command = new(
            "new",
            "Write an experiment file for your data, with its defaults as comments. On a terminal, it asks for the target."
        )
        {
            Data,
            TableArgument.Target,
            Use,
            Network,
            Method,
            Time,
            Out,
            Execution.Set,
        };
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        string data = parsed.GetValue(Data) ?? Ask("Which file has the data?") ?? throw InputException.At("DATA", "nothing", "a data file, such as examples/data/digits.csv");
        Options.RefuseAsArgument(data, parsed.CommandResult.Command);
        string path = parsed.GetValue(Out) ?? $"{Path.GetFileName(Path.TrimEndingDirectorySeparator(data)).Split('.')[0]}.yaml", folder = Path.GetDirectoryName(Path.GetFullPath(path))!;
        if (File.Exists(path)) throw InputException.At("--out", $"'{path}', which exists", "another name, or no such file");
        _ = DataSource.Find(data);
        Change[] changes = [.. (parsed.GetValue(Execution.Set) ?? []).Select(Change.OfOption)];
        bool hasTarget = changes.Any(change => change.Path == "problem.target");
        string? target = parsed.GetValue(TableArgument.Target)
            ?? (hasTarget ? null : Ask("Which column is to be predicted?", () => ColumnsOf(data, changes)));
        FirstExperiment first = new(Path.GetRelativePath(folder, Path.GetFullPath(data)), target, parsed.GetValue(Network) ?? "")
        {
            Time = TimeOf(parsed),
            Method = parsed.GetValue(Method) ?? FirstExperiment.MethodIn(changes),
            Purpose = Options.Word(parsed, Use),
            Changes = parsed.GetValue(Execution.Set) ?? [],
        };
        (string text, _, string[] notes) = Write(first, path, CommandLine(parsed));
        Options.Tell(notes);
        Directory.CreateDirectory(folder);
        AtomicFile.Write(path, text);
        Console.Out.Write($"{text}\nwritten to {path}\n");
        if (first.IsForPool)
            Console.Out.Write(
                "With a folder /shared that all machines see, run this once:\n  gossip secret --out /shared/secret.txt\n"
                    + $"Then run this on each machine:\n  {FirstPool.Command(ShellWord.Of(path))}\n"
            );
        return ExitCode.Done;
    }

    /// <summary>Writes the text of the file, and asks somebody at a terminal what the data leave open.</summary>
    private static (string Text, Experiments.Experiment Written, string[] Notes) Write(FirstExperiment first, string path, string command)
    {
        Survey? survey = null;
        try
        {
            return ProgressView.Watch("new", "reading the data", (told, stop) => first.Write(path, survey = new(new(told, stop))));
        }
        catch (InputException) when (survey?.OpenQuestion is { } question)
        {
            string change = Choose(question) ?? throw question.Refusal(first.Data, each => $"{command} --set {ShellWord.Of(each)}");
            return Write(first with { Changes = [.. first.Changes, change] }, path, command);
        }
    }

    private static double? TimeOf(ParseResult parsed) =>
        parsed.GetValue(Time) is not { } time ? null
        : double.TryParse(time, NumberStyles.Float, CultureInfo.InvariantCulture, out double end) && end > 0 ? end
        : throw InputException.At("--time", $"'{time}'", "a number above 0");

    /// <summary>The change that somebody at a terminal chooses; null for an empty answer, and where nobody is there.</summary>
    private static string? Choose(DataQuestion question)
    {
        string[] meanings = [.. question.Answers.Select(answer => answer.Meaning)];
        while (
            Ask(
                Core.Texts.ControlCharacters.Show(
                    $"The data have {question.Found}. Which is meant: {string.Join(" or ", meanings)}?"
                )
            )
                is { } typed
        )
            if (Array.Find(question.Answers, answer => answer.Meaning.Equals(typed, StringComparison.OrdinalIgnoreCase)) is { } chosen)
                return chosen.Change;
        return null;
    }

    private static string CommandLine(ParseResult parsed) =>
        string.Join(' ', parsed.Tokens.Select(token => ShellWord.Of(token.Value)).Prepend("gossip"));

    /// <summary>All columns, the usual one first.</summary>
    private static string ColumnsOf(string data, Change[] changes)
    {
        IReadOnlyList<FileColumn> columns = DataInspection
            .Of(data, changes.Where(change => change.Path is "problem.sheet" or "problem.header" or "problem.encoding"), new())
            .Columns;
        return string.Join(", ", columns.OrderBy(column => column.Role == "target" ? 0 : 1).Select(column => column.Name));
    }

    /// <summary>Asks somebody at a terminal; null for an empty answer, and where nobody is there. The first of the usual answers is taken then.</summary>
    private static string? Ask(string question, Func<string>? usual = null)
    {
        if (Console.IsInputRedirected) return null;
        Console.Error.Write($"{question}{(usual is null ? "" : $" [{usual()}]")} ");
        return UnicodeConsole.ReadLine()?.Trim() is { Length: > 0 } answer ? answer : null;
    }
}
