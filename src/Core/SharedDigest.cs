using System.Security.Cryptography;
using System.Text;

namespace Gossip.Core;

/// <summary>
/// The part of a run's identity that all members share, as 32 bytes. It has four hashes, so that a refusal can say what differs:
/// of the settings, of the nodes, of the preparation of the data, and of the constants that the steps follow.
/// </summary>
internal static class SharedDigest
{
    public const int Length = 4 * PartBytes;

    private const int PartBytes = 8;

    private static readonly string[] s_differences =
    [
        "other settings or plug-ins",
        "another graph, other rates, a model of another size, or only some of the files",
        "another preparation of its data (columns, levels, classes, shifts or factors)",
        "another mu, L, step size or stop, or other rows",
    ];

    /// <summary>The digest of members that only ask each other whether their stored result still holds.</summary>
    public static byte[] OfFinished(string settings) => Of(settings, "finished");

    /// <summary>Whether a digest in hexadecimal digits is such a one.</summary>
    public static bool IsOfFinished(string digest) =>
        digest.EndsWith(Convert.ToHexStringLower(OfFinished("").AsSpan(PartBytes)), StringComparison.Ordinal);

    public static bool HaveSameSettings(string own, string other) => own.AsSpan().CommonPrefixLength(other) >= 2 * PartBytes;

    public static byte[] Of(string settings, string nodes, string preparation = "", string constants = "") =>
        [.. Hash(settings), .. Hash(nodes), .. Hash(preparation), .. Hash(constants)];

    /// <summary>The same digest with another text of the settings.</summary>
    public static byte[] WithSettings(byte[] digest, string settings) => [.. Hash(settings), .. digest[PartBytes..]];

    /// <summary>What checkpoints are bound to. They hold estimates, which suit other constants too, such as those of a later stop.</summary>
    public static ReadOnlySpan<byte> WithoutConstants(ReadOnlySpan<byte> digest) => digest[..Math.Min(digest.Length, 3 * PartBytes)];

    /// <summary>What a member with another digest has, in words. Both digests are in hexadecimal digits.</summary>
    public static string Difference(string own, string other) =>
        s_differences[Math.Min(own.AsSpan().CommonPrefixLength(other) / (2 * PartBytes), s_differences.Length - 1)];

    private static byte[] Hash(string text) => SHA256.HashData(Encoding.UTF8.GetBytes(text))[..PartBytes];
}
