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

    /// <summary>What follows the settings in the digest of a pool.</summary>
    private static readonly byte[] s_ofPool = Hash("pool")[..4];

    /// <summary>
    /// The digest of a pool's members, who all read the same inputs, and so compare them before they have built anything.
    /// </summary>
    /// <param name="study">The digest of the settings and of the graph.</param>
    /// <param name="files">The hashes of the input files.</param>
    /// <param name="others">The settings of the data, and the hashes of scripts.</param>
    /// <param name="end">When the run ends, and what it measures.</param>
    public static byte[] OfPool(byte[] study, string files, string others, string end) =>
        [.. study[..PartBytes], .. s_ofPool, .. Hash(files), .. Hash($"{Convert.ToHexString(study)} {others}"), .. Hash(end)[..4]];

    /// <summary>Whether a digest in hexadecimal digits is that of a pool.</summary>
    public static bool IsOfPool(string digest) =>
        digest.Length == 2 * Length && digest.AsSpan(2 * PartBytes).StartsWith(Convert.ToHexStringLower(s_ofPool));

    /// <summary>The digest of members that only ask each other whether their stored result still holds.</summary>
    public static byte[] OfFinished(string settings) => Of(settings, "finished");

    /// <summary>Whether a digest in hexadecimal digits is such a one.</summary>
    public static bool IsOfFinished(string digest) =>
        digest.EndsWith(Convert.ToHexStringLower(OfFinished("").AsSpan(PartBytes)), StringComparison.Ordinal);

    public static bool HaveSameSettings(string own, string other) => own.AsSpan().CommonPrefixLength(other) >= 2 * PartBytes;

    public static byte[] Of(string settings, string nodes, string preparation = "", string constants = "") =>
        [.. Hash(settings), .. Hash(nodes), .. Hash(preparation), .. Hash(constants)];

    /// <summary>
    /// Whether a checkpoint with a stored digest suits the nodes: they must be the same, and so must the preparation of their data.
    /// The identity in its folder vouches for the settings, and estimates suit other constants too, such as those of a later stop.
    /// </summary>
    public static bool Suits(ReadOnlySpan<byte> stored, ReadOnlySpan<byte> digest) =>
        stored[PartBytes..^PartBytes].SequenceEqual(digest[PartBytes..^PartBytes]);

    /// <summary>What a member with another digest has, in words. Both digests are in hexadecimal digits.</summary>
    public static string Difference(string own, string other) =>
        (own.AsSpan().CommonPrefixLength(other) / 2) switch
        {
            var same when same < PartBytes || !IsOfPool(own) => s_differences[Math.Min(same / PartBytes, s_differences.Length - 1)],
            < 4 + 2 * PartBytes => "other rows, or another input file",
            < 4 + 3 * PartBytes => "another graph, another script, or other settings of its data",
            _ => "another 'stop' or other measures",
        };

    private static byte[] Hash(string text) => SHA256.HashData(Encoding.UTF8.GetBytes(text))[..PartBytes];
}
