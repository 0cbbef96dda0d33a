using System.Net;
using System.Net.Sockets;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Wire;

namespace Gossip.Nodes.Tests;

/// <summary>Where a connection is refused nobody is waited for; where somebody is silent that is said.</summary>
public class Nobody_there
{
    private static readonly TimeSpan Forever = TimeSpan.FromDays(1);

    [Fact]
    public async Task Is_no_answer_and_an_end()
    {
        using Socket port = Reserved(out PeerAddress address);
        await using ClusterClient client = new(new() { Identity = "client", Experiment = new byte[32] });
        for (int turn = 0; turn < 3; turn++) (await client.Ask(address, false, Forever, TestContext.Current.CancellationToken)).ShouldBeNull();
        client.HasEnded(address).ShouldBeTrue();
    }

    [Fact]
    public async Task Is_not_believed_of_who_is_silent()
    {
        using TcpListener frozen = new(IPAddress.Loopback, 0);
        frozen.Start();
        PeerAddress address = PeerAddress.Parse($"{frozen.LocalEndpoint}", "test");
        await using ClusterClient client = new(new() { Identity = "client", Experiment = new byte[32] });
        TaskCompletionSource<PeerAddress> waits = new(TaskCreationOptions.RunContinuationsAsynchronously);
        client.Waits += process => waits.TrySetResult(process);
        (await client.Ask(address, false, TimeSpan.FromSeconds(0.6), TestContext.Current.CancellationToken)).ShouldBeNull();
        (await waits.Task).ShouldBe(address);
        client.HasEnded(address).ShouldBeFalse();
    }

    /// <summary>A port that is nobody else's and that nobody listens on.</summary>
    private static Socket Reserved(out PeerAddress address)
    {
        Socket socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        address = PeerAddress.Parse($"{socket.LocalEndPoint}", "test");
        return socket;
    }
}
