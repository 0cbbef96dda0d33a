using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace Gossip.Peers;

/// <summary>
/// A model that arrives fragment by fragment. It stays aside until it is whole, so a peer never ends up with parts of two models.
/// A fragment that equals the peer's own takes no memory.
/// </summary>
/// <param name="mirror">The peer's mirror.</param>
internal sealed class StagedModel(Mirror mirror)
{
    private readonly bool[] _hasArrived = new bool[mirror.Fragments.Count];
    private readonly (float[] Numbers, byte[] Hash)?[] _others = new (float[], byte[])?[mirror.Fragments.Count];
    private int _next;
    private int _ordered;

    /// <summary>The number of fragments that have arrived.</summary>
    public int Count { get; private set; }

    public bool IsWhole => Count == _hasArrived.Length;

    /// <summary>Whether the loop's model has taken all fragments.</summary>
    public bool IsApplied => _next == _others.Length && _ordered == 0;

    /// <summary>The hash of all fragments' hashes. Only for a whole model, and a loop that has ended.</summary>
    public string Hash => field ??= Convert.ToHexString(SHA256.HashData([.. Enumerable.Range(0, Count).SelectMany(HashOf)]));

    public Span<float> this[int fragment] => _others[fragment] is { } other ? other.Numbers : mirror[fragment];

    public bool Has(int fragment) => _hasArrived[fragment];

    public byte[] HashOf(int fragment) => _others[fragment]?.Hash ?? mirror.HashOf(fragment);

    /// <summary>Keeps a fragment, whose own numbers have been read into the mirror.</summary>
    public void Put(int fragment, ReadOnlySpan<float> numbers)
    {
        byte[] hash = SHA256.HashData(MemoryMarshal.AsBytes(numbers));
        if (!hash.AsSpan().SequenceEqual(mirror.HashOf(fragment)))
            _others[fragment] = (numbers.ToArray(), hash);
        _hasArrived[fragment] = true;
        Count++;
    }

    /// <summary>Gives the whole model to the loop. To be called until it <see cref="IsApplied"/>.</summary>
    public void Apply()
    {
        for (; _next < _others.Length && mirror.IsFree(_next); _next++)
        {
            if (_others[_next] is not { } other)
                continue;
            _others[_next] = null;
            _ordered++;
            mirror.Write(_next, other.Numbers, other.Hash, () => _ordered--);
        }
    }
}
