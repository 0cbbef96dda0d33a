using System.Buffers.Binary;

namespace Gossip.Wire;

/// <summary>
/// The unit on a connection, after the greeting. Little-endian, 8 bytes and a body padded with zeros to 8: a checksum of 4 bytes, 4 bits of type,
/// 4 of flags, and the body's length in 3 bytes. Both ends count frames; the count enters the checksum and is not sent.
/// A message of more than one frame is a Begin with its header, then More with its numbers and nothing else; whole
/// messages stand between them, so that a long vector does not hold up the short ones.
/// </summary>
internal static class Frame
{
    public const int HeaderSize = 8;

    /// <summary>Most bytes of a frame, its header included.</summary>
    public const int MaxSize = 256 << 10;

    public const int MaxBody = MaxSize - HeaderSize;

    public const byte FloatFlag = 1;

    public static int Padded(int length) => (length + 7) & ~7;

    /// <summary>For a body that is in its place; in the checksum's place stands the sum of the body alone.</summary>
    public static void WriteHeader(Span<byte> bytes, FrameType type, byte flags, int length)
    {
        WriteType(bytes, type, flags, length);
        bytes.Slice(HeaderSize + length, Padded(length) - length).Clear();
        BinaryPrimitives.WriteUInt32LittleEndian(bytes, Checksum.OfBody(bytes.Slice(HeaderSize, Padded(length))));
    }

    /// <summary>Writes a header but for its checksum.</summary>
    public static void WriteType(Span<byte> bytes, FrameType type, byte flags, int length) =>
        BinaryPrimitives.WriteInt32LittleEndian(bytes[4..], (int)type | flags << 4 | length << 8);

    public static (FrameType Type, byte Flags, int Length) ReadHeader(ReadOnlySpan<byte> bytes) =>
        ((FrameType)(bytes[4] & 15), (byte)(bytes[4] >> 4), (int)(BinaryPrimitives.ReadUInt32LittleEndian(bytes[4..]) >> 8));

    /// <summary>Numbers and seals the frames that lie one behind the other in <paramref name="bytes"/>.</summary>
    public static void Stamp(Span<byte> bytes, ref uint sequence)
    {
        for (; bytes.Length > 0; bytes = bytes[(HeaderSize + Padded(ReadHeader(bytes).Length))..])
            BinaryPrimitives.WriteUInt32LittleEndian(bytes, Checksum.Seal(BinaryPrimitives.ReadUInt32LittleEndian(bytes), bytes[4..], sequence++));
    }
}
