using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>
/// NumPy's <c>.npy</c>, versions 1 to 3 (NEP 1): one array, whose dimensions but the first make a row, of a
/// <see cref="NumberType"/>, in C or Fortran order.
/// </summary>
internal static class NumpyFile
{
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
        (NumberType type, bool fortran, int rows, int columns) = Header(stream, path);
        Func<int, int>? place = fortran && columns > 1 ? k => k % rows * columns + k / rows : null;
        Numbers values = type.Read(stream, path, rows, columns, place);
        Elements.RequireEnd(stream, path);
        return new RawData(path, null, columns, values, null) { HasGaps = type.Numpy is ['<', 'f', _] && values.HasGaps };
    }

    /// <summary>The numbers of an array that is a part of a sparse matrix. It may have none.</summary>
    public static double[] ReadList(Stream stream, string path)
    {
        (NumberType type, _, long rows, long columns) = LayoutOf(stream, path);
        if (columns != 1) throw InputException.At(path, $"rows of {columns} numbers", "a list of numbers");
        Capacity.Require(rows, 1, path);
        Numbers values = type.Read(stream, path, (int)rows, 1, null);
        Elements.RequireEnd(stream, path);
        return values.Wide();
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
        (string name, bool fortran, long[] shape) = NumpyHeader.Read(stream, path);
        if (name is [_, 'U' or 'S' or 'O', ..])
            throw InputException.At(path, "texts or objects", "numbers; np.unique(labels, return_inverse=True)[1] numbers the classes");
        NumberType type = NumberType.All.FirstOrDefault(each => each.Numpy == name)
            ?? throw InputException.At(path, $"numbers of type '{name}'",
                string.Join(", ", NumberType.All.Select(each => each.Numpy).OfType<string>()));
        if (shape.Length == 0 || shape.Length > 2 && fortran) throw InputException.At(path, $"an array of {shape.Length} dimensions{(fortran ? " in Fortran order" : "")}", "1 or 2");
        long width = 1;
        foreach (long each in shape.Skip(1)) width = (long)Int128.Min((Int128)width * each, long.MaxValue);
        return new(type, fortran, shape[0], width);
    }
}

/// <summary>What the header of a NumPy array states.</summary>
internal sealed record ArrayLayout(NumberType Type, bool IsFortran, long Rows, long Columns);
