using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Gossip.Peers;

/// <summary>
/// What an exchange does to a peer's weights. With the pair's mean m of the snapshots s, and the trailing average z of earlier means:
/// d = 0.1 (m − z); z += d; x += (m − s) + 0.5 d. The push 0.5 d doubles movement that lasts for some ten exchanges.
/// </summary>
internal sealed class TrailingAverage(int fragments)
{
    private const float Trail = 0.1f;

    private readonly float[]?[] _z = new float[fragments][];

    /// <summary>The share of d that is added to the weights.</summary>
    private const float Push = 0.5f;

    /// <summary>Replaces a snapshot s by the correction of the weights.</summary>
    /// <param name="fragment">The fragment's number. Its z begins as its first snapshot.</param>
    /// <param name="s">The snapshot.</param>
    /// <param name="answer">The code of w ≈ sᵢ − sⱼ.</param>
    /// <param name="share">m = s + share·w, which is −½ at the initiator i and ½ at j.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Correct(int fragment, Span<float> s, ReadOnlySpan<byte> answer, float share)
    {
        float[] z = _z[fragment] ??= s.ToArray();
        Span<float> w = stackalloc float[GridCode.Block];
        for (int b = 0; b < GridCode.Blocks(s.Length); b++)
        {
            int first = b * GridCode.Block;
            int count = Math.Min(GridCode.Block, s.Length - first);
            GridCode.Decode(answer, s.Length, b, w);
            Correct(s.Slice(first, count), z.AsSpan(first, count), w, share);
        }
    }

    /// <summary>Replaces a snapshot by the whole way to the partner's, which is sign·w. That is no progress, so z begins anew.</summary>
    public void Follow(int fragment, Span<float> s, ReadOnlySpan<byte> answer, float sign)
    {
        _z[fragment] = null;
        Span<float> w = stackalloc float[GridCode.Block];
        for (int b = 0; b < GridCode.Blocks(s.Length); b++)
        {
            GridCode.Decode(answer, s.Length, b, w);
            Span<float> block = s[(b * GridCode.Block)..];
            for (int k = 0; k < Math.Min(GridCode.Block, block.Length); k++)
                block[k] = sign * w[k];
        }
    }

    /// <summary>Forgets z, for weights that were replaced, or that move without exchanges.</summary>
    public void Clear() => Array.Clear(_z);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Correct(Span<float> s, Span<float> z, Span<float> w, float share)
    {
        Span<Vector512<float>> sv = MemoryMarshal.Cast<float, Vector512<float>>(s);
        Span<Vector512<float>> zv = MemoryMarshal.Cast<float, Vector512<float>>(z);
        Span<Vector512<float>> wv = MemoryMarshal.Cast<float, Vector512<float>>(w);
        for (int k = 0; k < sv.Length; k++)
        {
            Vector512<float> move = share * wv[k];
            Vector512<float> d = Trail * (sv[k] + move - zv[k]);
            zv[k] += d;
            sv[k] = move + Push * d;
        }
        for (int k = sv.Length * Vector512<float>.Count; k < s.Length; k++)
        {
            float move = share * w[k];
            float d = Trail * (s[k] + move - z[k]);
            z[k] += d;
            s[k] = move + Push * d;
        }
    }
}
