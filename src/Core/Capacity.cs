using System.Globalization;

namespace Gossip.Core;

/// <summary>What one file may take of this machine's memory: a quarter, since most methods copy their data.</summary>
internal static class Capacity
{
    /// <summary>The most bytes.</summary>
    public static long Bytes { get; private set; } = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 4;

    /// <summary>The most numbers of 64 bits, which are also no more than an array holds.</summary>
    public static long Numbers => Math.Min(Bytes / sizeof(double), Array.MaxLength);

    /// <summary>The most bytes of what is held only once.</summary>
    internal static long BytesOnce => 3 * Bytes;

    /// <summary>Lets a file take so many bytes, in a process that counts its copies against a limit by itself.</summary>
    internal static void Allow(long bytes) => Bytes = bytes;

    /// <summary>Refuses what would be too large, before there is any room for it.</summary>
    /// <exception cref="InputException">it would</exception>
    public static void Require(long count, long each, string place) => Require(count, each, place, Numbers);

    /// <summary>Refuses a table that is too large even if it is held only once. It may take three quarters of the memory.</summary>
    internal static void RequireOnce(long rows, long width, string place) => Require(rows, width, place, Math.Min(3 * Numbers, Array.MaxLength));

    private static void Require(long count, long each, string place, long most)
    {
        if ((Int128)count * each > most)
            throw InputException.At(place, $"{Number(count)} times {Number(each)} numbers", $"at most {Number(most)} numbers, the limit of this machine's memory");
    }

    private static string Number(long count) => count.ToString("N0", CultureInfo.InvariantCulture);
}
