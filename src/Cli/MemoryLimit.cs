using System.Globalization;
using Gossip.Core;
using Gossip.Experiments.Processes;

namespace Gossip.Cli;

/// <summary>
/// The memory limit of a container, which <c>GOSSIP_MEMORY_LIMIT</c> gives in bytes. The kernel kills without a word, so the process says
/// beforehand what it needs.
/// </summary>
internal sealed class MemoryLimit : IDisposable
{
    private const string Variable = "GOSSIP_MEMORY_LIMIT";
    private const string Status = "/proc/self/status";
    private const double WarningShare = 0.85;

    /// <summary>A node's vectors beside its rows and its links: a message, a point and a gradient.</summary>
    private const int WorkVectors = 3;

    private static readonly TimeSpan s_look = TimeSpan.FromMilliseconds(250);

    private readonly long _limit;
    private readonly Timer _timer;
    private bool _hasWarned;

    private MemoryLimit(long limit, Action<string> tell)
    {
        _limit = limit;
        _timer = new(_ => Look(tell), null, s_look, s_look);
    }

    /// <summary>What to say when an allocation has failed; null without a limit.</summary>
    public static string? Exhausted => Given is { } limit ? $"the limit of {Text(limit)} is used up; {Cure(limit)}" : null;

    private static long? Given =>
        Environment.GetEnvironmentVariable(Variable) is not { Length: > 0 } text ? null
        : long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long bytes) && bytes > 0 ? bytes
        : throw InputException.At(Variable, $"'{text}'", "a number of bytes");

    /// <summary>Warns once when the process comes near the limit; null without a limit.</summary>
    public static MemoryLimit? Watch(Action<string> tell) => Given is { } limit && File.Exists(Status) ? new(limit, tell) : null;

    /// <summary>Refuses nodes whose vectors cannot fit, before they are allocated.</summary>
    public void Require(NodeSetup setup)
    {
        if (setup.Live is not { } run)
            return;
        long numbers = setup.Own.Sum(node =>
            node.Start.Length + ((long)run.Graph.NeighboursOf(node.Node).Length + WorkVectors) * run.Dimension
        );
        long least = Used() + sizeof(double) * numbers;
        if (least > _limit)
            throw new InputException(
                $"memory: found a limit of {Text(_limit)}, but this process needs more than {Text(least)}; {Cure(least)}"
            );
    }

    public void Dispose() => _timer.Dispose();

    /// <summary>Checkpoints, messages and measurements hold copies, which double the need.</summary>
    private static string Cure(long least) => $"raise the memory limit to about {Text(2 * least)}, or use more processes";

    private static string Text(long bytes) => $"{(bytes + (1 << 20) - 1) >> 20}Mi";

    /// <summary>The memory that the kernel cannot reclaim; pages of libraries do not count.</summary>
    private static long Used()
    {
        string? line = File.ReadLines(Status).FirstOrDefault(line => line.StartsWith("RssAnon:", StringComparison.Ordinal));
        return line is null ? 0 : 1024 * long.Parse(line["RssAnon:".Length..^"kB".Length], CultureInfo.InvariantCulture);
    }

    private void Look(Action<string> tell)
    {
        if (Used() is var used && used > WarningShare * _limit && !Interlocked.Exchange(ref _hasWarned, true))
            tell($"warning: this process uses {Text(used)} of its limit of {Text(_limit)}, and may be killed; {Cure(used)}");
    }
}
