using System.CommandLine;
using System.Globalization;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Preparation;
using Gossip.Experiments.Inspection;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Support;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip new</c>.</summary>
internal static class NewCommand
{
    private static readonly Argument<string?> Data = new("DATA") { Description = "The data file, or a folder with a file for each node.", Arity = ArgumentArity.ZeroOrOne };

    private static readonly Option<string?> Target = new("--target") { Description = "The column to predict.", HelpName = "COLUMN" };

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
            "estimates fits the complete rows without a penalty, as R does; predictions adds a penalty, fills gaps and holds out "
            + "test rows. Default: estimates if newton is chosen and enough rows are complete.",
        HelpName = "estimates|predictions",
    };

    private static readonly Option<string?> Time = new("--time") { Description = "When the run stops; a node takes about one gradient in a time of 1.", HelpName = "T" };

    private static readonly Option<string?> Out = new("--out") { Description = "The experiment file. Default: the name of the data with .yaml, in the current folder.", HelpName = "FILE.yaml" };

    /// <summary>For <c>gossip.fit</c> in Python: one process writes the file, runs it into this folder, and prints JSON.</summary>
    private static readonly Option<string?> RunInto = new("--run-into") { Hidden = true };
    private static readonly Option<bool> Replace = new("--replace") { Hidden = true };

    public static Command Create()
    {
        Command command = new(
            "new",
            "Write an experiment file for your data, with comments. On a terminal, it asks for what you leave out."
        )
        {
            Data,
            Target,
            Use,
            Network,
            Method,
            Time,
            Out,
            Execution.Set,
            RunInto,
            Replace,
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
        string? target = parsed.GetValue(Target)
            ?? (Given("problem.target") is not null ? null : Ask("Which column is to be predicted?", () => ColumnsOf(data, changes)));
        ModelUse? purpose = parsed.GetValue(Use) is not { } named ? AskForPurpose()
            : PurposeOf(named) ?? throw InputException.At("--purpose", $"'{named}'", "estimates or predictions");
        string? method = parsed.GetValue(Method)
            ?? Given("method.name")
            ?? (Given("method") is { } word && !word.Contains('{') ? word : null);
        FirstExperiment first = new(Path.GetRelativePath(folder, Path.GetFullPath(data)), target, parsed.GetValue(Network) ?? "", 1)
        {
            Method = method,
            Purpose = purpose,
            IsRunAtOnce = parsed.GetValue(RunInto) is not null,
            Changes = parsed.GetValue(Execution.Set) ?? [],
        };
        DataSource source = first.FindFiles(path);
        string usual = FirstMethod.UsualNetwork(method, source.PerNode ? source.Files.Count : 8, source.PerNode);
        const string OfNetwork = "Which graph connects the nodes? server:8 is a server with 8 clients, and pool is a pool of machines.";
        string network = parsed.GetValue(Network) ?? Ask(OfNetwork, () => usual) ?? usual;
        string time = parsed.GetValue(Time) ?? Ask("At what time does the run stop?", () => "1000") ?? "1000";
        if (!double.TryParse(time, NumberStyles.Float, CultureInfo.InvariantCulture, out double end) || !(end > 0)) throw InputException.At("--time", $"'{time}'", "a number above 0");

        first = first with { Network = network, Time = end, HasUsualTime = parsed.GetValue(Time) is null && time == "1000" };
        // A kept table is parsed only once, but is held twice.
        bool isSmall = source.Files.Sum(file => new FileInfo(file).Length) < Capacity.Bytes / 16;
        ReadCache? tables = first.IsRunAtOnce || isSmall ? new() : null;
        FirstProblem problem = Describe();
        while (problem.Question is { } question && Choose(question) is { } change)
        {
            first = first with { Changes = [.. first.Changes, change] };
            problem = Describe();
        }
        if (problem.Question is { Evident: null } open)
            throw open.Refusal(data, change => $"{CommandLine(parsed)} --set {ShellWord.Of(change)}");
        (string text, string[] decisions) = ProgressView.Watch("new", "preparing the rows", (told, stop) =>
            first.Write(problem, path, new(told, stop) { Cache = tables })
        );
        Options.Tell(decisions);
        Directory.CreateDirectory(folder);
        AtomicFile.Write(path, text);
        if (parsed.GetValue(RunInto) is { } results)
        {
            Experiments.Experiment written = Experiments.Experiment.Read(path);
            bool replace = parsed.GetValue(Replace);
            return Execution.Run(written, results, resume: false, json: true, verbose: false, parsed: tables, replace: replace);
        }
        Console.Out.Write($"{text}\nwritten to {path}\n");
        if (first.IsForPool)
            Console.Out.Write(
                "With a folder /shared that all machines see, run this once:\n  gossip secret --out /shared/secret.txt\n"
                    + $"Then run this on each machine:\n  {FirstPool.Command(ShellWord.Of(path))}\n"
            );
        return ExitCode.Done;

        string? Given(string key) => changes.Where(change => change.Path == key).Select(change => change.Value.Trim()).LastOrDefault();

        FirstProblem Describe() =>
            ProgressView.Watch("new", "reading the data", (told, stop) => first.Describe(path, new(told, stop) { Cache = tables }));
    }

    /// <summary>The change that somebody at a terminal chooses; null for an empty answer, and where nobody is there.</summary>
    private static string? Choose(DataQuestion question)
    {
        string[] meanings = [.. question.Answers.Select(answer => answer.Meaning)];
        string usual = question.Evident is { } evident ? $" [{evident.Meaning}]" : "";
        while (
            Ask(
                Core.Texts.ControlCharacters.Show(
                    $"The data have {question.Found}. Which is meant: {string.Join(" or ", meanings)}?{usual}"
                )
            )
                is { } typed
        )
            if (Array.Find(question.Answers, answer => answer.Meaning.Equals(typed, StringComparison.OrdinalIgnoreCase)) is { } chosen)
                return chosen.Change;
        return null;
    }

    /// <summary>The purpose that somebody at a terminal chooses; null for an empty answer, and where nobody is there.</summary>
    private static ModelUse? AskForPurpose()
    {
        while (Ask("Do you need estimates with standard errors, or predictions of new rows? [as the rows allow]") is { } typed)
            if (PurposeOf(typed) is { } chosen)
                return chosen;
        return null;
    }

    private static ModelUse? PurposeOf(string word) =>
        word.ToLowerInvariant() switch
        {
            "estimates" => ModelUse.Estimates,
            "predictions" => ModelUse.Predictions,
            _ => null,
        };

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
