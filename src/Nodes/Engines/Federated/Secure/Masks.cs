using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace Gossip.Nodes.Engines.Federated.Secure;

/// <summary>The platform's cryptography as secure aggregation uses it: ECDH on P-256, HKDF, AES as a stream of masks, and AES-GCM for shares.</summary>
internal static class Masks
{
    public const int PublicBytes = 64, TagBytes = 16;

    public static ECDiffieHellman NewKey() => ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256);

    public static byte[] PublicOf(ECDiffieHellman key) => key.ExportParameters(false).Q is var point ? [.. point.X!, .. point.Y!] : [];

    /// <summary>A public key, or with its secret the whole pair.</summary>
    public static ECDiffieHellman KeyOf(byte[] point, byte[]? secret = null) =>
        ECDiffieHellman.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, Q = new() { X = point[..32], Y = point[32..] }, D = secret });

    /// <summary>32 bytes that only the two owners know.</summary>
    public static byte[] Agree(ECDiffieHellman own, byte[] theirs)
    {
        using ECDiffieHellman other = KeyOf(theirs);
        using ECDiffieHellmanPublicKey point = other.PublicKey;
        return HKDF.DeriveKey(HashAlgorithmName.SHA256, own.DeriveRawSecretAgreement(point), 32, info: "gossip secure aggregation"u8.ToArray());
    }

    /// <summary>The mask of a seed: AES in counter mode, for a multiple of 16 bytes.</summary>
    public static byte[] Of(byte[] seed, int bytes)
    {
        using Aes aes = Aes.Create();
        aes.Key = seed;
        byte[] mask = new byte[bytes];
        Span<UInt128> counters = MemoryMarshal.Cast<byte, UInt128>(mask.AsSpan());
        for (int k = 0; k < counters.Length; k++) counters[k] = (UInt128)k;
        aes.EncryptEcb(mask, mask, PaddingMode.None);
        return mask;
    }

    /// <summary>Adds the mask of two parties, or of one with itself: the lower number adds it, and the higher subtracts it.</summary>
    public static void Add(FixedPointForm form, byte[] seed, int party, int other, Span<byte> to) =>
        form.Add(party <= other ? 1 : -1, Of(seed, to.Length), to);

    /// <summary>A key seals one message each way, so the sender's number is the nonce.</summary>
    public static byte[] Seal(byte[] key, int sender, byte[] plain)
    {
        using AesGcm aes = new(key, TagBytes);
        byte[] box = new byte[TagBytes + plain.Length];
        aes.Encrypt(MemoryMarshal.AsBytes<int>([sender, 0, 0]), plain, box.AsSpan(TagBytes), box.AsSpan(0, TagBytes));
        return box;
    }

    public static byte[] Open(byte[] key, int sender, byte[] box)
    {
        using AesGcm aes = new(key, TagBytes);
        byte[] plain = new byte[box.Length - TagBytes];
        aes.Decrypt(MemoryMarshal.AsBytes<int>([sender, 0, 0]), box.AsSpan(TagBytes), box.AsSpan(0, TagBytes), plain);
        return plain;
    }
}
