using System.Runtime.InteropServices;

namespace Gossip.Objectives.Likelihoods;

/// <summary>What all members are asked in one pass over their rows.</summary>
/// <param name="X">The parameters, one output after another.</param>
/// <param name="Wanted">The sums at these parameters.</param>
internal sealed record SumRequest(double[] X, Wanted Wanted)
{
    /// <summary>The length of <see cref="ToBytes"/>.</summary>
    public long Bytes => 1 + (long)sizeof(double) * X.Length;

    public bool Wants(Wanted sums) => (Wanted & sums) != 0;

    public byte[] ToBytes() => [(byte)Wanted, .. MemoryMarshal.AsBytes(X.AsSpan())];

    public static SumRequest Parse(ReadOnlySpan<byte> bytes) => new([.. MemoryMarshal.Cast<byte, double>(bytes[1..])], (Wanted)bytes[0]);
}
