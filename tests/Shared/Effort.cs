using System.Globalization;

namespace Gossip.Tests;

/// <summary>How much tests try: enough to find a plain fault, or with <c>./test.sh --long</c> enough for the rare ones.</summary>
internal static class Effort
{
    public static bool IsLong { get; } = Environment.GetEnvironmentVariable("GOSSIP_LONG") == "1";

    /// <summary>Why a test that is for long runs only is skipped; null in these.</summary>
    public static string? WhyNot => IsLong ? null : "only with ./test.sh --long";

    /// <summary>Whether it is <c>./test.sh --full</c>, as in CI, or a long run.</summary>
    public static bool IsFull { get; } = IsLong || Environment.GetEnvironmentVariable("GOSSIP_FULL") == "1";

    /// <summary>Why a test that is for full runs only is skipped; null in these.</summary>
    public static string? WhyNotFull => IsFull ? null : "only with ./test.sh --full";

    public static T Of<T>(T usual, T most) => IsLong ? most : usual;

    /// <summary>The <see cref="TableSample"/> of a long table's rows; all of them in full runs.</summary>
    public static IEnumerable<T> Some<T>(this IEnumerable<T> rows) => IsFull ? rows : TableSample.Of([.. rows]);

    /// <summary>The <see cref="TableSample"/> of rows that repeat one check; all of them only in long runs.</summary>
    public static IEnumerable<T> Few<T>(this IEnumerable<T> rows) => IsLong ? rows : TableSample.Of([.. rows]);

    /// <summary>How long a test waits for what takes so many seconds on a quiet machine, before it calls it a failure: others may have ten times as much to do.</summary>
    public static TimeSpan Patience(double seconds) => TimeSpan.FromSeconds(10 * seconds);

    /// <summary>
    /// Tries the <paramref name="most"/> seeds after <paramref name="last"/>, a tenth of them if it is not long; <c>GOSSIP_SEED</c> replays one alone,
    /// as the message of a failure says.
    /// </summary>
    public static void Seeds(ulong most, Action<ulong> run, ulong last = 0)
    {
        ulong? one = Environment.GetEnvironmentVariable("GOSSIP_SEED") is { } text ? ulong.Parse(text, CultureInfo.InvariantCulture) : null;
        // runs that wait for each other block threads, for which more and more would begin
        ParallelOptions atMost = new() { MaxDegreeOfParallelism = Environment.ProcessorCount };
        Parallel.For((long)(one ?? last + 1), (long)(one ?? last + Of(Math.Max(1, most / 10), most)) + 1, atMost, seed =>
        {
            try
            {
                run((ulong)seed);
            }
            catch (Exception failure)
            {
                throw new InvalidOperationException($"GOSSIP_SEED={seed}: {failure.Message}", failure);
            }
        });
    }
}
