using System.Net;
using System.Net.Sockets;
using System.Text;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Wire.Connections;

namespace Gossip.Nodes.Tests;

/// <summary>A seed's address may be a proxy's, whose process is not there yet.</summary>
public class Who_is_at_a_seed
{
    [Theory]
    [InlineData("closes at once")]
    [InlineData("closes when it has heard something")]
    [InlineData("answers something else")]
    public async Task Nobody_where_something(string answer)
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        using TcpListener proxy = new(IPAddress.Loopback, 0);
        proxy.Start();
        using Switchboard board = new(new() { Identity = "a", Secret = "test" });
        Task<Probe> probe = Probe.At(new("127.0.0.1", ((IPEndPoint)proxy.LocalEndpoint).Port), board);
        using (TcpClient client = await proxy.AcceptTcpClientAsync(stop))
        {
            if (answer != "closes at once") await client.GetStream().ReadExactlyAsync(new byte[50], stop);
            if (answer == "answers something else") await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes("HTTP/1.1 503 Service Unavailable\r\n\r\n"), stop);
        }
        (await probe).State.ShouldBe(PeerProbe.NobodyThere);
    }
}
