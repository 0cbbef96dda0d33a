using System.Text;

namespace Gossip.Core.Texts;

/// <summary>The encoding of one text file: the one that the user names, or else UTF-8, with Windows-1252 for bytes that are no UTF-8.</summary>
internal sealed class TextDecoding
{
    private readonly AnsiText _fallback = new();
    private readonly string _key;

    /// <summary>Takes the encoding of a name, which the user gave at <paramref name="key"/>; null detects it.</summary>
    public TextDecoding(string? name, string key)
    {
        _key = key;
        Encoding = name is null ? Encoding.GetEncoding("utf-8", EncoderFallback.ReplacementFallback, _fallback) : Find(name, key);
    }

    /// <summary>The encoding to read the file with.</summary>
    public Encoding Encoding { get; }

    /// <summary>After reading: the note that names the encoding assumed, or null where nothing was assumed.</summary>
    public string? Note =>
        _fallback.WasUsed
            ? $"the file is not UTF-8 and is read as Windows-1252; {_key} selects another, such as windows-1250 or shift_jis"
            : null;

    private static Encoding Find(string name, string key)
    {
        // Python's names are accepted too.
        string known = name.ToLowerInvariant().Replace('_', '-') switch
        {
            "utf8" or "utf-8-sig" => "utf-8",
            "utf-16-le" => "utf-16le",
            "utf-16-be" => "utf-16be",
            "mac-roman" or "macroman" => "macintosh",
            ['l', 'a', 't', 'i', 'n', '-', var number] => $"latin{number}",
            _ => name,
        };
        try
        {
            if (known.StartsWith("cp", StringComparison.OrdinalIgnoreCase) && int.TryParse(known.AsSpan(2), out int page))
                return CodePagesEncodingProvider.Instance.GetEncoding(page) ?? Encoding.GetEncoding(page);
            return CodePagesEncodingProvider.Instance.GetEncoding(known) ?? Encoding.GetEncoding(known);
        }
        catch (Exception error) when (error is ArgumentException or NotSupportedException)
        {
            throw InputException.At(key, $"'{name}'", "an encoding such as utf-8, utf-16, windows-1250, iso-8859-2, shift_jis or gbk");
        }
    }
}
