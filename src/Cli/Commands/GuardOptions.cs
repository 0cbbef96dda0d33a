using System.CommandLine;
using System.Globalization;
using Gossip.Core;
using Gossip.Objectives.Shares;

namespace Gossip.Cli.Commands;

/// <summary>The options by which a site limits what leaves it.</summary>
internal static class GuardOptions
{
    public static Option<string[]> Columns { get; } =
        new("--columns") { Description = "The only columns that may leave this site, with commas between them.", HelpName = "NAMES" };

    public static Option<string> MinCount { get; } =
        new("--min-count")
        {
            Description =
                "Refuse a category, a cell by outcome or a difference between models with fewer rows, and a mean that one row dominates. Default: warn below 5.",
            HelpName = "N",
        };

    public static Option<string[]> AllowIds { get; } =
        new("--allow-ids") { Description = "Columns that may leave although most of their levels have very few rows.", HelpName = "NAMES" };

    public static SiteGuards Of(ParseResult parsed) =>
        new()
        {
            MinCount = parsed.GetValue(MinCount) is { } text ? Count(text) : null,
            Columns = parsed.GetResult(Columns) is { Implicit: false } ? Names(parsed, Columns) : null,
            AllowedIds = Names(parsed, AllowIds),
        };

    /// <summary>Asks the person at a terminal whether to go on after warnings. Without a terminal, the site goes on.</summary>
    /// <exception cref="InputException">The person has declined.</exception>
    public static void Confirm(Action<string> tell)
    {
        if (Console.IsInputRedirected || Console.IsErrorRedirected)
            return;
        tell("Press y to send these sums, or another key to stop. With --min-count N, this site decides without asking.");
        if (Console.ReadKey(intercept: true).KeyChar is not ('y' or 'Y'))
            throw new InputException("you have declined, and nothing has been sent; merge rare categories, or drop their columns");
    }

    private static int Count(string text) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out int count) && count > 0
            ? count
            : throw InputException.At(MinCount.Name, $"'{text}'", "a number of rows, 1 or more");

    /// <summary>An option's names. A value also counts whole, since a column's name may have a comma.</summary>
    private static string[] Names(ParseResult parsed, Option<string[]> option) =>
        [.. (parsed.GetValue(option) ?? []).SelectMany(names => names.Split(',', StringSplitOptions.TrimEntries).Append(names))];
}
