using System.Net.Sockets;
using Gossip.Nodes.Cluster.OnGraph;

namespace Gossip.Nodes.Tests;

[Collection("cluster")]
public class A_crowd_at_the_control_port
{
    /// <summary>How many strangers may wait.</summary>
    private const int Most = 128;

    [Fact]
    public async Task Is_kept_small_and_a_member_gets_through_it()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        await using Hosts hosts = new("path:2");
        LiveHost host = await hosts.Start("one", [0]);
        List<Socket> crowd = [];
        for (int k = 0; k < 3 * Most; k++)
        {
            crowd.Add(new(SocketType.Stream, ProtocolType.Tcp));
            await crowd[k].ConnectAsync(host.Address.Host, host.Address.Port, stop);
        }
        await hosts.Start("two", [1]);
        await hosts.Tell("2 of 2 nodes");
        // nothing is ever sent to them: one that can be read has been closed
        crowd.Count(socket => !socket.Poll(0, SelectMode.SelectRead)).ShouldBeLessThan(2 * Most);
        crowd.ForEach(socket => socket.Dispose());
    }
}
