using System.Buffers;
using System.Text;

namespace Gossip.Core;

/// <summary>A message of protocol buffers in the making: fields by their numbers, in the order in which they are added.</summary>
internal sealed class ProtobufMessage
{
    private const int Varint = 0, Eight = 1, Bytes = 2, Four = 5;
    private readonly ArrayBufferWriter<byte> _to = new();

    /// <summary>A whole number.</summary>
    public ProtobufMessage Add(int field, long value)
    {
        Key(field, Varint);
        Write((ulong)value);
        return this;
    }

    /// <summary>A number of 64 bits.</summary>
    public ProtobufMessage Add(int field, double value)
    {
        Key(field, Eight);
        _to.Write(BitConverter.GetBytes(value).AsSpan());
        return this;
    }

    /// <summary>A number of 32 bits.</summary>
    public ProtobufMessage Add(int field, float value)
    {
        Key(field, Four);
        _to.Write(BitConverter.GetBytes(value).AsSpan());
        return this;
    }

    /// <summary>Bytes.</summary>
    public ProtobufMessage Add(int field, ReadOnlySpan<byte> content)
    {
        Key(field, Bytes);
        Write((ulong)content.Length);
        _to.Write(content);
        return this;
    }

    /// <summary>A text.</summary>
    public ProtobufMessage Add(int field, string text) => Add(field, Encoding.UTF8.GetBytes(text).AsSpan());

    /// <summary>A message within this one.</summary>
    public ProtobufMessage Add(int field, ProtobufMessage content) => Add(field, content.ToArray().AsSpan());

    /// <summary>The message as it is by now.</summary>
    public byte[] ToArray() => _to.WrittenSpan.ToArray();

    private void Key(int field, int kind) => Write((ulong)(field << 3 | kind));

    private void Write(ulong value)
    {
        for (; value >= 0x80; value >>= 7) _to.Write([(byte)(value | 0x80)]);
        _to.Write([(byte)value]);
    }
}
