using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Gossip.Core;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Wire;
using Gossip.Wire.Connections;

namespace Gossip.Nodes.Tests;

/// <summary>The rows of a report may be longer than a message, and than the queue to the asker.</summary>
public class Long_reports
{
    [Theory]
    [InlineData(100)]
    [InlineData(20_500)]
    [InlineData(ReportMessages.Block)]
    public async Task Arrive_in_parts_from_one_copy_of_the_rows(int length)
    {
        ProcessReport sent = Report(length, 0, length / 2, length);
        int copies = 0;
        await using Transport lane = StartLane();
        TaskCompletionSource<ProcessReport> made = new();
        TaskCompletionSource askedAgain = new();
        ReportHandler desk = new(lane, Make, _ => { });
        lane.ControlReceived = (PeerAddress from, in EdgeHeader _, ReadOnlySpan<byte> bytes) =>
        {
            bool isRepeated = copies > 0;
            desk.Take(from, bytes);
            if (isRepeated)
                askedAgain.TrySetResult();
        };
        await using ClusterClient client = new(new() { Identity = "client", MaxVector = 7 });

        Task<ProcessReport?> asked = client.Ask(lane.Address, allRows: true, Effort.Patience(10), TestContext.Current.CancellationToken);
        await askedAgain.Task.WaitAsync(Effort.Patience(10), TestContext.Current.CancellationToken);
        made.SetResult(sent);

        ShouldHaveTheRowsOf(await asked, sent);
        copies.ShouldBe(1);

        Task<ProcessReport> Make(Detail detail)
        {
            copies++;
            return made.Task;
        }
    }

    [FullFact]
    public async Task Arrive_with_more_than_sixteen_million_numbers_at_a_client_that_knows_nothing_of_the_model()
    {
        ProcessReport sent = Report((1 << 24) + 1);
        ShouldHaveTheRowsOf(await Carry(sent), sent);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(ReportMessages.FirstBlock)]
    [InlineData(ReportMessages.FirstBlock + ReportMessages.Block)]
    public async Task Arrive_whole_around_the_end_of_a_block(int length)
    {
        foreach (ProcessReport sent in (ProcessReport[])[Report(), Report(length), Report(length, 1), Report(1, length, 0)])
            ShouldHaveTheRowsOf(await Carry(sent), sent);
    }

    /// <summary>The process is played here. At the first request for each message, it loses a packet, and repeats and shuffles the others.</summary>
    [FullFact]
    public async Task Become_whole_when_packets_are_lost_repeated_and_out_of_order()
    {
        ProcessReport sent = Report(ReportMessages.FirstBlock / 2, 2 * ReportMessages.FirstBlock);
        Draws draws = new CounterStream(1, RandomStreamId.Solver, 0).From();
        HashSet<long> spoiled = [];
        await using Transport lane = StartLane();
        lane.ControlReceived = (PeerAddress from, in EdgeHeader _, ReadOnlySpan<byte> bytes) =>
        {
            if (ReportWire.Parse(bytes) is { Ask: "report" } question)
                Answer(from, new(0, 0, SumPacket.Request, default) { Query = question.Query });
        };
        lane.Listen(ControlChannel.Reports, (from, bytes) => Answer(from, SumPacket.Parse(bytes)!));
        ShouldHaveTheRowsOf(await Ask(lane), sent);
        spoiled.ShouldBe([0, 1]);

        void Answer(PeerAddress asker, SumPacket request)
        {
            List<SumPacket> packets = [];
            Courier courier = new((_, packet) => packets.Add(packet with { Query = request.Query }));
            courier.Offer(0, request.Number, ReportMessages.Write(sent, request.Number, []));
            courier.Receive(0, request);
            if (spoiled.Add(request.Number))
                packets = [.. packets.Concat(packets).Where(packet => packet != packets[2]).OrderBy(_ => draws.Uniform())];
            packets.ForEach(packet => lane.TrySend(ControlChannel.Reports, asker, packet.ToBytes()));
        }
    }

