using System.Runtime.InteropServices;
using Gossip.Core;

namespace Gossip.Peers;

/// <summary>A copy of a model for a snapshot, taken while its loop trains. Each fragment is read as soon as no exchange holds it.</summary>
internal sealed class ModelCopy(Mirror mirror)
{
    private readonly float[][] _numbers = new float[mirror.Fragments.Count][];
    private readonly HashSet<int> _unasked = [.. Enumerable.Range(0, mirror.Fragments.Count)];
    private readonly TaskCompletionSource<bool> _taken = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>True once the copy is whole; false if it was given up, or has numbers that are not finite.</summary>
    public Task<bool> Taken => _taken.Task;

    /// <summary>The counts of the job when the last fragment was read.</summary>
    public byte[] Counts { get; private set; } = [];

    /// <summary>Reads what it can.</summary>
    public void Advance(JobCounts counts)
    {
        if (Taken.IsCompleted)
            return;
        _unasked.RemoveWhere(fragment => mirror.TryRead(fragment, Keep));
        if (Array.Exists(_numbers, fragment => fragment is null))
            return;
        Counts = counts.ToBytes();
        _taken.TrySetResult(true);
    }

    public void GiveUp() => _taken.TrySetResult(false);

    /// <summary>The weights, then the statistics, in float32.</summary>
    public Blob ToBlob() => Blob.Of(to => Array.ForEach(_numbers, fragment => to.Write(MemoryMarshal.AsBytes(fragment.AsSpan()))));

    private void Keep(int fragment)
    {
        if (mirror.IsSound(fragment))
            _numbers[fragment] = mirror[fragment].ToArray();
        else
            GiveUp();
    }
}
