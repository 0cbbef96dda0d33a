using System.Net;
using System.Net.Sockets;
using Gossip.Objectives.Streams;

namespace Gossip.Objectives.Tests;

public class Lines_from_a_socket
{
    [Fact]
    public void Are_those_of_who_has_some_and_not_of_a_browser_or_of_who_hangs_up()
    {
        using SocketLines lines = new(port: 0);
        using TcpClient silent = Say("");
        using TcpClient browser = Say("POST / HTTP/1.1\r\n\r\n{\"x\": [9], \"y\": 9}\n");
        using TcpClient sender = Say("first\nsecond\n");
        List<string> heard = [];
        while (!lines.IsOver)
            if (lines.Next() is { } line) heard.Add(line);
        heard.ShouldBe(["first", "second"]);

        TcpClient Say(string text)
        {
            TcpClient client = new();
            client.Connect(IPAddress.Loopback, lines.Port);
            client.GetStream().Write(System.Text.Encoding.UTF8.GetBytes(text));
            client.Client.Shutdown(SocketShutdown.Send);
            return client;
        }
    }
}
