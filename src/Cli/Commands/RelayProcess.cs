using System.Runtime.InteropServices;
using Gossip.Hosting.Members;
using Gossip.Hosting.Node;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Process;
using Gossip.Peers;

namespace Gossip.Cli.Commands;

/// <summary>The process of <c>gossip join --relay</c>.</summary>
internal static class RelayProcess
{
    /// <summary>Relays for the study with a digest until a signal comes, and returns the exit code.</summary>
    public static async Task<int> Run(string name, MemberAddress address, ClusterSecurity security, byte[] digest)
    {
        using Signals signals = new();
        HostOptions options = address.OptionsOf(name, security) with { Notice = Console.Error.WriteLine };
        await using RelayHost host = await RelayHost.Start(options, digest);
        Console.Error.WriteLine($"{name} relays at {host.Address}; Ctrl-C ends it");
        if (await Task.WhenAny(host.Ended, signals.First) == host.Ended && await host.Ended is { Code: not ExitCode.Done } end)
            throw PeerStart.FailureOf(end);
        return signals.First is { IsCompleted: true, Result: PosixSignal.SIGINT } ? ExitCode.Interrupted : ExitCode.Done;
    }
}
