using Gossip.Core.Messages;

namespace Gossip.Wire;

/// <summary>Puts messages into frames; the connection numbers and seals them.</summary>
internal static class Encoder
{
    public static bool FitsOneFrame(long payload) => EdgeHeader.MaxSize + payload <= Frame.MaxBody;

    /// <summary>Bytes of a message in one frame.</summary>
    public static int WholeSize(int header, int payload) => Frame.HeaderSize + header + Frame.Padded(payload);

    /// <summary>Bytes of a message in several frames.</summary>
    public static long LongSize(int header, long payload)
    {
        payload = (payload + 7) & ~7L;
        return Frame.HeaderSize + header + payload + (payload + Frame.MaxBody - 1) / Frame.MaxBody * Frame.HeaderSize;
    }

    public static void Whole(Span<byte> to, in EdgeHeader header, MessageBuffer numbers)
    {
        int size = header.Write(to[Frame.HeaderSize..], numbers.Length);
        numbers.Bytes.CopyTo(to[(Frame.HeaderSize + size)..]);
        Frame.WriteHeader(to, FrameType.Whole, numbers.IsSingle ? Frame.FloatFlag : (byte)0, size + numbers.Bytes.Length);
    }

    public static void Control(Span<byte> to, in EdgeHeader header, ReadOnlySpan<byte> bytes)
    {
        int size = header.Write(to[Frame.HeaderSize..], bytes.Length);
        bytes.CopyTo(to[(Frame.HeaderSize + size)..]);
        Frame.WriteHeader(to, FrameType.Whole, 0, size + bytes.Length);
    }

    public static int Goodbye(Span<byte> to, RefusalCause cause, string text)
    {
        byte[] utf8 = PeerText.Bytes(text);
        to[Frame.HeaderSize] = (byte)cause;
        utf8.CopyTo(to[(Frame.HeaderSize + 1)..]);
        Frame.WriteHeader(to, FrameType.Goodbye, 0, 1 + utf8.Length);
        return Frame.HeaderSize + Frame.Padded(1 + utf8.Length);
    }
}
