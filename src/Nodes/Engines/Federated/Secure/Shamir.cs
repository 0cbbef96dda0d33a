using System.Numerics;
using System.Security.Cryptography;

namespace Gossip.Nodes.Engines.Federated.Secure;

/// <summary>A secret of 32 bytes as points of a random polynomial, modulo the least prime above 2²⁵⁶ (Shamir, 1979). Holder i has the value at i + 1.</summary>
internal static class Shamir
{
    public const int SecretBytes = 32, ShareBytes = 33;
    private static readonly BigInteger s_prime = (BigInteger.One << 256) + 297;

    /// <summary>The share of any holder. Fewer than <paramref name="threshold"/> of them tell nothing.</summary>
    public static Func<int, byte[]> Split(byte[] secret, int threshold)
    {
        BigInteger[] coefficients = [.. Enumerable.Range(1, threshold - 1).Select(_ => Number(RandomNumberGenerator.GetBytes(64)) % s_prime), Number(secret)];
        return holder => Bytes(coefficients.Aggregate((value, next) => (value * (holder + 1) + next) % s_prime));
    }

    /// <summary>What joins the shares of these holders, in this order, to their secret: Lagrange's polynomial at 0.</summary>
    public static Func<IEnumerable<byte[]>, byte[]> Join(IReadOnlyList<int> holders)
    {
        BigInteger[] weights = [.. holders.Select(i => Product(i, j => j + 1) * BigInteger.ModPow(Product(i, j => j - i + s_prime), s_prime - 2, s_prime) % s_prime)];
        return shares => Bytes(shares.Zip(weights, (share, weight) => Number(share) * weight).Aggregate(BigInteger.Add) % s_prime)[..SecretBytes];

        BigInteger Product(int without, Func<int, BigInteger> factor) => holders.Where(j => j != without).Aggregate(BigInteger.One, (product, j) => product * factor(j) % s_prime);
    }

    private static BigInteger Number(byte[] bytes) => new(bytes, isUnsigned: true);

    private static byte[] Bytes(BigInteger number)
    {
        byte[] bytes = new byte[ShareBytes];
        number.TryWriteBytes(bytes, out _, isUnsigned: true);
        return bytes;
    }
}
