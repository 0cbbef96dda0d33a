using System.Collections;
using System.Runtime.CompilerServices;

namespace Gossip.Methods.Online;

/// <summary>A queue of the keys of features, which holds each key at most once.</summary>
internal sealed class KeyQueue
{
    /// <summary>An empty queue keeps room for so many keys.</summary>
    private const int KeptRoom = 1 << 16;

    private readonly Queue<int> _keys = new();
    private readonly BitArray _isQueued = new(0);

    public int Count => _keys.Count;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(int key)
    {
        if (key >= _isQueued.Length)
            _isQueued.Length = 2 * key + 1;
        if (_isQueued[key])
            return;
        _isQueued[key] = true;
        _keys.Enqueue(key);
    }

    /// <summary>Removes the oldest key, and returns it.</summary>
    public int Take()
    {
        int key = _keys.Dequeue();
        _isQueued[key] = false;
        if (_keys is { Count: 0, Capacity: > KeptRoom })
            _keys.TrimExcess();
        return key;
    }

    /// <summary>Removes all keys, and returns them.</summary>
    public int[] TakeAll()
    {
        int[] keys = Count == 0 ? [] : new int[Count];
        for (int k = 0; k < keys.Length; k++)
            keys[k] = Take();
        return keys;
    }
}
