using System.Text;
using ADRaffy.ENSNormalize;

namespace Gossip.Core.Texts;

/// <summary>Gives texts that look the same one spelling, so that they name one category, label, site or node.</summary>
internal static class SameText
{
    /// <summary>The text with composed accents (Unicode NFC) and plain spaces, without invisible characters and outer blanks.</summary>
    public static ReadOnlySpan<char> Normalise(ReadOnlySpan<char> text) => IsPlain(text) ? text.Trim() : Rewrite(text);

    /// <inheritdoc cref="Normalise(ReadOnlySpan{char})"/>
    public static string Normalise(string text) => IsPlain(text) ? text.Trim() : Rewrite(text);

    /// <summary>The text with composed accents (Unicode NFC), and no other change.</summary>
    public static string Compose(string text) => text.Any(MayCompose) ? ENSNormalize.NF.NFC(text) : text;

    /// <summary>The same for UTF-8, in which combining accents begin with the byte 0xCC.</summary>
    public static ReadOnlySpan<byte> Compose(ReadOnlySpan<byte> text)
    {
        for (ReadOnlySpan<byte> rest = text; rest.IndexOfAnyInRange((byte)0xCC, byte.MaxValue) is >= 0 and var at; rest = rest[(at + 1)..])
        {
            Rune.DecodeFromUtf8(rest[at..], out Rune letter, out _);
            if (letter.IsBmp && MayCompose((char)letter.Value))
                return Encoding.UTF8.GetBytes(Compose(Encoding.UTF8.GetString(text)));
        }
        return text;
    }

    /// <summary>The truth value of true or false in any letter case; null for other texts.</summary>
    public static bool? Truth(ReadOnlySpan<char> text) =>
        text.Equals("true", StringComparison.OrdinalIgnoreCase) ? true
        : text.Equals("false", StringComparison.OrdinalIgnoreCase) ? false
        : null;

    /// <summary>Whether two normalised texts are equal, or spell the same truth value.</summary>
    public static bool AreSame(string left, string right) => left == right || Truth(left) is { } truth && truth == Truth(right);

    /// <summary>The first spellings that differ only by letter case, quoted for a note; null where there are none.</summary>
    public static string? FindCaseTwins(IEnumerable<string> texts)
    {
        Dictionary<string, string> seen = new(StringComparer.OrdinalIgnoreCase);
        foreach (string text in texts)
        {
            if (!seen.TryAdd(text, text) && seen[text] != text)
                return $"'{seen[text]}' and '{text}'";
        }
        return null;
    }

    /// <summary>Combining accents begin at U+0300, and the only special characters below are two that hardly show.</summary>
    private static bool IsPlain(ReadOnlySpan<char> text) =>
        !text.ContainsAnyExceptInRange('\0', '\u02FF') && !text.ContainsAny('\u00A0', '\u00AD');

    private static string Rewrite(ReadOnlySpan<char> text)
    {
        char[] letters = new char[text.Length];
        int length = 0;
        bool mayCompose = false;
        foreach (char letter in text)
        {
            if (letter is '\u00AD' or '\u200B' or '\u200E' or '\u200F' or '\u2060' or '\uFEFF')
                continue;
            mayCompose |= MayCompose(letter);
            letters[length++] = char.IsSeparator(letter) ? ' ' : Narrow(letter);
        }
        string plain = letters.AsSpan(0, length).Trim().ToString();
        // The runtime's own normalisation needs ICU, which the program does not load.
        return mayCompose ? ENSNormalize.NF.NFC(plain) : plain;
    }

    /// <summary>East Asian keyboards type Latin letters and digits in full width.</summary>
    private static char Narrow(char letter) =>
        letter is >= '\uFF10' and <= '\uFF5A' && char.IsLetterOrDigit(letter) ? (char)(letter - 0xFEE0) : letter;

    /// <summary>Marks, Hangul letters that form syllables, and the signs for ohm, kelvin and angstrom.</summary>
    private static bool MayCompose(char letter) =>
        letter is >= '\u1100' and <= '\u11FF' or '\u2126' or '\u212A' or '\u212B'
        || char.GetUnicodeCategory(letter)
            is System.Globalization.UnicodeCategory.NonSpacingMark
                or System.Globalization.UnicodeCategory.SpacingCombiningMark;
}
