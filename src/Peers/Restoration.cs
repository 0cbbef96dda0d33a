using System.Runtime.InteropServices;
using Gossip.Core;

namespace Gossip.Peers;

/// <summary>Gives a snapshot's model to a loop that trains.</summary>
/// <param name="mirror">The peer's mirror.</param>
/// <param name="stored">What <see cref="ModelCopy.ToBlob"/> has given.</param>
/// <param name="counts">The counts behind that model.</param>
internal sealed class Restoration(Mirror mirror, Blob stored, byte[] counts)
{
    private readonly StagedModel _model = new(mirror);
    private readonly Queue<float[]> _unread = new(Read(stored, mirror.Fragments));

    public byte[] Counts => counts;

    /// <summary>Goes on, and returns whether the loop has the model.</summary>
    public bool Advance()
    {
        while (_unread.TryPeek(out float[]? numbers) && mirror.TryRead(mirror.Fragments.Count - _unread.Count, k => _model.Put(k, numbers)))
            _unread.Dequeue();
        if (_model.IsWhole)
            _model.Apply();
        return _model.IsApplied;
    }

    private static IEnumerable<float[]> Read(Blob stored, Fragments fragments)
    {
        using Stream from = stored.Open();
        for (int k = 0; k < fragments.Count; k++)
        {
            float[] numbers = new float[fragments[k].Count];
            from.ReadExactly(MemoryMarshal.AsBytes(numbers.AsSpan()));
            yield return numbers;
        }
    }
}
