using System.Buffers.Binary;
using Gossip.Core;

namespace Gossip.Data.Formats;

/// <summary>
/// A look at the metadata that end a Parquet file (Thrift's compact protocol), before the library goes through them: it calls itself for
/// whatever is nested, and a process whose stack is full ends without a word.
/// </summary>
internal ref struct ParquetFooter
{
    private const int MostDepth = 20, MostLevels = 100, Schema = 2, Children = 5;
    private readonly string _path;
    private ReadOnlySpan<byte> _left;

    /// <summary>How many children are still to come, for each group of the schema that has begun.</summary>
    private readonly Stack<long> _open = [];

    private ParquetFooter(ReadOnlySpan<byte> metadata, string path)
    {
        _left = metadata;
        _path = path;
    }

    /// <summary>Refuses what is nested beyond sense.</summary>
    public static void Check(Stream file, string path)
    {
        Span<byte> end = stackalloc byte[8];
        if (file.Length < 12) throw Broken(path);
        file.Position = file.Length - end.Length;
        file.ReadExactly(end);
        if (end[4..].SequenceEqual("PARE"u8)) throw InputException.At(path, "an encrypted Parquet file", "one without encryption");
        uint length = BinaryPrimitives.ReadUInt32LittleEndian(end);
        if (length > file.Length - 12 || length > Array.MaxLength) throw Broken(path);
        byte[] metadata = new byte[length];
        file.Position = file.Length - end.Length - length;
        file.ReadExactly(metadata);
        file.Position = 0;
        new ParquetFooter(metadata, path).Struct(0, isElement: false);
    }

    public static InputException Broken(string path) => InputException.At(path, "a broken file", "a Parquet file");

    private readonly InputException Nested() => InputException.At(_path, "deeply nested columns", "columns of numbers");

    private void Struct(int depth, bool isElement)
    {
        if (depth > MostDepth) throw Nested();
        long field = 0, children = 0;
        while (Next() is > 0 and byte header)
        {
            field = header >> 4 is > 0 and int more ? field + more : Whole();
            long value = Value(header & 15, depth, isSchema: depth == 0 && field == Schema);
            if (field == Children) children = value;
        }
        if (isElement) Nest(children);
    }

    /// <summary>The schema lists its tree depth first.</summary>
    private readonly void Nest(long children)
    {
        while (_open.TryPeek(out long left) && left == 0) _open.Pop();
        if (_open.TryPop(out long siblings)) _open.Push(siblings - 1);
        if (children > 0) _open.Push(children);
        if (_open.Count > MostLevels) throw Nested();
    }

    /// <summary>Goes over a value; that of a whole number is returned.</summary>
    private long Value(int type, int depth, bool isSchema = false)
    {
        switch (type)
        {
            case 1 or 2: break;
            case 3: Skip(1); break;
            case 4 or 5 or 6: return Whole();
            case 7: Skip(8); break;
            case 8: Skip(Count()); break;
            case 9 or 10: List(depth, isSchema); break;
            case 11: Map(depth); break;
            case 12: Struct(depth + 1, isSchema); break;
            default: throw Broken(_path);
        }
        return 0;
    }

    private void List(int depth, bool isSchema)
    {
        if (depth > MostDepth) throw Nested();
        byte header = Next();
        for (long k = header >> 4 is < 15 and int few ? few : Count(); k > 0; k--)
            Element(header & 15, depth, isSchema);
    }

    /// <summary>A value in a list or map, where true and false take a byte.</summary>
    private void Element(int type, int depth, bool isSchema = false)
    {
        if (type is 1 or 2) Skip(1);
        else Value(type, depth + 1, isSchema);
    }

    private void Map(int depth)
    {
        long count = Count();
        if (count == 0) return;
        byte types = Next();
        for (; count > 0; count--)
        {
            Element(types >> 4, depth);
            Element(types & 15, depth);
        }
    }

    private long Whole() => Count() is var n && (n & 1) == 0 ? n >>> 1 : ~(n >>> 1);

    private long Count()
    {
        long sum = 0;
        for (int shift = 0; shift < 64; shift += 7)
        {
            byte next = Next();
            sum |= (long)(next & 127) << shift;
            if (next < 128) return sum;
        }
        throw Broken(_path);
    }

    private byte Next()
    {
        if (_left.IsEmpty) throw Broken(_path);
        byte next = _left[0];
        _left = _left[1..];
        return next;
    }

    private void Skip(long bytes)
    {
        if (bytes < 0 || bytes > _left.Length) throw Broken(_path);
        _left = _left[(int)bytes..];
    }
}
