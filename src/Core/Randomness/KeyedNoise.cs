using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace Gossip.Core.Randomness;

/// <summary>Noise as a function of a secret and the draw (HKDF): a server that repeats the round of a dead one releases the same numbers.</summary>
/// <param name="secret">Any bytes.</param>
internal sealed class KeyedNoise(byte[] secret) : Noise
{
    private readonly byte[] _key = HMACSHA512.HashData("gossip noise"u8, secret);

    /// <inheritdoc/>
    public override Noise For(ReadOnlySpan<double> released) => new KeyedNoise(HMACSHA256.HashData(_key, MemoryMarshal.AsBytes(released)));

    /// <inheritdoc/>
    protected override void Fill(long stream, int first, Span<ulong> bits) =>
        HKDF.Expand(HashAlgorithmName.SHA512, _key, MemoryMarshal.AsBytes(bits), MemoryMarshal.AsBytes<long>([stream, first]));
}
