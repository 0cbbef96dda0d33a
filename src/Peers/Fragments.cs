namespace Gossip.Peers;

/// <summary>
/// The parts in which a model travels. Its trainable weights come first, and are mixed during training.
/// Its statistics, such as those of BatchNorm, follow; they travel only to newcomers and in the final mean.
/// </summary>
internal sealed class Fragments
{
    /// <summary>The most numbers of a fragment, which are 8 MB in float32.</summary>
    public const int Longest = 1 << 21;

    private const int Fewest = 8;

    private readonly (long Offset, int Count)[] _parts;

    public Fragments(long weights, long statistics)
    {
        (long, int)[] mixed = [.. Cut(0, weights, Fewest)];
        (Mixed, Length) = (mixed.Length, weights + statistics);
        _parts = [.. mixed, .. Cut(weights, statistics, 1)];
    }

    /// <summary>F, the number of fragments of weights.</summary>
    public int Mixed { get; }

    /// <summary>The number of all fragments.</summary>
    public int Count => _parts.Length;

    /// <summary>The number of weights and statistics.</summary>
    public long Length { get; }

    /// <summary>The numbers of the longest fragment.</summary>
    public int LongestCount => _parts.Max(part => part.Count);

    public (long Offset, int Count) this[int fragment] => _parts[fragment];

    private static IEnumerable<(long, int)> Cut(long offset, long numbers, int fewest)
    {
        long parts = Math.Max(fewest, (numbers + Longest - 1) / Longest);
        long blocks = (numbers + GridCode.Block - 1) / GridCode.Block;
        parts = Math.Min(parts, blocks);
        for (long part = 0; part < parts; part++)
        {
            long first = part * blocks / parts * GridCode.Block;
            long end = Math.Min(numbers, (part + 1) * blocks / parts * GridCode.Block);
            yield return (offset + first, (int)(end - first));
        }
    }
}
