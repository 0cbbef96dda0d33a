using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Wire;

namespace Gossip.Nodes.Tests;

/// <summary>Somebody passes the greeting of two processes on as it is, and does with the rest as he likes.</summary>
public class Wire_with_somebody_on_the_path
{
    private const string Behind = "127.0.0.2";

    [Theory]
    [InlineData("changes a byte")]
    [InlineData("repeats", 1L)]
    [InlineData("swaps")]
    [InlineData("leaves out")]
    [InlineData("gives an order")]
    public async Task Only_what_was_sent_arrives_and_in_its_order(string trick, params long[] arrive)
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        string secret = SecretKey.Make();
        // nothing is sent but what the test sends
        TransportOptions Quiet(TransportOptions o) => o with { Secret = secret, Heartbeat = TimeSpan.FromMinutes(1), SilenceLimit = TimeSpan.FromMinutes(2) };
        await using Inbox a = Inbox.Tcp("a", Quiet), b = Inbox.Tcp("b", o => Quiet(o) with { Host = Behind, PublicHost = "127.0.0.1" });
        using TcpListener path = new(IPAddress.Loopback, b.Address.Port);
        path.Start();
        a.Transport.TrySend(b.Address, Inbox.Header(sequence: 0), [0]).ShouldBeTrue();
        using TcpClient here = await path.AcceptTcpClientAsync(stop), there = new();
        await there.ConnectAsync(Behind, b.Address.Port, stop);
        (NetworkStream from, NetworkStream to) = (here.GetStream(), there.GetStream());
        _ = to.CopyToAsync(from, stop);
        // records pass untouched until the first message has arrived
        Task<byte[]> record = Record(from);
        for (Task arrived = Inbox.Until(() => !b.Messages.IsEmpty, "the first message"); await Task.WhenAny(record, arrived) == record; record = Record(from))
            await to.WriteAsync(await record, stop);

        byte[][] records = [[], [], []];
        for (int k = 1; k < 3; k++)
        {
            a.Transport.TrySend(b.Address, Inbox.Header(sequence: k), [k]).ShouldBeTrue();
            records[k] = await (k == 1 ? record : Record(from));
        }
        byte[] order = new ReportWire { Ask = "order", Order = OperatorCommand.Stop }.ToBytes();
        byte[] frame = new byte[Encoder.WholeSize(ReportWire.Header.Size(order.Length), order.Length)];
        Encoder.Control(frame, ReportWire.Header, order);
        uint next = 1;
        Frame.Stamp(frame, ref next);
        byte[] changed = [.. records[1]];
        changed[^20] ^= 1;
        if (trick == "repeats")
        {
            await to.WriteAsync(records[1], stop);
            await Inbox.Until(() => b.Messages.Count == 2, "the second message");
        }
        await to.WriteAsync((byte[])(trick switch
        {
            "changes a byte" => [.. changed, .. records[2]],
            "repeats" => records[1],
            "swaps" => [.. records[2], .. records[1]],
            "leaves out" => records[2],
            _ => frame,
        }), stop);
        await Inbox.Until(() => !b.Refusals.IsEmpty, "the refusal");
        b.Refusals.Single().Cause.ShouldBe(RefusalCause.Protocol);
        b.Messages.Select(m => m.Header.Sequence).ShouldBe([0, .. arrive]);
        b.Controls.ShouldBeEmpty();

        // a record of TLS: five bytes that end with the length of the rest, and the rest
        async Task<byte[]> Record(NetworkStream stream)
        {
            byte[] head = new byte[5];
            await stream.ReadExactlyAsync(head, stop);
            byte[] rest = new byte[BinaryPrimitives.ReadUInt16BigEndian(head.AsSpan(3))];
            await stream.ReadExactlyAsync(rest, stop);
            return [.. head, .. rest];
        }
    }
}
