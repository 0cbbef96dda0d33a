using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using Gossip.Core;

namespace Gossip.Methods.Messages;

/// <summary>Random signs D and Hadamard's matrix H, on 2ᵏ registers of eight numbers. Entries of HDv are nearly normal, whatever v is.</summary>
internal static class Rotation
{
    private static readonly Vector256<float>[] s_signs = [.. Enumerable.Range(0, 256).Select(bits => (Lanes(bits) << 31).AsSingle())];

    /// <summary>Lane k is 1 where bit k is set, else 0.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector256<int> Lanes(int bits) => Vector256.Min(Vector256.Create(bits) & Vector256.Create(1, 2, 4, 8, 16, 32, 64, 128), Vector256<int>.One);

    /// <summary>a ← Da, for a block that begins at entry <paramref name="first"/>: entry c changes its sign where bit c of the draws is set.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Flip(Span<Vector256<float>> a, CounterStream draws, int first)
    {
        ref Vector256<float> signs = ref MemoryMarshal.GetArrayDataReference(s_signs);
        for (int word = first / 64; !a.IsEmpty; word++)
        {
            ulong bits = draws.Bits(word);
            if (a.Length < 8)
            {
                for (int k = 0; k < a.Length; k++) a[k] ^= Unsafe.Add(ref signs, (byte)(bits >> 8 * k));
                return;
            }
            a[0] ^= Unsafe.Add(ref signs, (byte)bits);
            a[1] ^= Unsafe.Add(ref signs, (byte)(bits >> 8));
            a[2] ^= Unsafe.Add(ref signs, (byte)(bits >> 16));
            a[3] ^= Unsafe.Add(ref signs, (byte)(bits >> 24));
            a[4] ^= Unsafe.Add(ref signs, (byte)(bits >> 32));
            a[5] ^= Unsafe.Add(ref signs, (byte)(bits >> 40));
            a[6] ^= Unsafe.Add(ref signs, (byte)(bits >> 48));
            a[7] ^= Unsafe.Add(ref signs, (byte)(bits >> 56));
            a = a[8..];
        }
    }

    /// <summary>a ← Ha with entries ±1, so that HH = nI.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Hadamard(Span<Vector256<float>> a)
    {
        foreach (ref Vector256<float> each in a)
        {
            Vector256<float> v = each;
            v = Vector256.MultiplyAddEstimate(v, Vector256.Create(1f, -1, 1, -1, 1, -1, 1, -1), Vector256.Shuffle(v, Vector256.Create(1, 0, 3, 2, 5, 4, 7, 6)));
            v = Vector256.MultiplyAddEstimate(v, Vector256.Create(1f, 1, -1, -1, 1, 1, -1, -1), Vector256.Shuffle(v, Vector256.Create(2, 3, 0, 1, 6, 7, 4, 5)));
            each = Vector256.Create(v.GetLower() + v.GetUpper(), v.GetLower() - v.GetUpper());
        }
        int half = 1;
        for (; 8 * half <= a.Length; half *= 8)
            for (int first = 0; first < a.Length; first += 8 * half)
                foreach (ref Vector256<float> each in a.Slice(first, half)) Eight(ref each, half);
        for (; half < a.Length; half *= 2)
            for (int first = 0; first < a.Length; first += 2 * half)
                for (int k = first; k < first + half; k++) (a[k], a[k + half]) = (a[k] + a[k + half], a[k] - a[k + half]);
    }

    /// <summary>Three stages at once, on eight registers that lie <paramref name="s"/> apart.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Eight(ref Vector256<float> r0, nint s)
    {
        ref Vector256<float> r1 = ref Unsafe.Add(ref r0, s), r2 = ref Unsafe.Add(ref r1, s), r3 = ref Unsafe.Add(ref r2, s), r4 = ref Unsafe.Add(ref r3, s);
        ref Vector256<float> r5 = ref Unsafe.Add(ref r4, s), r6 = ref Unsafe.Add(ref r5, s), r7 = ref Unsafe.Add(ref r6, s);
        Vector256<float> a = r0 + r1, b = r0 - r1, c = r2 + r3, d = r2 - r3, e = r4 + r5, f = r4 - r5, g = r6 + r7, h = r6 - r7;
        (a, b, c, d, e, f, g, h) = (a + c, b + d, a - c, b - d, e + g, f + h, e - g, f - h);
        (r0, r1, r2, r3, r4, r5, r6, r7) = (a + e, b + f, c + g, d + h, a - e, b - f, c - g, d - h);
    }
}
