using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace Gossip.Methods.Messages;

/// <summary>
/// The positive levels that round a standard normal number best (Max, "Quantizing for minimum distortion", 1960): Lloyd–Max levels for 2 and 4 bits,
/// equal steps for 8. One of the bits is the sign.
/// </summary>
[method: MethodImpl(MethodImplOptions.AggressiveInlining)]
internal readonly struct NormalLevels(int bits)
{
    private const float Step = 0.0308f;
    private static readonly float[] Two = [0.45278004f, 1.5104176f, 0, 0, 0, 0, 0, 0],
        Four = [0.12839503f, 0.3880483f, 0.6567591f, 0.94234034f, 1.2562312f, 1.6180464f, 2.0690172f, 2.7326368f];
    private static readonly float[] CutsOfTwo = Cuts(Two), CutsOfFour = Cuts(Four);

    private readonly Vector256<float> _levels = Vector256.Create(bits == 2 ? Two : Four);
    private readonly Vector256<float> _cuts = Vector256.Create(bits == 2 ? CutsOfTwo : CutsOfFour);

    /// <summary>The numbers of the levels nearest to some sizes.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vector256<int> Nearest(Vector256<float> sizes)
    {
        if (bits == 8) return Vector256.Min(Vector256.ConvertToInt32Native(sizes * (1 / Step)), Vector256.Create(127));
        return Bisect(sizes, bits == 2 ? default : Bisect(sizes, Bisect(sizes, default, Vector256.Create(4)), Vector256.Create(2)), Vector256<int>.One);
    }

    /// <summary>The levels of some numbers.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Vector256<float> At(Vector256<int> numbers) =>
        bits == 8 ? (Vector256.ConvertToSingle(numbers) + Vector256.Create(0.5f)) * Step : Vector256.ShuffleNative(_levels, numbers);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Vector256<int> Bisect(Vector256<float> sizes, Vector256<int> numbers, Vector256<int> bit) =>
        numbers | bit & Vector256.GreaterThan(sizes, Vector256.ShuffleNative(_cuts, numbers | bit)).AsInt32();

    /// <summary>Where each level begins.</summary>
    private static float[] Cuts(float[] levels) => [0, .. levels.Zip(levels[1..], (low, high) => (low + high) / 2)];
}
