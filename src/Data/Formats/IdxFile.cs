using System.Buffers.Binary;
using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>
/// IDX, the format of MNIST and its family (Y. LeCun): a magic number that tells type and dimensions, big-endian sizes,
/// then the numbers. The features of a sample are everything after the first dimension; labels are in a file beside.
/// </summary>
internal static class IdxFile
{
    public static RawData Read(string path, ReadOptions? reading)
    {
        string labelsPath = LabelFileLocator.Of(path)
            ?? throw InputException.At(path, "no file of labels", "a second file, with labels-idx1 instead of images-idx3");
        (int width, Numbers features) = Array(path, reading);
        (int each, Numbers targets) = Array(labelsPath, reading);
        if (each != 1) throw InputException.At(labelsPath, $"{each} numbers per record", "one label");
        int rows = (int)(features.Length / width);
        if (targets.Length != rows) throw InputException.At(labelsPath, $"{targets.Length} labels", $"{rows} as in {Path.GetFileName(path)}");
        return new RawData(path, null, width, features, null) { HasGaps = features.HasGaps, Labels = new(labelsPath, null, 1, targets, null) };
    }

    private static (int Width, Numbers Values) Array(string path, ReadOptions? reading)
    {
        using Stream stream = DataFile.Open(path, reading);
        try
        {
            Span<byte> four = stackalloc byte[4];
            stream.ReadExactly(four);
            (int type, int dimensions) = (four[2], four[3]);
            if (four[0] != 0 || four[1] != 0 || type is not (0x08 or 0x09 or 0x0B or 0x0C or 0x0D or 0x0E) || dimensions == 0) throw InputException.At(path, "other data", "an IDX file");
            long rows = 0, width = 1;
            for (int k = 0; k < dimensions; k++)
            {
                stream.ReadExactly(four);
                int length = BinaryPrimitives.ReadInt32BigEndian(four);
                if (length <= 0) throw InputException.At(path, $"dimension {k + 1} of size {length}", "a positive size");
                if (k == 0) rows = length;
                else width = checked(width * length);
            }
            Capacity.Require(rows, width, path);
            Numbers values = Values(stream, path, type, (int)rows, (int)width);
            Elements.RequireEnd(stream, path);
            return ((int)width, values);
        }
        catch (Exception error) when (error is EndOfStreamException or InvalidDataException)
        {
            throw InputException.At(path, "a broken or short file", "an IDX file");
        }
    }

    private static Numbers Values(Stream from, string path, int type, int rows, int width) => type switch
    {
        0x08 => new Numbers<byte>(Elements.Read(from, path, rows, width)),
        0x09 => new Numbers<double>(Elements.Read<double>(from, path, rows, width, 1, bytes => (sbyte)bytes[0])),
        0x0B => new Numbers<double>(Elements.Read<double>(from, path, rows, width, 2, bytes => BinaryPrimitives.ReadInt16BigEndian(bytes))),
        0x0C => new Numbers<double>(Elements.Read<double>(from, path, rows, width, 4, bytes => BinaryPrimitives.ReadInt32BigEndian(bytes))),
        0x0D => new Numbers<float>(Elements.Finite(Elements.Read(from, path, rows, width, 4, BinaryPrimitives.ReadSingleBigEndian), path, width)),
        _ => new Numbers<double>(Elements.Finite(Elements.Read(from, path, rows, width, 8, BinaryPrimitives.ReadDoubleBigEndian), path, width)),
    };
}
