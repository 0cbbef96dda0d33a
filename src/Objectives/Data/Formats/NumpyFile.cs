using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Objectives.Data.Tables;

namespace Gossip.Objectives.Data.Formats;

/// <summary>
/// NumPy's <c>.npy</c>, versions 1 to 3 (NEP 1): one array, whose dimensions but the first make a row, of a
/// <see cref="NumberType"/>, in C or Fortran order.
/// </summary>
internal static partial class NumpyFile
{
    private const int MostHeader = 1 << 20;
    private static readonly byte[] Magic = [0x93, (byte)'N', (byte)'U', (byte)'M', (byte)'P', (byte)'Y'];

    public static RawData Read(string path, ReadOptions? reading)
    {
        using Stream stream = DataFile.Open(path, reading);
        return Read(stream, path);
    }

    /// <summary>The same for features, which may be left in their file.</summary>
    public static RawData Read(string path, ColumnOptions options, ReadOptions? reading)
    {
        using Stream stream = DataFile.Open(path, reading);
        return options.ListsInFile is null ? Read(stream, path) : NumpyLists.StandIn(stream, path, options);
    }

    /// <summary>An array that lies in another file.</summary>
    public static RawData Read(Stream stream, string path)
    {
        try
        {
            (NumberType type, bool fortran, int rows, int columns) = Header(stream, path);
            Func<int, int>? place = fortran && columns > 1 ? k => k % rows * columns + k / rows : null;
            Numbers values = type.Read(stream, path, rows, columns, place);
            Elements.RequireEnd(stream, path);
            return new RawData(path, null, columns, values, null) { HasGaps = type.Numpy is ['<', 'f', _] && values.HasGaps };
        }
        catch (EndOfStreamException)
        {
            throw InputException.At(path, "a file that ends early", "the whole array");
        }
    }

    /// <summary>Whether a file has one number for each of so many rows.</summary>
    public static bool IsVector(string path, int rows)
    {
        try
        {
            using Stream stream = DataFile.Open(path, null);
            return Header(stream, path) is (_, _, var length, 1) && length == rows;
        }
        catch (Exception error) when (error is InputException or IOException or InvalidDataException)
        {
            return false;
        }
    }

    private static (NumberType Type, bool Fortran, int Rows, int Columns) Header(Stream stream, string path)
    {
        (NumberType type, bool fortran, long rows, long columns) = LayoutOf(stream, path);
        Capacity.Require(rows, columns, path);
        if (rows == 0 || columns == 0) throw InputException.At(path, "an array without numbers", "rows of numbers");
        return (type, fortran, (int)rows, (int)columns);
    }

    /// <summary>Reads the header. The array may be too large for the memory.</summary>
    public static ArrayLayout LayoutOf(Stream stream, string path)
    {
        Span<byte> start = stackalloc byte[8];
        stream.ReadExactly(start);
        if (!start[..6].SequenceEqual(Magic)) throw InputException.At(path, "other data", "a NumPy file");
        Span<byte> length = stackalloc byte[4];
        length.Clear();
        stream.ReadExactly(length[..(start[6] == 1 ? 2 : 4)]);
        uint size = BinaryPrimitives.ReadUInt32LittleEndian(length);
        if (size > MostHeader) throw InputException.At(path, $"a header of {size} bytes", "a NumPy file");
        var text = new byte[size];
        stream.ReadExactly(text);
        string header = Encoding.UTF8.GetString(text);
        string name = Entry(header, Descr());
        if (name is [_, 'U' or 'S' or 'O', ..])
            throw InputException.At(path, "texts or objects", "numbers; np.unique(labels, return_inverse=True)[1] numbers the classes");
        NumberType type = NumberType.All.FirstOrDefault(each => each.Numpy == name)
            ?? throw InputException.At(path, $"numbers of type '{name}'",
                string.Join(", ", NumberType.All.Select(each => each.Numpy).OfType<string>()));
        string[] shape = Entry(header, Shape()).Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        bool fortran = Entry(header, Order()) == "True";
        if (shape.Length == 0 || shape.Length > 2 && fortran) throw InputException.At(path, $"an array of {shape.Length} dimensions{(fortran ? " in Fortran order" : "")}", "1 or 2");
        long[] sizes = [.. shape.Select(number => long.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out long whole) ? whole : long.MaxValue)];
        long width = 1;
        foreach (long each in sizes.Skip(1)) width = (long)Int128.Min((Int128)width * each, long.MaxValue);
        return new(type, fortran, sizes[0], width);

        string Entry(string all, Regex pattern) =>
            pattern.Match(all) is { Success: true } match ? match.Groups[1].Value : throw InputException.At(path, "an unreadable header", "a NumPy file");
    }

    [GeneratedRegex(@"'descr':\s*'([^']*)'")]
    private static partial Regex Descr();

    [GeneratedRegex(@"'fortran_order':\s*(True|False)")]
    private static partial Regex Order();

    [GeneratedRegex(@"'shape':\s*\(([\d,\s]*)\)")]
    private static partial Regex Shape();
}

/// <summary>What the header of a NumPy array states.</summary>
internal sealed record ArrayLayout(NumberType Type, bool IsFortran, long Rows, long Columns);
