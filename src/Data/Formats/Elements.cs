using Gossip.Core;

namespace Gossip.Data.Formats;

/// <summary>Arrays of numbers in binary files.</summary>
internal static class Elements
{
    /// <summary>One number from its bytes.</summary>
    public delegate T Decode<T>(ReadOnlySpan<byte> bytes);

    /// <summary>
    /// Reads a table of numbers of so many bytes each, one after another; <paramref name="place"/> says where in the array the k-th of the
    /// file stands, where that is not k. Room for all is asked for only where the file can have as many.
    /// </summary>
    public static T[] Read<T>(Stream from, string path, int rows, int columns, int size, Decode<T> decode, Func<int, int>? place = null) where T : unmanaged
    {
        T[] values = new T[Room(from, path, rows, columns, size)];
        byte[] block = new byte[Math.Min(1 << 16, values.Length) * size];
        for (int done = 0; done < values.Length;)
        {
            int count = Math.Min(values.Length - done, block.Length / size);
            int read = from.ReadAtLeast(block.AsSpan(0, count * size), count * size, throwOnEndOfStream: false);
            if (read < count * size) throw Short(path, rows, columns, done + read / size);
            for (int k = 0; k < count; k++) values[place?.Invoke(done + k) ?? done + k] = decode(block.AsSpan(k * size, size));
            done += count;
        }
        return values;
    }

    /// <summary>The same for bytes, which are copied as they are.</summary>
    public static byte[] Read(Stream from, string path, int rows, int columns)
    {
        byte[] values = new byte[Room(from, path, rows, columns, 1)];
        int read = from.ReadAtLeast(values, values.Length, throwOnEndOfStream: false);
        return read == values.Length ? values : throw Short(path, rows, columns, read);
    }

    /// <summary>Refuses the first number without an end; NaN is a gap.</summary>
    public static T[] Finite<T>(T[] values, string path, int columns) where T : unmanaged, System.Numerics.INumberBase<T>
    {
        for (int k = 0; k < values.Length; k++)
            if (T.IsInfinity(values[k])) throw InputException.At($"{path}, record {k / columns + 1}", $"{values[k]} in column {k % columns + 1}", "a finite number");
        return values;
    }

    /// <summary>Refuses a file that goes on, so that its header tells of less than there is.</summary>
    public static void RequireEnd(Stream from, string path)
    {
        if (from.ReadByte() >= 0) throw InputException.At(path, "data after the last record", "one array");
    }

    private static int Room(Stream from, string path, int rows, int columns, int size)
    {
        int count = rows * columns;
        long left = from.CanSeek ? (from.Length - from.Position) / size : count;
        return left >= count ? count : throw Short(path, rows, columns, left);
    }

    private static InputException Short(string path, int rows, int columns, long read) =>
        InputException.At($"{path}, record {read / columns + 1}", "the end of the file", $"{rows} records");
}
