using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Gossip.Nodes.Federated.Secure;

namespace Gossip.Nodes.Cluster.Sums;

/// <summary>
/// Sums of which only the root learns the total, and nobody a member's share. Each pair of members has a mask that one adds and the other
/// subtracts (Bonawitz et al., 2017). The keys belong to one round, so a member that leaves needs no recovery. Numbers travel as
/// multiples of 2⁻⁶⁴ in 128 bits. Members are trusted to pass the public keys on unchanged.
/// </summary>
internal sealed class MaskedSums
{
    public const int BytesPerNumber = 16;

    private const int Fraction = 64;

    private readonly SumRound _round;
    private readonly (int Member, byte[] Key)[] _pairs;
    private long _sums;

    private MaskedSums(SumRound round, (int, byte[])[] pairs) => (_round, _pairs) = (round, pairs);

    /// <summary>Agrees on a key with every other member of a round.</summary>
    public static async Task<MaskedSums> Agree(SumRound round)
    {
        using ECDiffieHellman own = Masks.NewKey();
        PublicKey[] keys = await round.Union(new PublicKey(round.Self, Masks.PublicOf(own)));
        return new(round, [.. keys.Where(key => key.Member != round.Self).Select(key => (key.Member, Masks.Agree(own, key.Point)))]);
    }

    /// <summary>The sum of two masked contributions.</summary>
    public static byte[] Add(byte[] a, byte[] b)
    {
        Int128[] sum = [.. WordsOf(a).Zip(WordsOf(b), (left, right) => left + right)];
        return [.. MemoryMarshal.AsBytes(sum.AsSpan())];
    }

    /// <summary>The numbers in the sum of all members' contributions; all are NaN if some member had a number out of range.</summary>
    public static double[] Total(byte[] sum)
    {
        Int128[] words = WordsOf(sum);
        return [.. words[..^1].Select(word => words[^1] == 0 ? Math.ScaleB((double)word, -Fraction) : double.NaN)];
    }

    /// <summary>This member's contribution to the next sum. Its last word says whether a number was so large that the total could overflow.</summary>
    public byte[] Mask(double[] own)
    {
        double largest = Math.ScaleB(1.0 / _round.Members.Count, 126 - Fraction);
        bool fits = Array.TrueForAll(own, number => Math.Abs(number) < largest);
        Int128[] words = [.. own.Select(number => fits ? (Int128)Math.Round(Math.ScaleB(number, Fraction)) : 0), fits ? 0 : 1];
        byte[] number = BitConverter.GetBytes(_sums++);
        foreach ((int member, byte[] key) in _pairs)
        {
            byte[] seed = HKDF.Expand(HashAlgorithmName.SHA256, key, key.Length, number);
            Int128[] mask = WordsOf(MemoryMarshal.AsBytes(Masks.Of(seed, words.Length * BytesPerNumber / sizeof(uint))));
            for (int k = 0; k < words.Length; k++)
                words[k] += _round.Self < member ? mask[k] : -mask[k];
        }
        return [.. MemoryMarshal.AsBytes(words.AsSpan())];
    }

    private static Int128[] WordsOf(ReadOnlySpan<byte> bytes) => MemoryMarshal.Cast<byte, Int128>(bytes).ToArray();

    private sealed record PublicKey(int Member, byte[] Point);
}
