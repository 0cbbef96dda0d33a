using System.Diagnostics;
using TorchSharp;

namespace Gossip.Torch.Devices;

/// <summary>Measures for <c>gossip doctor</c> how long devices compute. It does nothing in other commands, since it has to wait for the device.</summary>
internal static class BusyClock
{
    private static long s_ticks;

    public static bool IsOn { get; set; }

    /// <summary>The time of all measured stretches so far.</summary>
    public static TimeSpan Busy => Stopwatch.GetElapsedTime(0, Interlocked.Read(ref s_ticks));

    /// <summary>Begins a stretch of work on a device, which lasts until it is disposed of.</summary>
    public static Stretch Measure(torch.Device device) => IsOn ? new(device, Stopwatch.GetTimestamp()) : default;

    internal readonly struct Stretch(torch.Device? device, long began) : IDisposable
    {
        public void Dispose()
        {
            if (device is null)
                return;
            // A download returns when the device has finished all earlier work.
            using torch.Tensor last = torch.zeros([1], torch.ScalarType.Float32, device);
            _ = last.item<float>();
            Interlocked.Add(ref s_ticks, Stopwatch.GetTimestamp() - began);
        }
    }
}
