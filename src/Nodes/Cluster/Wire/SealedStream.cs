using System.Buffers.Binary;
using System.Security.Cryptography;

namespace Gossip.Nodes.Wire;

/// <summary>
/// Bytes between two ends that share a secret, encrypted and authenticated by AES-GCM under the keys of this one connection. What is written at once
/// is a record: length 4, tag 16, then the bytes. Records are numbered at both ends and the number is not sent, so one that was changed,
/// left out, repeated, moved or made by somebody else does not open.
/// </summary>
internal sealed class SealedStream(Stream inner, byte[] sendKey, byte[] receiveKey) : LaneStream
{
    /// <summary>Bytes of a key.</summary>
    public const int KeySize = 16;

    /// <summary>Bytes that a record adds.</summary>
    public const int HeaderSize = 4 + TagSize;

    private const int TagSize = 16, MaxRecord = Frame.MaxSize;
    private readonly AesGcm _seal = new(sendKey, TagSize), _open = new(receiveKey, TagSize);
    private readonly byte[] _out = new byte[2 * HeaderSize + MaxRecord], _in = new byte[2 * HeaderSize + MaxRecord], _outNonce = new byte[12], _inNonce = new byte[12];
    private ulong _sent, _received;

    /// <summary>What has arrived is from start to end; what was opened and not read yet lies before it.</summary>
    private int _start, _end, _plain, _plainEnd, _due;

    /// <exception cref="WireException">The bytes are not those that the peer has sent.</exception>
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        int length = 0;
        while (_plain == _plainEnd && (length = Arrived()) == 0)
        {
            int count = await inner.ReadAsync(_in.AsMemory(_end, _due), cancellationToken).ConfigureAwait(false);
            if (count == 0) return 0;
            _end += count;
        }
        if (length > 0 && length <= buffer.Length)
        {
            Open(buffer.Span[..length]);
            return length;
        }
        if (length > 0)
        {
            (_plain, _plainEnd) = (_start + HeaderSize, _start + HeaderSize + length);
            Open(_in.AsSpan(_plain, length));
        }
        int now = Math.Min(buffer.Length, _plainEnd - _plain);
        _in.AsSpan(_plain, now).CopyTo(buffer.Span);
        _plain += now;
        return now;
    }

    /// <summary>Sends at most <see cref="Frame.MaxSize"/> bytes.</summary>
    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        // a frame's header goes apart where much follows: the numbers behind it are then opened into the place where their reader wants them
        int apart = buffer.Length > MaxRecord / 2 ? Frame.HeaderSize : 0, size = apart > 0 ? Seal(buffer.Span[..apart], 0) : 0;
        return inner.WriteAsync(_out.AsMemory(0, Seal(buffer.Span[apart..], size)), cancellationToken);
    }

    public override Task FlushAsync(CancellationToken cancellationToken) => inner.FlushAsync(cancellationToken);

    public override void Flush() => inner.Flush();

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            inner.Dispose();
            _seal.Dispose();
            _open.Dispose();
        }
        base.Dispose(disposing);
    }

    /// <summary>Puts a record at a place, and says where it ends.</summary>
    private int Seal(ReadOnlySpan<byte> bytes, int at)
    {
        BinaryPrimitives.WriteInt32LittleEndian(_out.AsSpan(at), bytes.Length);
        BinaryPrimitives.WriteUInt64LittleEndian(_outNonce, _sent++);
        _seal.Encrypt(_outNonce, bytes, _out.AsSpan(at + HeaderSize, bytes.Length), _out.AsSpan(at + 4, TagSize));
        return at + HeaderSize + bytes.Length;
    }

    /// <summary>The length of the next record; 0 where some of it is due, for which there is room then.</summary>
    private int Arrived()
    {
        int there = _end - _start, length = there < HeaderSize ? 0 : BinaryPrimitives.ReadInt32LittleEndian(_in.AsSpan(_start));
        if (there >= HeaderSize && length is < 1 or > MaxRecord) throw Foreign();
        if (length > 0 && there >= HeaderSize + length) return length;
        if (length == 0 || _start + HeaderSize + length > _in.Length)
        {
            _in.AsSpan(_start, there).CopyTo(_in);
            (_start, _end) = (0, there);
        }
        _due = length == 0 ? _in.Length - _end : HeaderSize + length - there;
        return 0;
    }

    /// <summary>Opens the next record, which has arrived, into a place of its length.</summary>
    private void Open(Span<byte> to)
    {
        BinaryPrimitives.WriteUInt64LittleEndian(_inNonce, _received++);
        try
        {
            _open.Decrypt(_inNonce, _in.AsSpan(_start + HeaderSize, to.Length), _in.AsSpan(_start + 4, TagSize), to);
        }
        catch (AuthenticationTagMismatchException)
        {
            _plain = _plainEnd;
            throw Foreign();
        }
        _start += HeaderSize + to.Length;
    }

    private static WireException Foreign() => WireException.Format("bytes that the peer did not send in this order");
}
