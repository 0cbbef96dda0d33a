using System.Diagnostics;
using System.Reflection;
using Gossip.Core;
using Gossip.Nodes.Cluster;

namespace Gossip.Experiments.Tests;

/// <summary>A simulation replaces the <see cref="TimeProvider"/> of a process, so the code of a cluster may know no other time.</summary>
public class Cluster_code
{
    private static readonly string[] s_folders =
    [
        "Wire",
        "Nodes/Actors",
        "Nodes/Cluster",
        "Runs/Families/Fits",
        "Runs/Families/InCluster",
        "Hosting",
        "Sites",
        "Peers",
        "Serving",
    ];

    /// <summary>The only types that use the real clock, since no simulation runs them or lacks another clock for them.</summary>
    private static readonly string[] s_exceptions =
    [
        // The defaults of options, and what stands in for them where a caller has none.
        "GossipNodeOptions HostOptions MemberRequest Platform RemoteEdges ServedNodes ServiceSetup PeerStart",
        // Sockets and TLS, which lie below the simulated network.
        "Acceptor ClusterCertificate MutualTls PortListener Probe Relay RelayReservation RelayReservations ServiceConnection SiteKey",
        "Switchboard SwitchboardTransport",
        // Threads and processes of the operating system.
        "FineSleep NodeProcess ProcessSupervisor VirtualCluster",
        // A fit in one process.
        "FitRun",
    ];

    [Fact]
    public void Never_uses_the_real_clock()
    {
        string[] users = [.. s_folders.SelectMany(UsersIn).Distinct()];
        string[] allowed = [.. s_exceptions.SelectMany(line => line.Split(' '))];

        users.Except(allowed).ShouldBeEmpty("these must take their time from a TimeProvider");
        allowed.Except(users).ShouldBeEmpty("these exceptions are no longer needed");
    }

    private static IEnumerable<string> UsersIn(string folder)
    {
        string project = folder.Split('/')[0];
        Dictionary<string, string> folders = Folders_in_layers.FoldersOfTypes(project);
        return from call in TypeUses.Calls(Assembly.Load($"Gossip.{project}"))
            let name = Folders_in_layers.NameOf(call.User)
            where folders.GetValueOrDefault($"{call.User.Namespace}.{name}") is { } own && $"{project}/{own}".StartsWith(folder)
            where UsesRealClock(call.Called)
            select name;
    }

    private static bool UsesRealClock(MethodBase called)
    {
        Type[] parameters = [.. called.GetParameters().Select(parameter => parameter.ParameterType)];
        bool hasDuration = parameters.Contains(typeof(TimeSpan)) || parameters.Contains(typeof(int));
        return (called.DeclaringType!.Name.Split('`')[0], called.Name) switch
        {
            (nameof(Stopwatch) or nameof(Timer), _) => true,
            (nameof(DateTime) or nameof(DateTimeOffset), "get_Now" or "get_UtcNow") => true,
            (nameof(Environment), "get_TickCount" or "get_TickCount64") => true,
            (nameof(TimeProvider), "get_System") or (nameof(Platform), "get_Real") => true,
            (nameof(Thread), nameof(Thread.Sleep)) or (nameof(CancellationTokenSource), "CancelAfter") => true,
            (nameof(Waits), _) => !parameters.Contains(typeof(TimeProvider)),
            (nameof(Task), "Delay" or "Wait" or "WaitAsync") or (nameof(CancellationTokenSource) or nameof(PeriodicTimer), ".ctor") =>
                hasDuration && !parameters.Contains(typeof(TimeProvider)),
            _ => false,
        };
    }
}
