using System.Runtime.InteropServices;

namespace Gossip.Core;

/// <summary>Arrays of numbers in binary files, as they lie in memory and without their lengths: the reader knows them.</summary>
internal static class NumberArrays
{
    /// <summary>Writes arrays one after another.</summary>
    public static void WriteNumbers(this BinaryWriter to, params ReadOnlySpan<double[]> arrays)
    {
        foreach (double[] numbers in arrays) to.Write(MemoryMarshal.AsBytes<double>(numbers));
    }

    /// <summary>Fills arrays with what <see cref="WriteNumbers"/> wrote.</summary>
    public static void ReadNumbers(this BinaryReader from, params ReadOnlySpan<double[]> arrays)
    {
        foreach (double[] numbers in arrays) from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(numbers.AsSpan()));
    }
}
