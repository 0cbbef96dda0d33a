using Google.Protobuf;
using static Google.Protobuf.WireFormat;

namespace Gossip.Core;

/// <summary>A message of protocol buffers in the making: fields by their numbers, in the order in which they are added.</summary>
internal sealed class ProtobufMessage
{
    /// <summary>Most messages have a name and a number, and the library's own buffer has 4 kB.</summary>
    private const int BufferSize = 64;

    private readonly List<(int Field, WireType Type, Action<CodedOutputStream> Write)> _fields = [];

    public ProtobufMessage Add(int field, long value) => Add(field, WireType.Varint, to => to.WriteInt64(value));

    public ProtobufMessage Add(int field, double value) => Add(field, WireType.Fixed64, to => to.WriteDouble(value));

    public ProtobufMessage Add(int field, float value) => Add(field, WireType.Fixed32, to => to.WriteFloat(value));

    public ProtobufMessage Add(int field, string text) => Add(field, WireType.LengthDelimited, to => to.WriteString(text));

    public ProtobufMessage Add(int field, ProtobufMessage content) => Add(field, content.ToArray());

    public ProtobufMessage Add(int field, byte[] content) =>
        Add(field, WireType.LengthDelimited, to => to.WriteBytes(UnsafeByteOperations.UnsafeWrap(content)));

    /// <summary>The message as it is by now.</summary>
    public byte[] ToArray()
    {
        using MemoryStream bytes = new();
        using CodedOutputStream to = new(bytes, BufferSize);
        foreach ((int field, WireType type, Action<CodedOutputStream> write) in _fields)
        {
            to.WriteTag(field, type);
            write(to);
        }
        to.Flush();
        return bytes.ToArray();
    }

    private ProtobufMessage Add(int field, WireType type, Action<CodedOutputStream> write)
    {
        _fields.Add((field, type, write));
        return this;
    }
}
