using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using Gossip.Data.Tables;
using static System.Runtime.Intrinsics.Vector256;

namespace Gossip.Objectives.Likelihoods;

/// <summary>
/// The products of one vector with standardised rows, from their cells where these stand. The means are subtracted in registers, and the
/// factors act on the vector. So no row is copied, and a large mean cancels no digits.
/// </summary>
internal sealed class CellProducts(RowView view, Standardisation standard)
{
    /// <summary>The rows that are read together, and the numbers in a register.</summary>
    public const int Rows = 4;

    private readonly int _width = standard.Width;
    private readonly int _inRegisters = standard.Width & -Rows;

    private bool HasBias => view.Width > _width;

    /// <summary>tᵢ = aᵀx for the four rows from one on. Beyond the table, they are 0.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Predict(int first, ReadOnlySpan<double> x, Span<double> t)
    {
        Four a = new(view, first);
        ref double means = ref MemoryMarshal.GetArrayDataReference(standard.Means);
        ref double factors = ref MemoryMarshal.GetArrayDataReference(standard.Factors);
        ref double from = ref MemoryMarshal.GetReference(x[..view.Width]);
        (Vector256<double> s0, Vector256<double> s1, Vector256<double> s2, Vector256<double> s3) = (default, default, default, default);
        for (nuint k = 0, end = (nuint)_inRegisters; k < end; k += Rows)
        {
            Vector256<double> mean = LoadUnsafe(ref means, k);
            Vector256<double> w = LoadUnsafe(ref from, k) * LoadUnsafe(ref factors, k);
            s0 = FusedMultiplyAdd(LoadUnsafe(in a.First, k) - mean, w, s0);
            s1 = FusedMultiplyAdd(LoadUnsafe(in a.Second, k) - mean, w, s1);
            s2 = FusedMultiplyAdd(LoadUnsafe(in a.Third, k) - mean, w, s2);
            s3 = FusedMultiplyAdd(LoadUnsafe(in a.Fourth, k) - mean, w, s3);
        }
        Vector256<double> sums = Create(Sum(s0), Sum(s1), Sum(s2), Sum(s3)) + Create(HasBias ? x[_width] : 0);
        for (int k = _inRegisters; k < _width; k++)
            sums += (a.Column(k) - Create(standard.Means[k])) * (x[k] * standard.Factors[k]);
        sums.CopyTo(t);
        if (first + Rows > view.Rows)
            t[Math.Max(0, view.Rows - first)..Rows].Clear();
    }

    /// <summary>sums ← sums + Σᵢ cᵢ aᵢ for the four rows from one on. Beyond the table, c must be 0.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void AddRows(int first, ReadOnlySpan<double> c, Span<double> sums)
    {
        Four a = new(view, first);
        ref double means = ref MemoryMarshal.GetArrayDataReference(standard.Means);
        ref double factors = ref MemoryMarshal.GetArrayDataReference(standard.Factors);
        ref double to = ref MemoryMarshal.GetReference(sums[..view.Width]);
        (Vector256<double> c0, Vector256<double> c1) = (Create(c[0]), Create(c[1]));
        (Vector256<double> c2, Vector256<double> c3) = (Create(c[2]), Create(c[3]));
        for (nuint k = 0, end = (nuint)_inRegisters; k < end; k += Rows)
        {
            Vector256<double> mean = LoadUnsafe(ref means, k);
            Vector256<double> sum = (LoadUnsafe(in a.First, k) - mean) * c0;
            sum = FusedMultiplyAdd(LoadUnsafe(in a.Second, k) - mean, c1, sum);
            sum = FusedMultiplyAdd(LoadUnsafe(in a.Third, k) - mean, c2, sum);
            sum = FusedMultiplyAdd(LoadUnsafe(in a.Fourth, k) - mean, c3, sum);
            FusedMultiplyAdd(sum, LoadUnsafe(ref factors, k), LoadUnsafe(ref to, k)).StoreUnsafe(ref to, k);
        }
        for (int k = _inRegisters; k < _width; k++)
            sums[k] += Dot(a.Column(k) - Create(standard.Means[k]), Create(c)) * standard.Factors[k];
        if (HasBias)
            sums[_width] += c[0] + c[1] + (c[2] + c[3]);
    }

    /// <summary>The first cells of four rows. The table's last row stands in for those beyond it.</summary>
    private readonly ref struct Four
    {
        public readonly ref readonly double First;
        public readonly ref readonly double Second;
        public readonly ref readonly double Third;
        public readonly ref readonly double Fourth;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public Four(RowView view, int first)
        {
            int last = view.Rows - 1;
            First = ref view.CellsOf(Math.Min(first, last))[0];
            Second = ref view.CellsOf(Math.Min(first + 1, last))[0];
            Third = ref view.CellsOf(Math.Min(first + 2, last))[0];
            Fourth = ref view.CellsOf(Math.Min(first + 3, last))[0];
        }

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public Vector256<double> Column(int k) => Create(At(in First, k), At(in Second, k), At(in Third, k), At(in Fourth, k));

        private static double At(in double row, int k) => Unsafe.Add(ref Unsafe.AsRef(in row), k);
    }
}
