using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;
using Gossip.Core;
using Gossip.Core.Kernels;

namespace Gossip.Objectives.Kernels;

/// <summary>
/// The data by features, in blocks of samples: a block holds, feature after feature, that feature of all its samples. Predictions
/// of eight samples then need no sums across lanes, and neither does the second pass but for one a feature. Up to 512 samples are
/// one block; more are cut into blocks that stay in the first cache from one pass to the next.
/// </summary>
internal sealed unsafe class FeatureBlocks
{
    /// <summary>The most samples of a block.</summary>
    public const int Most = 512;

    private const int FirstCache = 32_000, Together = 32;
    private readonly AlignedMatrix _data;
    private readonly int _block;
    private readonly int _features;
    private readonly int _samples;

    /// <summary>Address of the data, which are <see cref="Bytes"/> long.</summary>
    public double* Pointer => _data.Pointer;

    public long Bytes => _data.Bytes;

    public FeatureBlocks(AlignedMatrix rows)
    {
        (_features, _samples) = (rows.Columns, Padding.Of(rows.Rows));
        _data = AlignedMatrix.OfLength(checked(_features * _samples));
        _block = _samples <= Most ? Most : Math.Clamp(FirstCache / (sizeof(double) * _features) / Together * Together, Together, Most);
        for (int first = 0; first < rows.Rows; first += _block)
        {
            int count = Math.Min(_block, _samples - first);
            double* block = _data.Pointer + (long)first * _features;
            for (int r = first; r < Math.Min(first + count, rows.Rows); r++)
                for (int j = 0; j < _features; j++)
                    block[(long)j * count + r - first] = rows.Row(r)[j];
        }
    }

    /// <summary>The samples of the block that begins with a sample, with the zeros that pad them to whole registers.</summary>
    public int CountFrom(int first) => Math.Min(_block, _samples - first);

    /// <summary>Writes aᵣᵀx for the block that begins with a sample.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Predict(int first, double* x, double* to)
    {
        double* data = _data.Pointer + (long)first * _features;
        int features = _features, count = CountFrom(first), done = 0;
        if (!Avx512F.IsSupported)
        {
            HalfRegisters.Predict(data, count, features, x, to);
            return;
        }
        // one sum alone would wait for itself at every feature
        for (; done + Together <= count; done += Together)
        {
            Vector512<double> t0 = default, t1 = default, t2 = default, t3 = default;
            double* sample = data + done;
            for (int j = 0; j < features; j++, sample += count)
            {
                Vector512<double> xj = Vector512.Create(x[j]);
                t0 = Vector512.FusedMultiplyAdd(Vector512.Load(sample), xj, t0);
                t1 = Vector512.FusedMultiplyAdd(Vector512.Load(sample + 8), xj, t1);
                t2 = Vector512.FusedMultiplyAdd(Vector512.Load(sample + 16), xj, t2);
                t3 = Vector512.FusedMultiplyAdd(Vector512.Load(sample + 24), xj, t3);
            }
            t0.Store(to + done);
            t1.Store(to + done + 8);
            t2.Store(to + done + 16);
            t3.Store(to + done + 24);
        }
        for (; done < count; done += 8)
        {
            Vector512<double> t = default;
            double* sample = data + done;
            for (int j = 0; j < features; j++, sample += count)
                t = Vector512.FusedMultiplyAdd(Vector512.Load(sample), Vector512.Create(x[j]), t);
            t.Store(to + done);
        }
    }

    /// <summary>gradient ← gradient + Σᵣ slopeᵣ·aᵣ for the block that begins with a sample.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(int first, double* slopes, double* gradient)
    {
        double* data = _data.Pointer + (long)first * _features;
        int features = _features, count = CountFrom(first);
        if (!Avx512F.IsSupported)
        {
            HalfRegisters.Add(data, count, features, slopes, gradient);
            return;
        }
        int feature = 0;
        for (; feature + 8 <= features; feature += 8)
        {
            double* d0 = data + (long)feature * count, d1 = d0 + count, d2 = d1 + count, d3 = d2 + count;
            double* d4 = d3 + count, d5 = d4 + count, d6 = d5 + count, d7 = d6 + count;
            Vector512<double> s0 = default, s1 = default, s2 = default, s3 = default;
            Vector512<double> s4 = default, s5 = default, s6 = default, s7 = default;
            for (int s = 0; s < count; s += 8)
            {
                Vector512<double> slope = Vector512.Load(slopes + s);
                s0 = Vector512.FusedMultiplyAdd(Vector512.Load(d0 + s), slope, s0);
                s1 = Vector512.FusedMultiplyAdd(Vector512.Load(d1 + s), slope, s1);
                s2 = Vector512.FusedMultiplyAdd(Vector512.Load(d2 + s), slope, s2);
                s3 = Vector512.FusedMultiplyAdd(Vector512.Load(d3 + s), slope, s3);
                s4 = Vector512.FusedMultiplyAdd(Vector512.Load(d4 + s), slope, s4);
                s5 = Vector512.FusedMultiplyAdd(Vector512.Load(d5 + s), slope, s5);
                s6 = Vector512.FusedMultiplyAdd(Vector512.Load(d6 + s), slope, s6);
                s7 = Vector512.FusedMultiplyAdd(Vector512.Load(d7 + s), slope, s7);
            }
            (Vector512.Load(gradient + feature) + Lanes.Sums(s0, s1, s2, s3, s4, s5, s6, s7)).Store(gradient + feature);
        }
        for (; feature < features; feature++)
        {
            double* column = data + (long)feature * count;
            Vector512<double> sum = default;
            for (int s = 0; s < count; s += 8)
                sum = Vector512.FusedMultiplyAdd(Vector512.Load(column + s), Vector512.Load(slopes + s), sum);
            gradient[feature] += Lanes.Sum(sum);
        }
    }
}
