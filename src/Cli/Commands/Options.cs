using System.CommandLine;
using System.Globalization;
using Gossip.Core;
using Gossip.Topology;

namespace Gossip.Cli.Commands;

/// <summary>What the commands' options share.</summary>
internal static class Options
{
    public static readonly Argument<string> Graph = new("GRAPH") { Description = "A generator such as ring:16 or geometric:64,r=0.25 (gossip list graphs), or a file: an edge list, GraphML, GML, GEXF, DOT, a matrix and others." };

    public static readonly Option<string> Seed = new("--seed")
    {
        Description = "The seed of random graphs and searches.",
        HelpName = "N",
        DefaultValueFactory = _ => "1",
    };

    /// <summary>How a file's network becomes a graph, as the keys of an experiment's section <c>graph</c> say it too.</summary>
    public static readonly Option<string?>[] Reading =
    [
        .. Catalogue
            .Section(typeof(GraphReading))
            .Keys.Select(key => new Option<string?>($"--{key.Name}")
            {
                Description = Sentence(key.Facts.Meaning),
                HelpName = string.Join('|', key.Options ?? [IsList(key) ? "NAME,NAME" : "NAME"]),
            }),
    ];

    public static readonly Option<bool> Json = new("--json") { Description = "Print one JSON object." };

    /// <summary>The connected graph that the argument names.</summary>
    public static GraphFile Resolve(ParseResult parsed) => Resolve(parsed, parsed.GetValue(Graph)!, isPart: false);

    /// <summary>The graph of a generator or a file, which need not be connected where it <paramref name="isPart"/>.</summary>
    public static GraphFile Resolve(ParseResult parsed, string spec, bool isPart)
    {
        RefuseAsArgument(spec, parsed.CommandResult.Command);
        return GraphSpec.Resolve(
            spec,
            SeedOf(parsed),
            Environment.CurrentDirectory,
            reading: (GraphReading)Catalogue.Section(typeof(GraphReading)).Make(key => Word(parsed, key)),
            isPart: isPart
        );
    }

    /// <summary>What <see cref="Seed"/> was given.</summary>
    public static ulong SeedOf(ParseResult parsed) => ulong.TryParse(parsed.GetValue(Seed), NumberStyles.None, CultureInfo.InvariantCulture, out ulong seed) ? seed
        : throw InputException.At("--seed", $"'{parsed.GetValue(Seed)}'", "a whole number from 0 to 2^64 - 1");

    /// <summary>The first of some options that was given, or null.</summary>
    public static Option? Given(ParseResult parsed, IEnumerable<Option> options) => options.FirstOrDefault(option => parsed.GetResult(option) is { Implicit: false });

    /// <summary>The whole number that an option was given, or null.</summary>
    public static int? Whole(ParseResult parsed, Option<string?> option) => parsed.GetValue(option) is not { } text ? null
        : int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int count) && count > 0 ? count
        : throw InputException.At(option.Name, $"'{text}'", "a whole number ≥ 1");

    /// <summary>The word that an option was given, which is one of those in its help; or null.</summary>
    public static string? Word(ParseResult parsed, Option<string?> option)
    {
        string[] words = option.HelpName!.Split('|');
        return parsed.GetValue(option) is not { } word ? null : words.Contains(word) ? word : throw InputException.At(option.Name, $"'{word}'", $"one of {string.Join(", ", words)}{Nearest.Hint(word, words)}");
    }

    /// <summary>Tells what the user should know, a line each.</summary>
    public static void Tell(IEnumerable<string> notes)
    {
        using ProgressView view = new();
        foreach (string note in notes) view.Note(note);
    }

    /// <summary>The finite number that an option was given.</summary>
    public static double Number(ParseResult parsed, Option<string> option, string expected, Func<double, bool> allowed)
    {
        string text = parsed.GetValue(option)!;
        return double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double value) && double.IsFinite(value) && allowed(value)
            ? value : throw InputException.At(option.Name, $"'{text}'", expected);
    }

    /// <summary>The word that an option of <see cref="Reading"/> was given; null where it was not.</summary>
    private static object? Word(ParseResult parsed, Key key)
    {
        Option<string?> option = Reading.First(each => each.Name == $"--{key.Name}");
        if (IsList(key)) return parsed.GetValue(option)?.Split(',', StringSplitOptions.TrimEntries);
        return !key.Type.IsEnum ? (key.Options is null ? parsed.GetValue(option) : Word(parsed, option))
            : Word(parsed, option) is { } word ? Enum.Parse(key.Type, word, ignoreCase: true)
            : null;
    }

    private static bool IsList(Key key) => key.Type == typeof(IReadOnlyList<string>);

    private static string Sentence(string meaning) => $"{char.ToUpperInvariant(meaning[0])}{meaning[1..]}.";

    /// <summary>What <c>--threads</c> was given, or null.</summary>
    public static int? Threads(string? threads) => threads is null ? null
        : int.TryParse(threads, NumberStyles.None, CultureInfo.InvariantCulture, out int count) && count > 0 ? count
        : throw InputException.At("--threads", $"'{threads}'", "a whole number ≥ 1");

    /// <summary>Tells a misspelt option that was taken for an argument.</summary>
    public static void RefuseAsArgument(string? argument, Command command)
    {
        if (argument is null || !argument.StartsWith('-')) return;
        throw new InputException($"unknown option '{argument}'{Nearest.Hint(argument, command.Options.Select(o => o.Name))}; see gossip {command.Name} --help");
    }
}
