namespace Gossip.Core;

/// <summary>What is waited for is told where it takes longer than a person expects, and only there.</summary>
public static class Waits
{
    private static readonly TimeSpan Expected = TimeSpan.FromSeconds(0.5);

    /// <summary>Waits for some work, and has <paramref name="tell"/> say so if that takes longer than half a second.</summary>
    public static Task Explain(Task work, Action tell) => Explain(work, TimeProvider.System, tell);

    /// <summary>The same on another clock.</summary>
    internal static async Task Explain(Task work, TimeProvider clock, Action tell)
    {
        if (await Task.WhenAny(work, Task.Delay(Expected, clock)).ConfigureAwait(false) != work) tell();
        await work.ConfigureAwait(false);
    }
}
