using System.Collections.Concurrent;

namespace Gossip.Core;

/// <summary>
/// The digests that earlier releases computed for an experiment. Checkpoints of a cluster carry a digest, and stay valid after an upgrade.
/// Running processes compare only the present digest.
/// </summary>
internal static class EarlierDigests
{
    private static readonly ConcurrentDictionary<string, IEnumerable<byte[]>> s_byPresentDigest = new(StringComparer.Ordinal);

    /// <summary>Records what a digest was in earlier releases. <paramref name="earlier"/> is enumerated only for a checkpoint that differs.</summary>
    public static void Add(ReadOnlySpan<byte> present, IEnumerable<byte[]> earlier) =>
        s_byPresentDigest[Convert.ToHexString(present)] = earlier;

    /// <summary>Whether the digest that a checkpoint stores stands for the same experiment as the present digest.</summary>
    public static bool Match(byte[] stored, ReadOnlySpan<byte> present) =>
        s_byPresentDigest
            .GetValueOrDefault(Convert.ToHexString(present), [])
            .Prepend(present.ToArray())
            .Any(digest => SharedDigest.WithoutConstants(digest).SequenceEqual(SharedDigest.WithoutConstants(stored)));
}
