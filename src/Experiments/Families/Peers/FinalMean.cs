using System.Runtime.InteropServices;

namespace Gossip.Experiments.Peers;

/// <summary>The model that peers have ended with. Groups that could not reach each other have one each.</summary>
/// <param name="Nodes">The nodes whose models are in it.</param>
/// <param name="Model">The weights, then the statistics.</param>
internal sealed record FinalMean(int[] Nodes, float[] Model)
{
    /// <summary>Reads what <see cref="ToBytes"/> wrote; null for no bytes.</summary>
    public static FinalMean? Parse(byte[] bytes)
    {
        if (bytes.Length == 0)
            return null;
        int end = sizeof(int) * (1 + CountOf(bytes));
        return new(
            [.. MemoryMarshal.Cast<byte, int>(bytes.AsSpan(sizeof(int)..end))],
            [.. MemoryMarshal.Cast<byte, float>(bytes.AsSpan(end))]
        );
    }

    /// <summary>Of two means as bytes, the one that has more nodes.</summary>
    public static byte[] OfMoreNodes(byte[] a, byte[] b) => CountOf(b) > CountOf(a) ? b : a;

    public byte[] ToBytes() => [.. MemoryMarshal.AsBytes<int>([Nodes.Length, .. Nodes]), .. MemoryMarshal.AsBytes(Model.AsSpan())];

    private static int CountOf(byte[] bytes) => bytes.Length == 0 ? -1 : BitConverter.ToInt32(bytes);
}
