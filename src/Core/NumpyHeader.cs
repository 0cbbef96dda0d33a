using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Gossip.Core;

/// <summary>The header of NumPy's <c>.npy</c>, versions 1 to 3 (NEP 1), for tables and for graphs.</summary>
/// <param name="Type">NumPy's name of the elements' type, such as <c>&lt;f8</c>.</param>
/// <param name="IsFortran">Whether the first index changes fastest.</param>
/// <param name="Shape">The size of each dimension, as the file claims it.</param>
internal sealed partial record NumpyHeader(string Type, bool IsFortran, long[] Shape)
{
    private const int MostBytes = 1 << 20;
    private const string Expected = "a NumPy file";

    /// <summary>Whether some bytes begin as such a file does.</summary>
    public static bool IsAt(ReadOnlySpan<byte> start) => start is [0x93, .. var rest] && rest.StartsWith("NUMPY"u8);

    /// <summary>Reads the header, and leaves the stream at the first element.</summary>
    /// <exception cref="InputException">The stream has no such header.</exception>
    public static NumpyHeader Read(Stream stream, string path)
    {
        byte[] start = Next(8);
        if (!IsAt(start))
            throw InputException.At(path, "other data", Expected);
        uint size = start[6] == 1 ? BinaryPrimitives.ReadUInt16LittleEndian(Next(2)) : BinaryPrimitives.ReadUInt32LittleEndian(Next(4));
        if (size > MostBytes)
            throw InputException.At(path, $"a header of {size} bytes", Expected);
        string text = Encoding.UTF8.GetString(Next((int)size));
        string[] sizes = Entry(Sizes()).Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        return new(Entry(Descr()), Entry(Order()) == "True", Array.ConvertAll(sizes, SizeOf));

        byte[] Next(int count)
        {
            byte[] bytes = new byte[count];
            bool isWhole = stream.ReadAtLeast(bytes, count, throwOnEndOfStream: false) == count;
            return isWhole ? bytes : throw InputException.At(path, "a file that ends early", "the whole array");
        }

        string Entry(Regex pattern) =>
            pattern.Match(text) is { Success: true } match
                ? match.Groups[1].Value
                : throw InputException.At(path, "an unreadable header", Expected);
    }

    private static long SizeOf(string text) => long.TryParse(text, CultureInfo.InvariantCulture, out long size) ? size : long.MaxValue;

    [GeneratedRegex(@"'descr':\s*'([^']*)'")]
    private static partial Regex Descr();

    [GeneratedRegex(@"'fortran_order':\s*(True|False)")]
    private static partial Regex Order();

    [GeneratedRegex(@"'shape':\s*\(([\d,\s]*)\)")]
    private static partial Regex Sizes();
}
