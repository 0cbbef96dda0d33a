using System.Globalization;
using System.Net.Sockets;

namespace Gossip.Core;

/// <summary>How many files, connections among them, this process may have open. The runtime keeps some for each of its libraries.</summary>
internal static class OpenFiles
{
    /// <summary>With fewer a command may fail anywhere, or a process of a cluster listen and take nobody in.</summary>
    public const int Needed = 512;

    private const string Limits = "/proc/self/limits", Row = "Max open files";

    /// <summary>The limit; null where there is none or the system does not say.</summary>
    public static int? Allowed()
    {
        if (!File.Exists(Limits)) return null;
        string? row = File.ReadLines(Limits).FirstOrDefault(line => line.StartsWith(Row, StringComparison.Ordinal));
        return int.TryParse(row?[Row.Length..].Split(' ', StringSplitOptions.RemoveEmptyEntries)[0], NumberStyles.None, CultureInfo.InvariantCulture, out int allowed) ? allowed : null;
    }

    /// <summary>Whether something failed because no more could be opened.</summary>
    public static bool AreUsedUp(Exception error) =>
        error is SocketException { SocketErrorCode: SocketError.TooManyOpenSockets } || error.Message.Contains("Too many open files", StringComparison.Ordinal)
        || (error is AggregateException all ? all.InnerExceptions.Any(AreUsedUp) : error.InnerException is { } inner && AreUsedUp(inner));
}
