using Gossip.Core;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Wire;

namespace Gossip.Nodes.Tests;

public class Addresses
{
    [Theory]
    [InlineData("localhost:80", "localhost", "localhost:80")]
    [InlineData("gossip-0.peers:4053", "gossip-0.peers", "gossip-0.peers:4053")]
    [InlineData("10.0.0.7:65535", "10.0.0.7", "10.0.0.7:65535")]
    [InlineData("[::1]:4053", "::1", "[::1]:4053")]
    [InlineData("[2001:DB8:0:0:0:0:0:7]:1", "2001:db8::7", "[2001:db8::7]:1")]
    public void Are_read_and_written_in_one_spelling(string text, string host, string written)
    {
        PeerAddress address = PeerAddress.Parse(text, "--seeds");
        address.Host.ShouldBe(host);
        address.ToString().ShouldBe(written);
        address.ShouldBe(new PeerAddress(PeerAddress.ParseHost(text[..text.LastIndexOf(':')], "--host"), address.Port));
        PeerAddress.Of(address.Of("akka.tcp", "gossip")).ShouldBe(address);
    }

    [Theory]
    [InlineData("")]
    [InlineData("localhost")]
    [InlineData("localhost:")]
    [InlineData("localhost:0")]
    [InlineData("localhost:65536")]
    [InlineData("localhost:-1")]
    [InlineData(":80")]
    [InlineData("::1")]
    [InlineData("::1:80")]
    [InlineData("[::1]")]
    [InlineData("[::1:80")]
    [InlineData("[localhost]:80")]
    [InlineData("[10.0.0.7]:80")]
    [InlineData("[]:80")]
    [InlineData("10.0.0.256:80")]
    [InlineData("[fe80::1%eth0]:80")]
    [InlineData("http://localhost:80")]
    [InlineData("local host:80")]
    [InlineData("a/b:80")]
    public void That_are_none_are_told_with_their_place(string text) =>
        Should.Throw<InputException>(() => PeerAddress.Parse(text, "--seeds")).Message.ShouldStartWith($"--seeds: found '{(text.Length == 0 ? "" : text[..1])}");

    [Theory]
    [InlineData("::1", "::1")]
    [InlineData("[::1]", "::1")]
    [InlineData("0:0:0:0:0:0:0:1", "::1")]
    [InlineData("0.0.0.0", "0.0.0.0")]
    [InlineData("my_service", "my_service")]
    public void Of_hosts_have_no_port(string text, string host) => PeerAddress.ParseHost(text, "--host").ShouldBe(host);
}