    /// <summary>At 50 kB/s, a packet takes more than a second, and a block longer than a process waits for a silent asker.</summary>
    [LongFact]
    public async Task Cross_a_slow_link_without_repeating_a_whole_block()
    {
        const string Behind = "127.0.0.2";
        const int BytesPerMillisecond = 50;
        CancellationToken stop = TestContext.Current.CancellationToken;
        ProcessReport sent = Report(ReportMessages.FirstBlock + ReportMessages.Block + 1);
        using TcpListener link = new(IPAddress.Loopback, 0);
        link.Start();
        int port = ((IPEndPoint)link.LocalEndpoint).Port;
        TransportOptions options = new()
        {
            Identity = "process",
            Host = Behind,
            PublicHost = "127.0.0.1",
            Port = port,
            // On loopback, the kernel buffers the whole block, and takes no further byte until a third of it has left.
            StallLimit = TimeSpan.FromMinutes(5),
        };
        await using Transport lane = TcpTransport.Start(options, HandshakeFrame.ThisVersion);
        _ = new ReportHandler(lane, _ => Task.FromResult(sent), _ => { });

        Task<ProcessReport?> asked = Ask(lane);
        using TcpClient asker = await link.AcceptTcpClientAsync(stop);
        using TcpClient process = new(Behind, port);
        _ = asker.GetStream().CopyToAsync(process.GetStream(), stop);
        byte[] piece = new byte[5_000];
        // Until the first packet arrives, the question is repeated, and with it the short first block.
        long mostBytes = sizeof(double) * (ReportMessages.Numbers(sent) + ReportMessages.Block / 2);
        long carried = 0;
        Stopwatch clock = new();
        while (await process.GetStream().ReadAsync(piece, stop) is > 0 and var count && !asked.IsCompleted)
        {
            await asker.GetStream().WriteAsync(piece.AsMemory(0, count), stop);
            carried += count;
            carried.ShouldBeLessThan(mostBytes);
            // The link catches up after a late wake-up. Below 30 kB/s, the asker takes the pause between two packets for a loss.
            clock.Start();
            await Task.Delay((int)Math.Max(0, carried / BytesPerMillisecond - clock.ElapsedMilliseconds), stop);
        }

        ShouldHaveTheRowsOf(await asked, sent);
    }

    /// <summary>A report as a client gets it over loopback.</summary>
    internal static async Task<ProcessReport?> Carry(ProcessReport sent)
    {
        await using Transport lane = StartLane();
        _ = new ReportHandler(lane, _ => Task.FromResult(sent), _ => { });
        return await Ask(lane);
    }

    private static async Task<ProcessReport?> Ask(Transport lane)
    {
        await using ClusterClient client = new(new() { Identity = "client" });
        return await client.Ask(lane.Address, allRows: true, Effort.Patience(10), TestContext.Current.CancellationToken);
    }

    private static Transport StartLane() => TcpTransport.Start(new() { Identity = "process", MaxVector = 1 }, HandshakeFrame.ThisVersion);

    private static ProcessReport Report(params int[] lengths)
    {
        IEnumerable<NodeReport> nodes = lengths.Select(
            (length, node) => new NodeReport(node, 1, 0, 0, 0, 0, [], [.. Enumerable.Range(0, length).Select(k => node + k / 3.0)])
        );
        return new("process", 1, 1, lengths.Length, "", 1, 1, 1, 0, [], [.. nodes]);
    }

    private static void ShouldHaveTheRowsOf(ProcessReport? received, ProcessReport sent)
    {
        received.ShouldNotBeNull().Nodes.Length.ShouldBe(sent.Nodes.Length);
        foreach ((NodeReport one, NodeReport other) in received.Nodes.Zip(sent.Nodes))
            one.Rows.AsSpan().SequenceEqual(other.Rows).ShouldBeTrue();
    }
}
