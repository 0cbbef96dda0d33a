using System.Globalization;
using CsCheck;

// The compiler looks into enclosing namespaces before imported ones, so every test finds these methods before those of CsCheck.
namespace Gossip;

/// <summary>
/// Property tests that try the same cases every time. CsCheck's own seed fixes only the first case, so each case gets a seed here.
/// <c>GOSSIP_PROPERTY_SEED</c> chooses other cases. <c>CsCheck_Seed</c>, which a failure prints, replays one case and shrinks it.
/// </summary>
internal static class SeededSampling
{
    private const long UsualCases = 100;

    private static readonly ulong Root = ulong.Parse(
        Environment.GetEnvironmentVariable("GOSSIP_PROPERTY_SEED") ?? "1",
        CultureInfo.InvariantCulture
    );

    public static void Sample<T>(this Gen<T> gen, Action<T> assert, long iter = UsualCases, string? seed = null, int threads = 1)
    {
        foreach ((string first, long cases) in Batches(iter, seed))
            CsCheck.Check.Sample(gen, assert, seed: first, iter: cases, threads: threads);
    }

    public static async Task SampleAsync<T>(this Gen<T> gen, Func<T, Task> assert, long iter = UsualCases, int threads = 1)
    {
        foreach ((string first, long cases) in Batches(iter, seed: null))
            await CsCheck.Check.SampleAsync(gen, assert, seed: first, iter: cases, threads: threads);
    }

    public static void Sample<T>(this Gen<T> gen, Func<T, bool> holds, long iter = UsualCases, int threads = 1) =>
        gen.Sample(drawn => holds(drawn).ShouldBeTrue(), iter, threads: threads);

    public static void Sample<T1, T2>(this Gen<(T1, T2)> gen, Action<T1, T2> assert, long iter = UsualCases, int threads = 1) =>
        gen.Sample(drawn => assert(drawn.Item1, drawn.Item2), iter, threads: threads);

    public static void Sample<T1, T2, T3>(this Gen<(T1, T2, T3)> gen, Action<T1, T2, T3> assert, long iter = UsualCases, int threads = 1) =>
        gen.Sample(drawn => assert(drawn.Item1, drawn.Item2, drawn.Item3), iter, threads: threads);

    public static void Sample<T1, T2, T3, T4>(
        this Gen<(T1, T2, T3, T4)> gen,
        Action<T1, T2, T3, T4> assert,
        long iter = UsualCases,
        int threads = 1
    ) => gen.Sample(drawn => assert(drawn.Item1, drawn.Item2, drawn.Item3, drawn.Item4), iter, threads: threads);

    public static void Sample<T1, T2, T3, T4, T5>(
        this Gen<(T1, T2, T3, T4, T5)> gen,
        Action<T1, T2, T3, T4, T5> assert,
        long iter = UsualCases,
        int threads = 1
    ) => gen.Sample(drawn => assert(drawn.Item1, drawn.Item2, drawn.Item3, drawn.Item4, drawn.Item5), iter, threads: threads);

    /// <summary>The calls of CsCheck that make up a test: the seed of the first case of each, and its number of cases.</summary>
    private static IEnumerable<(string Seed, long Cases)> Batches(long cases, string? seed)
    {
        if (CsCheck.Check.Seed is { } replayed)
            return [(seed ?? replayed, cases)];
        PCG seeds = new(stream: 0, Root);
        return Enumerable.Range(0, (int)cases).Select(k => (k == 0 && seed is not null ? seed : new PCG(1, seeds.Next64()).ToString(), 1L));
    }
}
