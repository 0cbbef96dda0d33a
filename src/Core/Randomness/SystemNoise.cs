using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace Gossip.Core.Randomness;

/// <summary>Noise from the system's cryptographic generator: new at every call, and kept nowhere.</summary>
internal sealed class SystemNoise : Noise
{
    /// <inheritdoc/>
    protected override void Fill(long stream, int first, Span<ulong> bits) => RandomNumberGenerator.Fill(MemoryMarshal.AsBytes(bits));
}
