using System.Globalization;
using Gossip.Core.Texts;

namespace Gossip.Core.Tables;

/// <summary>Numbers in text, with a decimal point or comma and maybe with separated thousands: 1,234.5 or 1.234,5.</summary>
internal static class TextNumbers
{
    /// <summary>Signs that stand for no value, whatever their case.</summary>
    private static readonly string[] s_gaps = ["?", "-", ".", "NA", "N/A", "NaN", "null", "#N/A", "#NV"];

    /// <summary>Spaces and apostrophes that separate thousands in any notation.</summary>
    private const string Thin = " '\u00A0\u202F\u2019";

    public static bool IsGap(ReadOnlySpan<char> text)
    {
        if (text.IsEmpty) return true;
        // what Excel shows where a formula fails
        if (text[0] == '#' && text[^1] == '!' || text.SequenceEqual("None")) return true;
        if (text.Length > 4 || char.IsAsciiDigit(text[0])) return false;
        foreach (string gap in s_gaps)
            if (text.Equals(gap, StringComparison.OrdinalIgnoreCase)) return true;
        return false;
    }

    public static bool TryRead(ReadOnlySpan<char> text, bool hasComma, out double value)
    {
        if (!hasComma && PlainNumber.Read(text, 0, '.', out value) == text.Length) return true;
        // a comma would be taken for nothing, and 1,5 for 15
        if (!(hasComma && text.ContainsAny(',', '.')) && double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out value)) return true;
        value = 0;
        if (text.Length is 0 or > 40 || !char.IsAsciiDigit(text[^1])) return false;
        (char mark, char thousands) = hasComma ? (',', '.') : ('.', ',');
        int end = text.IndexOf(mark);
        ReadOnlySpan<char> whole = end < 0 ? text : text[..end];
        int first = whole.IndexOfAny(thousands + Thin);
        if (first >= 0 && !IsGrouped(whole, whole[first])) return false;
        if (first < 0 && end < 0) return false;
        Span<char> plain = stackalloc char[text.Length];
        int length = 0;
        foreach (char each in whole)
            if (first < 0 || each != whole[first]) plain[length++] = each;
        if (end >= 0)
        {
            plain[length++] = '.';
            text[(end + 1)..].CopyTo(plain[length..]);
            length += text.Length - end - 1;
        }
        return double.TryParse(plain[..length], NumberStyles.Float, CultureInfo.InvariantCulture, out value);
    }

    /// <summary>Reads a number that was copied from a page: with the minus sign of print, in full width, or with no-break spaces around it.</summary>
    public static bool TryReadTypeset(ReadOnlySpan<char> text, bool hasComma, out double value)
    {
        value = 0;
        return (text.ContainsAny('\u2212', '\u00A0', '\u200B') || text.ContainsAnyInRange('\uFF10', '\uFF19')) && TryRead(SameText.Normalise(text.ToString().Replace('\u2212', '-').Replace('\uFF0E', '.')), hasComma, out value) && double.IsFinite(value);
    }

    /// <summary>Whether a separator cuts digits into threes: 1,234 and 12,345,678.</summary>
    public static bool IsGrouped(ReadOnlySpan<char> text, char separator)
    {
        if (text.Length > 0 && text[0] is '+' or '-') text = text[1..];
        int at = text.IndexOf(separator);
        if (at is < 1 or > 3 || text[0] == '0' || text[..at].ContainsAnyExceptInRange('0', '9')) return false;
        for (; at < text.Length; at += 4)
            if (text[at] != separator || text.Length < at + 4 || text.Slice(at + 1, 3).ContainsAnyExceptInRange('0', '9')) return false;
        return true;
    }
}
