using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Gossip.Core.Kernels;

/// <summary>Numbers of 16 bits.</summary>
internal static class Halves
{
    /// <summary>Widens them to 32 bits, which is exact.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Widen(ReadOnlySpan<Half> from, Span<float> to)
    {
        ReadOnlySpan<ushort> bits = MemoryMarshal.Cast<Half, ushort>(from);
        int k = 0;
        for (; k + Vector<ushort>.Count <= bits.Length; k += Vector<ushort>.Count)
        {
            Vector.Widen(new Vector<ushort>(bits[k..]), out Vector<uint> low, out Vector<uint> high);
            FloatsOf(low).CopyTo(to[k..]);
            FloatsOf(high).CopyTo(to[(k + Vector<uint>.Count)..]);
        }
        for (; k < bits.Length; k++)
            to[k] = (float)from[k];
    }

    /// <summary>Moves exponent and mantissa to their places. A product corrects the exponent's bias, also below 2⁻¹⁴.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<float> FloatsOf(Vector<uint> bits)
    {
        const float TwoToThe112 = 5.192296858534828e33f;
        Vector<uint> size = bits & new Vector<uint>(0x7FFF);
        Vector<uint> finite = Vector.AsVectorUInt32(Vector.AsVectorSingle(size << 13) * TwoToThe112);
        Vector<uint> fullExponent = Vector.GreaterThanOrEqual(size, new Vector<uint>(0x7C00)) & new Vector<uint>(0x7F800000);
        return Vector.AsVectorSingle(finite | fullExponent | ((bits ^ size) << 16));
    }
}
