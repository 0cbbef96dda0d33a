using System.Text.Json;
using System.Text.RegularExpressions;

namespace Gossip.Objectives.Data.Formats;

/// <summary>Parses JSON as Python's json module writes it, with NaN and Infinity among the numbers.</summary>
internal static partial class PythonJson
{
    /// <summary>The document, with these words as strings; null where the text is no JSON.</summary>
    public static JsonDocument? TryParse(string text)
    {
        bool hasWords = text.Contains("NaN", StringComparison.Ordinal) || text.Contains("Infinity", StringComparison.Ordinal);
        try
        {
            return JsonDocument.Parse(
                hasWords ? StringOrWord().Replace(text, match => match.Value[0] == '"' ? match.Value : $"\"{match.Value}\"") : text
            );
        }
        catch (JsonException)
        {
            return null;
        }
    }

    [GeneratedRegex(
        """
            "(?>[^"\\]+|\\.)*"|NaN|-?Infinity
            """
    )]
    private static partial Regex StringOrWord();
}
