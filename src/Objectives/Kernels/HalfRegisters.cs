using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Core.Kernels;
using static System.Runtime.Intrinsics.Vector256;

namespace Gossip.Objectives.Kernels;

/// <summary>
/// The passes of <see cref="FeatureBlocks"/> for processors without registers of eight numbers, with the same bits. In one long method,
/// the compiler turns the operations on such registers into calls.
/// </summary>
internal static unsafe class HalfRegisters
{
    private const MethodImplOptions Apart = MethodImplOptions.AggressiveOptimization | MethodImplOptions.NoInlining;

    /// <summary>tᵣ = aᵣᵀx.</summary>
    [MethodImpl(Apart)]
    public static void Predict(double* data, int count, int features, double* x, double* t)
    {
        for (int first = 0; first < count; first += 8)
        {
            Vector256<double> low = default, high = default;
            double* sample = data + first;
            for (int j = 0; j < features; j++, sample += count)
                (low, high) = (FusedMultiplyAdd(Load(sample), Create(x[j]), low), FusedMultiplyAdd(Load(sample + 4), Create(x[j]), high));
            low.Store(t + first);
            high.Store(t + first + 4);
        }
    }

    /// <summary>gradient ← gradient + Σᵣ tᵣaᵣ.</summary>
    [MethodImpl(Apart)]
    public static void Add(double* data, int count, int features, double* t, double* gradient)
    {
        for (int j = 0; j < features; j++, data += count)
        {
            Vector256<double> low = default, high = default;
            for (int s = 0; s < count; s += 8) (low, high) = (FusedMultiplyAdd(Load(data + s), Load(t + s), low), FusedMultiplyAdd(Load(data + s + 4), Load(t + s + 4), high));
            gradient[j] += Lanes.Sum(Vector512.Create(low, high));
        }
    }
}
