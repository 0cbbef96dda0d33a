using System.Buffers;
using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;

namespace Gossip.Wire;

/// <summary>
/// The key that a cluster's secret stands for. From text it is derived slowly, once in a process, since whoever sees what is proved with it may try
/// out words; a secret that this program has made is the key itself.
/// </summary>
internal static class SecretKey
{
    /// <summary>Fewer characters are refused beyond loopback.</summary>
    public const int LeastLength = 16;

    private const int Rounds = 600_000, Size = 32;
    private const string Mark = "key-";
    private static readonly ConcurrentDictionary<string, Lazy<byte[]>> Known = [];

    /// <summary>A secret that nobody guesses.</summary>
    public static string Make() => Write(RandomNumberGenerator.GetBytes(Size));

    /// <summary>The same secret as text that needs no derivation any more, for other processes on this machine.</summary>
    public static string Ready(string secret) => Write(Of(secret));

    /// <summary>Whether a secret is other text than <see cref="Make"/> gives, so that a person may have chosen it.</summary>
    internal static bool IsChosen(string? secret) => !string.IsNullOrEmpty(secret) && Read(secret) is null;

    /// <summary>A key for one purpose, 32 bytes.</summary>
    internal static byte[] Of(string secret, ReadOnlySpan<byte> purpose) => HMACSHA256.HashData(Of(secret), purpose);

    private static byte[] Of(string secret) => Known.GetOrAdd(secret, text => new(() => Read(text) ?? Derive(text))).Value;

    private static byte[] Derive(string text) => Rfc2898DeriveBytes.Pbkdf2(Encoding.UTF8.GetBytes(text), "gossip cluster"u8, Rounds, HashAlgorithmName.SHA256, Size);

    private static string Write(byte[] key) => Mark + Convert.ToHexStringLower(key);

    private static byte[]? Read(string secret)
    {
        byte[] key = new byte[Size];
        bool isKey = secret.Length == Mark.Length + (2 * Size) && secret.StartsWith(Mark, StringComparison.Ordinal)
            && Convert.FromHexString(secret.AsSpan(Mark.Length), key, out _, out _) == OperationStatus.Done;
        return isKey ? key : null;
    }
}
