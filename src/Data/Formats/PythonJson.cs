using System.Text.Json;
using System.Text.RegularExpressions;

namespace Gossip.Data.Formats;

/// <summary>Parses JSON as Python's json module writes it, with NaN and Infinity among the numbers.</summary>
internal static partial class PythonJson
{
    /// <summary>The document, with these words as strings; null where the text is no JSON.</summary>
    public static JsonDocument? TryParse(string text)
    {
        try
        {
            return JsonDocument.Parse(WithQuotedWords(text));
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>The text with these words as strings.</summary>
    public static string WithQuotedWords(string text) =>
        text.Contains("NaN", StringComparison.Ordinal) || text.Contains("Infinity", StringComparison.Ordinal)
            ? StringOrWord().Replace(text, match => match.Value[0] == '"' ? match.Value : $"\"{match.Value}\"")
            : text;

    [GeneratedRegex(
        """
            "(?>[^"\\]+|\\.)*"|NaN|-?Infinity
            """
    )]
    private static partial Regex StringOrWord();
}
