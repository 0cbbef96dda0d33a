using System.Diagnostics;
using System.Text;
using Gossip.Runs.Results;

namespace Gossip.Runs.Running;

/// <summary>A moment of a run that can be gone back to: in memory, or on disk where it is large. To keep one takes a hundredth of the time at most.</summary>
#pragma warning disable CA1001 // memory needs no end
internal sealed class KeptMoment
#pragma warning restore CA1001
{
    private const long MostNumbers = 1 << 25;
    private const int Share = 100;
    private readonly MemoryStream _bytes = new();
    private Checkpoint? _checkpoint;
    private long _keptAt;
    private TimeSpan _took;

    /// <summary>Keeps the present moment, if the last was long enough ago.</summary>
    /// <param name="numbers">How many numbers it has.</param>
    /// <param name="now">What a checkpoint says of it.</param>
    /// <param name="store">Writes what the runtime has to say.</param>
    /// <param name="save">Saves it to disk.</param>
    public void Keep(long numbers, Func<Checkpoint> now, Action<BinaryWriter> store, Action save)
    {
        if (_keptAt != 0 && Stopwatch.GetElapsedTime(_keptAt) < Share * _took) return;
        long began = Stopwatch.GetTimestamp();
        if (numbers > MostNumbers)
        {
            save();
        }
        else
        {
            _bytes.SetLength(0);
            // growing by steps would leave twice as much behind
            _bytes.Capacity = Math.Max(_bytes.Capacity, (int)(1.25 * sizeof(double) * numbers));
            using (BinaryWriter to = new(_bytes, Encoding.UTF8, leaveOpen: true)) store(to);
            _checkpoint = now();
        }
        _took = Stopwatch.GetElapsedTime(began, _keptAt = Stopwatch.GetTimestamp());
    }

    /// <summary>Saves it, where it is not on disk already.</summary>
    public void SaveTo(RunFolder folder) => _checkpoint?.Save(folder, to => to.Write(_bytes.GetBuffer().AsSpan(0, (int)_bytes.Length)));
}
