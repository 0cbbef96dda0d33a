using System.Text.Json.Nodes;
using Gossip.Data.Tables;

namespace Gossip.Cli.Library;

/// <summary>Memory that the caller lends for the time of a call.</summary>
internal readonly record struct LentBuffer(nint Address, nint Bytes)
{
    public unsafe ArrayView<T> As<T>()
        where T : unmanaged => ArrayView<T>.At(Address, checked((int)(Bytes / sizeof(T))));
}

/// <summary>A call of the library by the Python package, which comes from the same release.</summary>
/// <param name="Head">What is asked. It names a buffer by its place.</param>
/// <param name="Buffers">The buffers. Only the one that the head calls <c>result</c> is written to.</param>
internal sealed record Request(JsonNode Head, LentBuffer[] Buffers)
{
    public LentBuffer this[JsonNode? place] => Buffers[(int)place!];

    public static string[] TextsOf(JsonNode? list) => list is null ? [] : [.. list.AsArray().Select(text => (string)text!)];
}

/// <summary>The answer to a <see cref="Request"/>: a head, and the bytes of a file where the call makes one.</summary>
internal sealed record Answer(JsonObject Head, ReadOnlyMemory<byte> File = default)
{
    public static JsonArray Texts(IEnumerable<string> texts) => new([.. texts.Select(text => JsonValue.Create(text))]);

    public byte[] HeadBytes() => System.Text.Encoding.UTF8.GetBytes(Head.ToJsonString());
}
