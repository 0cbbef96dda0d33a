using System.Buffers.Binary;
using Gossip.Core.Messages;

namespace Gossip.Wire;

/// <summary>A message that is too long for one frame. Its frames are cut from its buffer while they are sent, so nothing is copied.</summary>
/// <param name="header">Its header.</param>
/// <param name="numbers">Its numbers, which it disposes of.</param>
internal sealed unsafe class LongMessage(EdgeHeader header, MessageBuffer numbers) : IDisposable
{
    private readonly long _padded = (numbers.ByteCount + 7) & ~7L;
    private bool _hasBegun;
    private long _done;

    /// <summary>The bytes of all its frames.</summary>
    public long Size { get; } = Encoder.LongSize(header.Size(numbers.Length), numbers.ByteCount);

    /// <summary>Whether its sender keeps the buffer too.</summary>
    public bool IsKept { get; init; }

    /// <summary>Whether it has no more frames.</summary>
    public bool IsOver => _done == _padded;

    /// <summary>The next frame, in two pieces that are to be sent one after the other.</summary>
    /// <param name="room">Takes the first piece.</param>
    /// <param name="window">Shows the second piece.</param>
    /// <param name="isSealed">Whether TLS carries the frame. The receiver then reads no checksum, so the numbers are not summed.</param>
    /// <param name="sequence">The count of the connection's frames.</param>
    public (ReadOnlyMemory<byte> Head, ReadOnlyMemory<byte> Body) NextFrame(byte[] room, Window window, bool isSealed, ref uint sequence)
    {
        if (!_hasBegun)
        {
            _hasBegun = true;
            int size = header.Write(room.AsSpan(Frame.HeaderSize), numbers.Length);
            Frame.WriteHeader(room, FrameType.Begin, numbers.IsSingle ? Frame.FloatFlag : (byte)0, size);
            Frame.Stamp(room.AsSpan(0, Frame.HeaderSize + size), ref sequence);
            return (room.AsMemory(0, Frame.HeaderSize + size), default);
        }
        Memory<byte> body = window.Over(numbers.Start + _done, (int)Math.Min(Frame.MaxBody, _padded - _done));
        _done += body.Length;
        Frame.WriteType(room, FrameType.More, 0, body.Length);
        BinaryPrimitives.WriteUInt32LittleEndian(room, isSealed ? 0 : Checksum.Of(room.AsSpan(4), body.Span, sequence));
        sequence++;
        return (room.AsMemory(0, Frame.HeaderSize), body);
    }

    public void Dispose() => numbers.Dispose();
}
