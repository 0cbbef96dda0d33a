using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace Gossip.Nodes.Engines.State;

/// <summary>
/// SHA-256 over the numbers of a state. Every NaN counts as the same: its sign and payload depend on the order of operands,
/// which IEEE 754 leaves open, so a run that diverges would have another digest on every runtime.
/// </summary>
internal sealed class StateDigest : IDisposable
{
    private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);

    public void Add(ReadOnlySpan<double> numbers)
    {
        int from = 0;
        for (int k = 0; k < numbers.Length; k++)
        {
            if (!double.IsNaN(numbers[k])) continue;
            Append(numbers[from..k]);
            Append([double.NaN]);
            from = k + 1;
        }
        Append(numbers[from..]);
    }

    public void Add(long count) => _hash.AppendData(BitConverter.GetBytes(count));

    /// <summary>The digest of all that was added, in hexadecimal digits.</summary>
    public override string ToString() => Convert.ToHexStringLower(_hash.GetCurrentHash());

    public void Dispose() => _hash.Dispose();

    private void Append(ReadOnlySpan<double> numbers) => _hash.AppendData(MemoryMarshal.AsBytes(numbers));
}
