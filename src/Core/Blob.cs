using System.Security.Cryptography;

namespace Gossip.Core;

/// <summary>Bytes in memory that never change. They lie in many arrays, since a model may be larger than one can be.</summary>
internal sealed class Blob
{
    /// <summary>Arrays of this size stay out of the heap for large objects.</summary>
    private const int PartBytes = 1 << 16;

    private readonly List<byte[]> _parts = [];

    private Blob() { }

    public long Length { get; private set; }

    /// <summary>The SHA-256 of the bytes.</summary>
    public byte[] Hash => field ??= SHA256.HashData(Open());

    public static Blob Of(Action<BinaryWriter> write)
    {
        Blob blob = new();
        using (BinaryWriter to = new(new BufferedStream(new Cursor(blob))))
            write(to);
        return blob;
    }

    /// <summary>The next bytes of a stream.</summary>
    public static Blob Read(Stream from, long length)
    {
        Blob blob = new();
        while (blob.Length < length)
        {
            byte[] part = new byte[Math.Min(PartBytes, length - blob.Length)];
            from.ReadExactly(part);
            blob.Add(part);
        }
        return blob;
    }

    /// <summary>A stream that reads them from their start.</summary>
    public Stream Open() => new Cursor(this);

    /// <summary>The bytes of a small one.</summary>
    public byte[] ToArray()
    {
        byte[] bytes = new byte[Length];
        Open().ReadExactly(bytes);
        return bytes;
    }

    private void Add(byte[] part)
    {
        _parts.Add(part);
        Length += part.Length;
    }

    /// <summary>Reads forwards, or appends while the blob is being made.</summary>
    private sealed class Cursor(Blob blob) : Stream
    {
        private int _part;
        private int _offset;
        private long _position;

        public override bool CanRead => true;

        public override bool CanSeek => false;

        public override bool CanWrite => true;

        public override long Length => blob.Length;

        public override long Position
        {
            get => _position;
            set => throw new NotSupportedException();
        }

        public override int Read(Span<byte> buffer)
        {
            if (_part == blob._parts.Count)
                return 0;
            int count = Math.Min(buffer.Length, blob._parts[_part].Length - _offset);
            blob._parts[_part].AsSpan(_offset, count).CopyTo(buffer);
            _position += count;
            _offset += count;
            if (_offset == blob._parts[_part].Length)
                (_part, _offset) = (_part + 1, 0);
            return count;
        }

        public override void Write(ReadOnlySpan<byte> buffer)
        {
            for (int k = 0; k < buffer.Length; k += PartBytes)
                blob.Add(buffer.Slice(k, Math.Min(PartBytes, buffer.Length - k)).ToArray());
        }

        public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

        public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

        public override void Flush() { }

        public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

        public override void SetLength(long value) => throw new NotSupportedException();
    }
}
