using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Gossip.Nodes.Actors;

/// <summary>Sleeps for fractions of a millisecond, which .NET cannot. On Windows it rounds up to whole milliseconds.</summary>
internal static class FineSleep
{
    /// <summary>Sleeps for at least so many seconds.</summary>
    public static void For(double seconds)
    {
        long began = Stopwatch.GetTimestamp();
        // A signal may end a sleep early, and usleep takes less than a second.
        for (double left = seconds; left > 0; left = seconds - Stopwatch.GetElapsedTime(began).TotalSeconds)
        {
            double part = Math.Min(left, 0.5);
            if (OperatingSystem.IsWindows())
                Thread.Sleep((int)Math.Ceiling(1e3 * part));
            else
                _ = SleepMicroseconds((uint)Math.Ceiling(1e6 * part));
        }
    }

    [DllImport("libc", EntryPoint = "usleep"), DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SleepMicroseconds(uint microseconds);
}
