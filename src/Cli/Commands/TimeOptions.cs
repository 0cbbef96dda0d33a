using System.Collections.Immutable;
using System.CommandLine;
using System.Globalization;
using Gossip.Core;
using Gossip.Runs.Drawing;
using Gossip.Topology;

namespace Gossip.Cli.Commands;

/// <summary>The options that say how long gradients and exchanges take.</summary>
internal static class TimeOptions
{
    private static readonly (string Unit, double Milliseconds)[] Units = [("us", 1e-3), ("ms", 1), ("s", 1e3), ("min", 6e4)];

    private static readonly Option<string?> Gradient = new("--gradient") { Description = "The time of a gradient, such as 20ms; default 1ms.", HelpName = "TIME" };

    private static readonly Option<string?> Exchange = new("--exchange") { Description = "The time of an exchange without distance, such as 5ms; default 1ms.", HelpName = "TIME" };

    private static readonly Option<string?> Distance = new("--distance") { Description = "What a kilometre adds, or a unit of x and y; default 0.013ms a kilometre.", HelpName = "TIME" };

    private static readonly Option<string?> Parameters = new("--parameters") { Description = "The size of the model, for links with bandwidths. A message has 8 bytes for each parameter; default 1000.", HelpName = "N" };

    public static readonly Option<string?>[] All = [Gradient, Exchange, Distance, Parameters];

    /// <summary>What they say.</summary>
    public static ExchangeTimes Of(ParseResult parsed) => new(Milliseconds(parsed, Gradient), Milliseconds(parsed, Exchange) ?? 1, Milliseconds(parsed, Distance)) { Bytes = (long)sizeof(double) * Options.Whole(parsed, Parameters) };

    /// <summary>Refuses a file whose unread numbers may be times.</summary>
    public static GraphFile WithClearTimes(GraphFile file)
    {
        file.RequireClearTimes(Topology.Files.ReadingKeys.Options);
        return file;
    }

    /// <summary>The notes of a file, and those on how its links become times.</summary>
    public static IReadOnlyList<string> NotesOf(ParseResult parsed, GraphFile file) => [.. file.Notes, .. Of(parsed).RuleOf(file).Notes()];

    /// <summary>What a command's predicted unit of time assumes.</summary>
    public static string Assumptions(bool knowsGradients) => $"for DADAO's certified constants{(knowsGradients ? "" : " and gradients of 1 ms; --gradient gives yours, and widens the search")}";

    /// <summary>Some seconds for people.</summary>
    public static string Text(double seconds) => seconds < 1 ? $"{Display.Number(1e3 * seconds)} ms" : $"{Display.Number(seconds)} s";

    /// <summary>The times of a file's links, with a few words on them. Refuses options that do not change them.</summary>
    public static (ImmutableArray<double> Times, string Words) Of(ParseResult parsed, GraphFile file)
    {
        (ImmutableArray<double> times, string source) = Of(parsed).Read(file);
        RefuseIdle(parsed, source, other => other.Of(file).SequenceEqual(times));
        return (times, Words(times.Min(), times.Max(), source));
    }

    /// <summary>Refuses an option where another value of it <paramref name="changesNothing"/>.</summary>
    public static void RefuseIdle(ParseResult parsed, string source, Func<ExchangeTimes, bool> changesNothing)
    {
        ExchangeTimes model = Of(parsed);
        if (model.Bytes is not null && changesNothing(model with { Bytes = 2 * model.Bytes }))
            throw InputException.At(Parameters.Name, $"'{parsed.GetValue(Parameters)}'", $"no {Parameters.Name}, or links with a column such as bandwidth_mbps");
        foreach ((Option<string?> option, ExchangeTimes other) in ((Option<string?>, ExchangeTimes)[])[(Exchange, model with { Exchange = 2 * model.Exchange }), (Distance, model with { Distance = 2 * model.Distance })])
            if (parsed.GetValue(option) is { } given && changesNothing(other))
                throw InputException.At(option.Name, $"'{given}'", $"no {option.Name}: {(source == "" ? "the graph has no places or lengths" : $"{source} are used")}");
    }

    /// <summary>Times of exchanges in words.</summary>
    public static string Words(double least, double most, string source) =>
        $"an exchange takes {Display.Number(least)}{(most > least ? $" to {Display.Number(most)}" : "")} gradient{(least == 1 && most == 1 ? "" : "s")}{(source == "" ? "" : $", from {source}")}";

    /// <summary>A time such as 20ms or 0.5s; a plain number has the <paramref name="unit"/>, in milliseconds.</summary>
    public static double? Milliseconds(ParseResult parsed, Option<string?> option, double unit = 1)
    {
        if (parsed.GetValue(option) is not { } text) return null;
        (string name, double factor) = Units.FirstOrDefault(known => text.EndsWith(known.Unit, StringComparison.Ordinal), (Unit: "", Milliseconds: unit));
        return double.TryParse(text[..^name.Length], NumberStyles.Float, CultureInfo.InvariantCulture, out double value) && value * factor is >= 1e-9 and <= 1e9
            ? value * factor : throw InputException.At(option.Name, $"'{text}'", "a time above 0, such as 20ms or 0.5s");
    }
}
