using System.Buffers;
using Gossip.Core;
using Gossip.Objectives.Contracts;

namespace Gossip.Objectives.Privacy;

/// <summary>What a node releases of its rows: Σ shorten(∇φᵣ(x), C) + σCz over rows that coins have chosen (Abadi et al., CCS 2016).</summary>
/// <param name="SamplingRate">q, the probability of each row.</param>
/// <param name="Clip">C.</param>
/// <param name="Sigma">σ.</param>
/// <param name="Noise">The coins and z.</param>
internal record GaussianMechanism(double SamplingRate, double Clip, double Sigma, Noise Noise)
{
    /// <summary>Asked once before each release, with its draw. Where the budget says no, the release is zero.</summary>
    public Func<long, bool> Admits { get; init; } = _ => true;

    /// <summary>Writes a release of <paramref name="dimension"/> numbers to the padded <paramref name="sum"/>. An empty batch still has its noise. Allocates nothing.</summary>
    public virtual void Release(IClippedRows rows, ReadOnlySpan<double> x, long draw, int dimension, Span<double> sum)
    {
        sum.Clear();
        if (!Admits(draw)) return;
        int[] room = ArrayPool<int>.Shared.Rent(rows.Rows);
        rows.AddClipped(x, Noise.Choose(draw, SamplingRate, room.AsSpan(0, rows.Rows)), Clip, sum);
        ArrayPool<int>.Shared.Return(room);
        Noise.Add(draw, Sigma * Clip, sum[..dimension]);
    }
}
