using System.Runtime.InteropServices;

namespace Gossip.Nodes.Engines.Federated.Secure;

/// <summary>A message of secure aggregation: some bytes for each of some clients. It travels as doubles, of which only the bits matter.</summary>
internal sealed class Parcel : SortedDictionary<int, byte[]>
{
    /// <summary>A client's two public keys, and the two sealed shares for one holder.</summary>
    public const int KeyBytes = 2 * Masks.PublicBytes, BoxBytes = Masks.TagBytes + 2 * Shamir.ShareBytes;

    /// <summary>The length of the longest one.</summary>
    public static int MostWords(int clients, int dimension)
    {
        long ofUpdate = 1 + (long)dimension * FixedPointForm.Wide.BytesPerNumber / sizeof(double);
        return int.CreateSaturating(Math.Max(ofUpdate, clients * (1 + KeyBytes / sizeof(double))));
    }

    public static Parcel Of(IEnumerable<int> clients, Func<int, byte[]> bytes)
    {
        Parcel parcel = [];
        foreach (int client in clients) parcel[client] = bytes(client);
        return parcel;
    }

    /// <summary>Null where the numbers are no parcel with so many bytes for each client.</summary>
    public static Parcel? Read(ReadOnlySpan<double> words, int bytes)
    {
        Parcel parcel = [];
        for (int each = 1 + (bytes + 7) / 8; !words.IsEmpty; words = words[each..])
            if (words.Length < each || words[0] is not (>= 0 and < int.MaxValue) || !parcel.TryAdd((int)words[0], MemoryMarshal.AsBytes(words[1..])[..bytes].ToArray())) return null;
        return parcel;
    }

    public double[] Words() => [.. this.SelectMany(entry => (double[])[entry.Key, .. MemoryMarshal.Cast<byte, double>([.. entry.Value, .. new byte[7]])])];
}
