using System.Text;

namespace Gossip.Core.Texts;

/// <summary>
/// Reads a user's file in UTF-8, or in the encoding that the user names, unless a byte order mark states another.
/// Bytes that are no such text are an <see cref="InputException"/>: they suit many code pages, so any guess could be wrong.
/// </summary>
/// <param name="bytes">The file's content, which is closed with the reader.</param>
/// <param name="path">The file, for messages.</param>
/// <param name="expected">What the file should be, for messages.</param>
/// <param name="encoding">The name of the encoding; null for UTF-8.</param>
/// <param name="key">The key that names the encoding; null where the file has none.</param>
internal sealed class StrictReader(Stream bytes, string path, string expected, string? encoding = null, string? key = null)
    : StreamReader(bytes, Find(encoding, key ?? path), detectEncodingFromByteOrderMarks: true, bufferSize: 1 << 16)
{
    public override int Peek() => Decode(base.Peek);

    public override int Read() => Decode(base.Read);

    public override int Read(char[] buffer, int index, int count)
    {
        int read = Decode(() => base.Read(buffer, index, count));
        RefuseZeros(buffer.AsSpan(index, read));
        return read;
    }

    public override string? ReadLine()
    {
        string? line = Decode(base.ReadLine);
        RefuseZeros(line);
        return line;
    }

    public override string ReadToEnd()
    {
        string text = Decode(base.ReadToEnd);
        RefuseZeros(text);
        return text;
    }

    private T Decode<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (DecoderFallbackException error)
        {
            throw Refusal(error.BytesUnknown![0], "windows-1252");
        }
    }

    /// <summary>UTF-16 without a byte order mark is often valid UTF-8, with a zero beside each letter.</summary>
    private void RefuseZeros(ReadOnlySpan<char> text)
    {
        if (text.Contains('\0'))
            throw Refusal(0, "utf-16");
    }

    private InputException Refusal(byte found, string example)
    {
        string cause = $"the byte 0x{found:X2}, which is no text in {encoding ?? "UTF-8"}";
        string other = key is null ? "" : $" (\"CSV UTF-8\" in Excel), or set {key} to its encoding, such as {example}";
        return new($"{path}: found {cause}, expected {expected}; save the file as UTF-8{other}") { IsOfEncoding = true };
    }

    private static Encoding Find(string? name, string key)
    {
        if (name is null)
            return new UTF8Encoding(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);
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
        EncodingProvider pages = CodePagesEncodingProvider.Instance;
        EncoderExceptionFallback writing = new();
        DecoderExceptionFallback reading = new();
        try
        {
            if (known.StartsWith("cp", StringComparison.OrdinalIgnoreCase) && int.TryParse(known.AsSpan(2), out int page))
                return pages.GetEncoding(page, writing, reading) ?? Encoding.GetEncoding(page, writing, reading);
            return pages.GetEncoding(known, writing, reading) ?? Encoding.GetEncoding(known, writing, reading);
        }
        catch (Exception error) when (error is ArgumentException or NotSupportedException)
        {
            throw InputException.At(key, $"'{name}'", "an encoding such as utf-8, utf-16, windows-1250, iso-8859-2, shift_jis or gbk");
        }
    }
}
