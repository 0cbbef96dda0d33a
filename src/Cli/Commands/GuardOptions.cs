using System.CommandLine;
using System.Globalization;
using Gossip.Core;
using Gossip.Objectives.Problems;

namespace Gossip.Cli.Commands;

/// <summary>The options by which a site limits what leaves it.</summary>
internal static class GuardOptions
{
    public static Option<string[]> Columns { get; } =
        new("--columns") { Description = "The only columns that may leave this site, with commas between them.", HelpName = "NAMES" };

    public static Option<string> MinCount { get; } =
        new("--min-count")
        {
            Description = "Refuse a study with a group of fewer rows, such as a rare category. 1 refuses none. Default: 3.",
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

    private static int Count(string text) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out int count) && count > 0
            ? count
            : throw InputException.At(MinCount.Name, $"'{text}'", "a number of rows, 1 or more");

    /// <summary>An option's names. A value also counts whole, since a column's name may have a comma.</summary>
    private static string[] Names(ParseResult parsed, Option<string[]> option) =>
        [.. (parsed.GetValue(option) ?? []).SelectMany(names => names.Split(',', StringSplitOptions.TrimEntries).Append(names))];
}
