using System.Collections.Concurrent;
using System.Reflection;
using Xunit.v3;

[assembly: Watchdog]

namespace Gossip.Tests;

/// <summary>Ends a test program that hangs, and names its running tests. It guards the waits that have no deadline of their own.</summary>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class WatchdogAttribute : BeforeAfterTestAttribute
{
    private static readonly TimeSpan s_limit = TimeSpan.FromMinutes(30);
    private static readonly ConcurrentDictionary<IXunitTest, string> s_running = [];
    private static readonly Timer s_timer = new(_ => EndProgram(), null, s_limit, Timeout.InfiniteTimeSpan);

    public override void Before(MethodInfo methodUnderTest, IXunitTest test) => s_running[test] = test.TestDisplayName;

    public override void After(MethodInfo methodUnderTest, IXunitTest test)
    {
        s_running.TryRemove(test, out _);
        Reset();
    }

    /// <summary>A test of many seeds calls this after each, so that it may last longer than the limit.</summary>
    public static void Reset() => s_timer.Change(s_limit, Timeout.InfiniteTimeSpan);

    private static void EndProgram() =>
        Environment.FailFast($"no test has ended for {s_limit.TotalMinutes} minutes; running: {string.Join(", ", s_running.Values)}");
}
