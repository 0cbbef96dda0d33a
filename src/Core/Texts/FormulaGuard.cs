using System.Globalization;

namespace Gossip.Core.Texts;

/// <summary>Keeps a text in a CSV file from becoming a formula: spreadsheets show a cell that begins with an apostrophe as text.</summary>
internal static class FormulaGuard
{
    /// <summary>Puts an apostrophe before a text that begins with =, +, - or @ and is no number. <see cref="Remove"/> undoes it.</summary>
    public static string Add(string text) => IsNeeded(text) ? $"'{text}" : text;

    /// <summary>The text as it was before <see cref="Add"/>.</summary>
    public static ReadOnlySpan<char> Remove(ReadOnlySpan<char> text) => text is ['\'', .. var rest] && IsNeeded(rest) ? rest : text;

    /// <summary>A text that looks guarded is guarded again, so that it keeps its own apostrophe.</summary>
    private static bool IsNeeded(ReadOnlySpan<char> text) =>
        text.TrimStart('\'').TrimStart() is ['=' or '+' or '-' or '@', ..] and var start
        && !double.TryParse(start, NumberStyles.Float, CultureInfo.InvariantCulture, out _);
}
