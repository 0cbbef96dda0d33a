using System.Diagnostics;
using static System.FormattableString;

namespace Gossip.Torch.Devices;

/// <summary>The short trial by which <c>auto</c> chooses: the seconds of one gradient on the CPU, and on a GPU.</summary>
/// <param name="Host">The seconds on the CPU.</param>
/// <param name="Device">The seconds on the GPU.</param>
/// <param name="IsBound">Whether the CPU was stopped after a part of the rows, since it had lost already.</param>
internal sealed record SpeedTrial(double Host, double Device, bool IsBound)
{
    private const int MostRepeats = 50;
    private static readonly TimeSpan s_enough = TimeSpan.FromMilliseconds(100);

    public bool HostWins => Host < Device;

    /// <summary>Times a gradient of some rows. The CPU begins with few, since all might take it minutes.</summary>
    /// <param name="rows">The rows of a gradient.</param>
    /// <param name="onHost">Takes a gradient of so many rows on the CPU.</param>
    /// <param name="onDevice">Takes it on the GPU.</param>
    public static SpeedTrial Of(int rows, Action<int> onHost, Action<int> onDevice)
    {
        double device = Shortest(() => onDevice(rows));
        for (long some = Math.Min(2, rows); ; some = Math.Min(8 * some, rows))
        {
            double host = Shortest(() => onHost((int)some));
            if (some == rows || host > device)
                return new(host, device, IsBound: some < rows);
        }
    }

    public string Words(string device) =>
        $"a gradient takes {(IsBound ? "more than " : "")}{Text(Host)} on the CPU, and {Text(Device)} on {device}";

    private static string Text(double seconds) =>
        seconds < 1e-3 ? Invariant($"{1e6 * seconds:0.#} µs") : Invariant($"{1e3 * seconds:0.#} ms");

    /// <summary>The shortest of some runs. The first one does not count: it loads and compiles.</summary>
    private static double Shortest(Action work)
    {
        work();
        (long start, double shortest) = (Stopwatch.GetTimestamp(), double.PositiveInfinity);
        for (int k = 0; k == 0 || (k < MostRepeats && Stopwatch.GetElapsedTime(start) < s_enough); k++)
        {
            long began = Stopwatch.GetTimestamp();
            work();
            shortest = Math.Min(shortest, Stopwatch.GetElapsedTime(began).TotalSeconds);
        }
        return shortest;
    }
}
