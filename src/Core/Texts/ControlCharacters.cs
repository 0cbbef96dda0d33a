using System.Buffers;
using System.Globalization;
using System.Text;

namespace Gossip.Core.Texts;

/// <summary>Makes control characters visible, so that a name from somebody's file cannot command a terminal.</summary>
internal static class ControlCharacters
{
    private static readonly SearchValues<char> s_commands = SearchValues.Create([
        .. Enumerable.Range(0, 0xA0).Select(code => (char)code).Where(letter => char.IsControl(letter) && letter is not ('\n' or '\t')),
    ]);

    /// <summary>The text with escapes such as <c>\x1b</c> in place of control characters. Tabs and line ends stay.</summary>
    public static string Show(string text)
    {
        if (!text.AsSpan().ContainsAny(s_commands))
            return text;
        StringBuilder shown = new();
        for (int k = 0; k < text.Length; k++)
        {
            if (s_commands.Contains(text[k]) && !text.AsSpan(k).StartsWith("\r\n"))
                shown.Append(CultureInfo.InvariantCulture, $"\\x{(int)text[k]:x2}");
            else
                shown.Append(text[k]);
        }
        return shown.ToString();
    }
}
