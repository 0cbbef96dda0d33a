using System.Globalization;
using Gossip.Core;

namespace Gossip.Objectives.Programs;

/// <summary>What Linux tells of a process with all that it has started. A program may compute behind a shell, or in workers.</summary>
internal static class ProcessTree
{
    /// <summary>The places of the parent and of the times in <c>/proc/ID/stat</c>, after the name.</summary>
    private const int Parent = 1,
        FirstTime = 11,
        Times = 4;

    private const double TicksPerSecond = 100;

    /// <summary>The seconds for which a process and its descendants have computed so far; NaN on other systems.</summary>
    public static double ProcessorSeconds(int root)
    {
        if (!OperatingSystem.IsLinux())
            return double.NaN;
        Entry[] all = [.. Directory.EnumerateDirectories("/proc").Select(Read).OfType<Entry>()];
        return all.Where(entry => entry.Id == root).Select(Seconds).DefaultIfEmpty(double.NaN).Sum();

        double Seconds(Entry process) => process.Ticks / TicksPerSecond + all.Where(entry => entry.Parent == process.Id).Sum(Seconds);
    }

    /// <summary>Null for a folder that is no process, or whose process has just ended.</summary>
    private static Entry? Read(string folder)
    {
        if (!int.TryParse(Path.GetFileName(folder), CultureInfo.InvariantCulture, out int id))
            return null;
        try
        {
            string line = DiskFile.ReadText(Path.Combine(folder, "stat"));
            string[] fields = line[(line.LastIndexOf(')') + 2)..].Split(' ');
            return new(id, Number(fields[Parent]), fields.Skip(FirstTime).Take(Times).Sum(Number));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }

        static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);
    }

    /// <summary>A process, with its own time and that of its children that have ended.</summary>
    private sealed record Entry(int Id, long Parent, long Ticks);
}
