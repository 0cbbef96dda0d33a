using System.Net;
using System.Net.Sockets;
using System.Text;
using Gossip.Wire;
using Gossip.Wire.Connections;

namespace Gossip.Nodes.Tests;

/// <summary>The test resolves all names itself, and only to loopback.</summary>
public class Proxies_and_addresses
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(@"http://CLINIC\user:word@", @"CLINIC\user:word")]
    [InlineData("http://CLINIC%5Cuser:p%40ss%3Aword@", @"CLINIC\user:p@ss:word")]
    [InlineData("user@", "user:")]
    public async Task A_proxy_gets_the_whole_login(string begin, string login)
    {
        using TcpListener proxy = Listen(IPAddress.Loopback, 0);
        Connector connector = new(new($"{begin}{proxy.LocalEndpoint}", ""), HandshakeFrame.ThisVersion)
        {
            PrefersProxy = true,
            Resolve = _ => [],
        };
        Task<ServiceConnection> tunnel = Task.Run(() => connector.Connect(new("seed.example", 443), Stop), Stop);

        using TcpClient client = await proxy.AcceptTcpClientAsync(Stop);
        using StreamReader reader = new(client.GetStream());
        List<string> request = [];
        while (await reader.ReadLineAsync(Stop) is { Length: > 0 } line)
            request.Add(line);
        await client.GetStream().WriteAsync("HTTP/1.1 200 OK\r\n\r\n"u8.ToArray(), Stop);
        (await tunnel).Dispose();

        request[0].ShouldBe("CONNECT seed.example:443 HTTP/1.1");
        request.ShouldContain($"Proxy-Authorization: Basic {Convert.ToBase64String(Encoding.UTF8.GetBytes(login))}");
    }

    /// <summary>The answers are curl's.</summary>
    [Theory]
    [InlineData("*", "seed.clinic.example", true)]
    [InlineData("clinic.example", "seed.clinic.example", true)]
    [InlineData(".clinic.example", "clinic.example", true)]
    [InlineData("other.example, CLINIC.example.", "seed.clinic.example", true)]
    [InlineData("clinic.example", "polyclinic.example", false)]
    [InlineData("*.clinic.example", "seed.clinic.example", false)]
    [InlineData("other.example,*", "seed.clinic.example", false)]
    [InlineData("", "seed.clinic.example", false)]
    [InlineData("192.0.2.7", "192.0.2.7", true)]
    [InlineData("2.7", "192.0.2.7", false)]
    [InlineData("192.0.2.0/24", "192.0.2.7", true)]
    [InlineData("192.0.2.1/24", "192.0.2.7", true)]
    [InlineData("192.0.2.0/30", "192.0.2.7", false)]
    [InlineData("2001:db8::7", "2001:db8::7", true)]
    public void No_proxy_exempts_the_hosts_that_curl_exempts(string exceptions, string host, bool isExempt) =>
        new HttpProxy("proxy.example:3128", exceptions).Serves(host).ShouldBe(!isExempt);

    [Fact]
    public void The_families_of_a_name_take_turns()
    {
        string[] found = ["2001:db8::1", "2001:db8::2", "192.0.2.1", "192.0.2.2"];
        Connector connector = new(null, HandshakeFrame.ThisVersion) { Resolve = _ => [.. found.Select(IPAddress.Parse)] };

        connector.AddressesOf("seed.example").Select(address => $"{address}").ShouldBe([found[0], found[2], found[1], found[3]]);
    }

    [Fact]
    public void A_silent_address_does_not_hide_the_next()
    {
        using TcpListener seed = Listen(IPAddress.Loopback, 0);
        int port = ((IPEndPoint)seed.LocalEndpoint).Port;
        // Linux drops the calls to a port whose queue is full, as a firewall does.
        IPAddress silent = IPAddress.Parse("127.0.0.2");
        using TcpListener full = Listen(silent, port, backlog: 0);
        using TcpClient queued = new($"{silent}", port);
        Connector connector = new(null, HandshakeFrame.ThisVersion) { Resolve = _ => [silent, IPAddress.Loopback] };
        using CancellationTokenSource patience = new(Effort.Patience(10));

        using ServiceConnection connection = connector.Connect(new("seed.example", port), patience.Token);

        seed.Server.Poll(Effort.Patience(10), SelectMode.SelectRead).ShouldBeTrue();
    }

    private static TcpListener Listen(IPAddress address, int port, int backlog = 8)
    {
        TcpListener listener = new(address, port);
        listener.Start(backlog);
        return listener;
    }
}
