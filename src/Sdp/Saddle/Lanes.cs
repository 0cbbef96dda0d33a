using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace Gossip.Sdp.Saddle;

/// <summary>One entry of each of 32 vectors, in single precision. Every machine forms the same bits.</summary>
internal readonly struct Lanes(Vector256<float> a, Vector256<float> b, Vector256<float> c, Vector256<float> d)
{
    public const int Count = 32;
    private const MethodImplOptions Inline = MethodImplOptions.AggressiveInlining;

    private readonly Vector256<float> _a = a, _b = b, _c = c, _d = d;

    [MethodImpl(Inline)]
    public static Lanes operator +(in Lanes x, in Lanes y) => new(x._a + y._a, x._b + y._b, x._c + y._c, x._d + y._d);

    [MethodImpl(Inline)]
    public static Lanes operator -(in Lanes x, in Lanes y) => new(x._a - y._a, x._b - y._b, x._c - y._c, x._d - y._d);

    [MethodImpl(Inline)]
    public static Lanes operator *(float f, in Lanes x) => new(f * x._a, f * x._b, f * x._c, f * x._d);

    /// <summary>This plus x y, lane by lane.</summary>
    [MethodImpl(Inline)]
    public Lanes Plus(in Lanes x, in Lanes y) => new(
        Vector256.FusedMultiplyAdd(x._a, y._a, _a), Vector256.FusedMultiplyAdd(x._b, y._b, _b),
        Vector256.FusedMultiplyAdd(x._c, y._c, _c), Vector256.FusedMultiplyAdd(x._d, y._d, _d));

    /// <summary>This plus f y.</summary>
    [MethodImpl(Inline)]
    public Lanes Plus(float f, in Lanes y)
    {
        Vector256<float> x = Vector256.Create(f);
        return new(
            Vector256.FusedMultiplyAdd(x, y._a, _a), Vector256.FusedMultiplyAdd(x, y._b, _b),
            Vector256.FusedMultiplyAdd(x, y._c, _c), Vector256.FusedMultiplyAdd(x, y._d, _d));
    }

    /// <summary>This over y, and 0 in the lanes where y is not positive.</summary>
    public Lanes Over(in Lanes y) => new(Over(_a, y._a), Over(_b, y._b), Over(_c, y._c), Over(_d, y._d));

    /// <summary>This, and 0 in the lanes where it is at most y.</summary>
    public Lanes Above(in Lanes y) => new(Above(_a, y._a), Above(_b, y._b), Above(_c, y._c), Above(_d, y._d));

    /// <summary>The sum over all lanes.</summary>
    [MethodImpl(Inline)]
    public float Sum()
    {
        Vector256<float> eight = _a + _b + (_c + _d);
        Vector128<float> four = eight.GetLower() + eight.GetUpper();
        return four[0] + four[1] + (four[2] + four[3]);
    }

    private static Vector256<float> Above(Vector256<float> x, Vector256<float> y) => Vector256.AndNot(x, Vector256.LessThanOrEqual(x, y));

    private static Vector256<float> Over(Vector256<float> x, Vector256<float> y) => Vector256.GreaterThan(y, default) & (x / y);
}
