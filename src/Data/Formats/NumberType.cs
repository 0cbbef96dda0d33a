using System.Buffers.Binary;
using System.Numerics;
using Gossip.Data.Tables;

namespace Gossip.Data.Formats;

/// <summary>A little-endian type of numbers in arrays. Floats of 16 bits become 32 bits wide, which is exact.</summary>
/// <param name="Numpy">NumPy's name of the type; null where NumPy lacks it.</param>
/// <param name="Safetensors">The name in safetensors files.</param>
/// <param name="Size">The bytes of a number.</param>
/// <param name="Read">Reads an array of the type.</param>
internal sealed record NumberType(string? Numpy, string Safetensors, int Size, NumberType.Reader Read)
{
    /// <summary>Reads rows of numbers. Where <paramref name="place"/> is given, it tells the index of the file's k-th number.</summary>
    public delegate Numbers Reader(Stream from, string path, int rows, int columns, Func<int, int>? place);

    public static IReadOnlyList<NumberType> All { get; } =
    [
        Of("<f8", "F64", 8, BinaryPrimitives.ReadDoubleLittleEndian),
        Of("<f4", "F32", 4, BinaryPrimitives.ReadSingleLittleEndian),
        Of("<f2", "F16", 2, bytes => (float)BinaryPrimitives.ReadHalfLittleEndian(bytes)),
        Of(null, "BF16", 2, bytes => (float)BinaryPrimitives.ReadBFloat16LittleEndian(bytes)),
        Of<double>("<i8", "I64", 8, bytes => BinaryPrimitives.ReadInt64LittleEndian(bytes)),
        Of<double>("<i4", "I32", 4, bytes => BinaryPrimitives.ReadInt32LittleEndian(bytes)),
        Of<float>("<i2", "I16", 2, bytes => BinaryPrimitives.ReadInt16LittleEndian(bytes)),
        Of<float>("|i1", "I8", 1, bytes => (sbyte)bytes[0]),
        new("|u1", "U8", 1, Bytes),
        new("|b1", "BOOL", 1, Bytes),
    ];

    private static NumberType Of<T>(string? numpy, string safetensors, int size, Elements.Decode<T> decode)
        where T : unmanaged, INumberBase<T>
    {
        return new(numpy, safetensors, size, Decoded);

        Numbers Decoded(Stream from, string path, int rows, int columns, Func<int, int>? place) =>
            new Numbers<T>(Elements.Finite(Elements.Read(from, path, rows, columns, size, decode, place), path, columns));
    }

    private static Numbers<byte> Bytes(Stream from, string path, int rows, int columns, Func<int, int>? place) =>
        new(
            place is null ? Elements.Read(from, path, rows, columns) : Elements.Read(from, path, rows, columns, 1, bytes => bytes[0], place)
        );
}
