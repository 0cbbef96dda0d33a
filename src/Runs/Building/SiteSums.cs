using System.Runtime.InteropServices;
using Gossip.Objectives.Contracts;

namespace Gossip.Runs.Building;

/// <summary>Adds up a vector of each process in the set-up.</summary>
internal static class SiteSums
{
    /// <summary>The first node of each process tells the vector. Only the total is stored. Without sites, it is the own vector.</summary>
    public static double[] Total(ISites? sites, string topic, Func<double[]> own)
    {
        if (sites is null)
            return own();
        IReadOnlyList<NodeShare<byte[]>> total = sites.Gather<byte[]>(
            topic,
            node => node == sites.Own[0] ? BytesOf(own()) : [],
            kept: all => [new("", -1, BytesOf(Sum(all))), .. all.Select(summand => summand with { Value = [] })]
        );
        return Sum(total);
    }

    private static byte[] BytesOf(double[] numbers) => [.. MemoryMarshal.AsBytes(numbers.AsSpan())];

    private static double[] Sum(IReadOnlyList<NodeShare<byte[]>> summands)
    {
        double[] sum = new double[summands.Max(summand => summand.Value.Length) / sizeof(double)];
        foreach (NodeShare<byte[]> summand in summands)
        {
            ReadOnlySpan<double> part = MemoryMarshal.Cast<byte, double>(summand.Value);
            for (int k = 0; k < part.Length; k++)
                sum[k] += part[k];
        }
        return sum;
    }
}
