namespace Gossip.Core;

/// <summary>What is waited for is told where it takes longer than a person expects, and only there.</summary>
internal static class Waits
{
    private static readonly TimeSpan Expected = TimeSpan.FromSeconds(0.5);

    /// <summary>Waits for some work, and has <paramref name="tell"/> say so if that takes longer than half a second.</summary>
    public static Task Explain(Task work, Action tell) => Explain(work, TimeProvider.System, tell);

    /// <summary>The same on another clock.</summary>
    internal static async Task Explain(Task work, TimeProvider clock, Action tell)
    {
        if (!await work.EndsWithin(Expected, clock).ConfigureAwait(false)) tell();
        await work.ConfigureAwait(false);
    }

    /// <summary>Waits for some work, for a limited time, and says whether it has ended. Its failure is not thrown.</summary>
    internal static async Task<bool> EndsWithin(this Task work, TimeSpan patience, TimeProvider clock)
    {
        await work.WaitAsync(patience, clock).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return work.IsCompleted;
    }
}
