using Gossip.Core.Messages;

namespace Gossip.Wire;

/// <summary>
/// What waits for one peer, bounded in messages and in bytes (short and long messages apart, and one long message always
/// fits). Short messages are packed one behind another into chunks; long ones stay in their buffers. Those that their sender
/// keeps anyway cost no memory here, so no limit of bytes holds for them. Takes messages only while open.
/// </summary>
internal sealed class SendQueue(ChunkPool pool, TransportOptions options)
{
    private readonly Lock _gate = new();
    private readonly Queue<LongMessage> _long = new();
    private Chunk? _first, _last;
    private bool _open;
    private int _messages;
    private long _shortBytes, _longBytes, _keptBytes, _dropped;

    public (int Messages, long Bytes, long Dropped) Counts
    {
        get
        {
            lock (_gate) return (_messages, _shortBytes + _longBytes + _keptBytes, _dropped);
        }
    }

    public void Open()
    {
        lock (_gate) _open = true;
    }

    /// <summary>Drops what waits and takes nothing more until it is opened.</summary>
    public void Close()
    {
        lock (_gate)
        {
            _open = false;
            while (_first is not null) Lose(TakeShort());
            while (_long.TryDequeue(out LongMessage? message)) Release(message);
        }
    }

    /// <summary>Adds a copy of a vector, in the type of the options. A long one that finds no room is not copied first.</summary>
    public bool TryAdd(in EdgeHeader header, ReadOnlySpan<double> vector, MessagePool buffers)
    {
        long payload = (options.Float32 ? 4L : 8L) * vector.Length;
        lock (_gate)
        {
            if (!Encoder.FitsOneFrame(payload) && Drops(payload, _longBytes)) return false;
        }
        using MessageBuffer copy = buffers.Copy(vector, options.Float32);
        return TryAdd(header, copy);
    }

    /// <summary>Copies a short message, and retains the buffer of a long one.</summary>
    public bool TryAdd(in EdgeHeader header, MessageBuffer numbers, bool isKept = false)
    {
        if (!Encoder.FitsOneFrame(numbers.ByteCount)) return TryAddLong(header, numbers, isKept);
        int size = Encoder.WholeSize(header.Size(numbers.Length), (int)numbers.ByteCount);
        lock (_gate)
        {
            if (!AdmitShort(size)) return false;
            Encoder.Whole(Room(size), header, numbers);
        }
        return true;
    }

    public bool TryAddControl(in EdgeHeader header, ReadOnlySpan<byte> bytes)
    {
        int size = Encoder.WholeSize(header.Size(bytes.Length), bytes.Length);
        lock (_gate)
        {
            if (!AdmitShort(size)) return false;
            Encoder.Control(Room(size), header, bytes);
        }
        return true;
    }

    /// <summary>The next chunk of short messages, if any waits.</summary>
    public Chunk? TakeShort()
    {
        lock (_gate)
        {
            if (_first is not { } chunk) return null;
            _first = chunk.Next;
            if (_first is null) _last = null;
            chunk.Next = null;
            return chunk;
        }
    }

    /// <summary>The next long message, if any waits.</summary>
    public LongMessage? TakeLong()
    {
        lock (_gate) return _long.TryDequeue(out LongMessage? message) ? message : null;
    }

    /// <summary>A taken long message was sent, or will not be.</summary>
    public void Release(LongMessage message, bool isSent = false)
    {
        lock (_gate)
        {
            (message.IsKept ? ref _keptBytes : ref _longBytes) -= message.Size;
            _messages--;
            _dropped += isSent ? 0 : 1;
        }
        message.Dispose();
    }

    /// <summary>A taken chunk was sent.</summary>
    public void Sent(Chunk chunk)
    {
        lock (_gate)
        {
            _shortBytes -= chunk.Length;
            _messages -= chunk.Messages;
        }
        chunk.Next = null;
        pool.Return(chunk);
    }

    /// <summary>A taken chunk will not be sent.</summary>
    public void Lose(Chunk? chunk)
    {
        if (chunk is null) return;
        lock (_gate) _dropped += chunk.Messages;
        Sent(chunk);
    }

    private bool TryAddLong(in EdgeHeader header, MessageBuffer numbers, bool isKept)
    {
        long size = Encoder.LongSize(header.Size(numbers.Length), numbers.ByteCount);
        lock (_gate)
        {
            if (Drops(size, isKept ? 0 : _longBytes)) return false;
            (isKept ? ref _keptBytes : ref _longBytes) += size;
            _messages++;
            _long.Enqueue(new(header, numbers.Retain()) { IsKept = isKept });
        }
        return true;
    }

    private bool AdmitShort(long size)
    {
        if (Drops(size, _shortBytes)) return false;
        _shortBytes += size;
        _messages++;
        return true;
    }

    /// <summary>Whether a message finds no room beside so many bytes. It then counts as dropped.</summary>
    private bool Drops(long size, long bytes)
    {
        bool drops = !_open || _messages >= options.MaxQueuedMessages || (bytes > 0 && bytes + size > options.MaxQueuedBytes);
        _dropped += drops ? 1 : 0;
        return drops;
    }

    private Span<byte> Room(int size)
    {
        if (_last is null) _first = _last = pool.Rent();
        else if (_last.Length + size > Frame.MaxSize) _last = _last.Next = pool.Rent();
        Span<byte> room = _last.Bytes.AsSpan(_last.Length, size);
        _last.Length += size;
        _last.Messages++;
        return room;
    }
}
