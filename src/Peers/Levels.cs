using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace Gossip.Peers;

/// <summary>Sixteen whole numbers of a <see cref="GridCode"/>: bytes where they travel, and float32 where they are computed with.</summary>
internal static class Levels
{
    /// <summary>The largest size of a level.</summary>
    public const float Most = 127;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector512<float> Widen(Vector128<sbyte> bytes)
    {
        Vector256<short> shorts = Vector256.WidenLower(bytes.ToVector256Unsafe());
        return Vector512.ConvertToSingle(Vector512.WidenLower(shorts.ToVector512Unsafe()));
    }

    /// <summary>The levels as bytes, clamped to ±<see cref="Most"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector128<sbyte> Narrow(Vector512<float> levels)
    {
        Vector512<float> clamped = Vector512.ClampNative(levels, Vector512.Create(-Most), Vector512.Create(Most));
        Vector512<int> whole = Vector512.ConvertToInt32Native(clamped);
        Vector256<short> shorts = Vector256.Narrow(whole.GetLower(), whole.GetUpper());
        return Vector128.Narrow(shorts.GetLower(), shorts.GetUpper());
    }
}
