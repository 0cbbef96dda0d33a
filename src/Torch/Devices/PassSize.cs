using System.Runtime.InteropServices;
using Gossip.Objectives.Programs;

namespace Gossip.Torch.Devices;

/// <summary>How many rows a network takes at once when it goes over all of them. The number halves whenever the device is full.</summary>
internal sealed class PassSize(int rows)
{
    /// <summary>The most rows of any pass; more would only take memory.</summary>
    public const int Most = 512;

    /// <summary>Up to this length of a row, the host takes the most rows. The last bits of stored runs depend on that.</summary>
    private const long ShortRow = 4096;

    private const long BytesWithBatch = 1 << 17;
    private const long BytesWithoutBatch = 1 << 21;

    private volatile int _rows = rows;

    public int Rows => _rows;

    /// <summary>For a loss that is not the mean of its parts.</summary>
    public static PassSize All { get; } = new(int.MaxValue);

    /// <summary>A batch, or more rows if they have few bytes. On a GPU, such a pass needs little more memory than a step.</summary>
    /// <param name="numbers">The numbers of a row.</param>
    /// <param name="batch">The rows of a step; null for all.</param>
    /// <param name="isOnHost">Whether the CPU computes.</param>
    public static PassSize For(long numbers, int? batch, bool isOnHost)
    {
        if (isOnHost && numbers <= ShortRow)
            return new(Most);
        long bytes = batch is null || isOnHost ? BytesWithoutBatch : BytesWithBatch;
        return new((int)Math.Clamp(Math.Max(batch ?? 1, bytes / (sizeof(float) * numbers)), 1, Most));
    }

    /// <summary>Whether a pass of so many rows has failed for lack of memory, and is worth another try with fewer.</summary>
    public bool Shrinks(ExternalException error, int tried)
    {
        if (DeviceFaults.Behind(error) != DeviceFault.Full || tried < 2 || this == All)
            return false;
        _rows = Math.Min(_rows, tried / 2);
        return true;
    }
}
