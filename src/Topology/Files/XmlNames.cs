using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;

namespace Gossip.Topology.Files;

/// <summary>Names in GraphML. XML cannot hold most control characters, so they are written as <c>_x0001_</c>, as Office Open XML does.</summary>
internal static partial class XmlNames
{
    /// <summary>The name with escapes for all that reading would lose or change.</summary>
    public static string Escape(string name)
    {
        string escaped = Unwritable().Replace(name, letter => Code(letter.Value[0]));
        // Readers decode the entities that some programs leave in labels.
        return WebUtility.HtmlDecode(name) == name ? escaped : escaped.Replace("&", Code('&'), StringComparison.Ordinal);
    }

    /// <summary>The name as it was before <see cref="Escape"/>.</summary>
    public static string Unescape(string name) =>
        Escaped()
            .Replace(name, code => $"{(char)int.Parse(code.Groups[1].ValueSpan, NumberStyles.HexNumber, CultureInfo.InvariantCulture)}");

    private static string Code(char letter) => $"_x{(int)letter:X4}_";

    [GeneratedRegex(@"[\p{Cc}\uFFFE\uFFFF]|_(?=x[0-9A-F]{4})|[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]")]
    private static partial Regex Unwritable();

    [GeneratedRegex("_x([0-9A-F]{4})_")]
    private static partial Regex Escaped();
}
