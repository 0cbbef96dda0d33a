using Gossip.Core;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Live;
using Gossip.Nodes.Wire;

namespace Gossip.Nodes.Tests;

/// <summary>The rows of a report may be longer than a message, and than the queue to the asker.</summary>
public class Long_reports
{
    [Theory]
    [InlineData(1000, 1001)]
    [InlineData(1000, 20_500)]
    [InlineData(7, 100)]
    public async Task Arrive_in_parts_from_one_copy_of_the_rows(int partLength, int length)
    {
        ProcessReport sent = Report(length, 0, length / 2, length);
        int copies = 0;
        await using ITransport lane = TcpTransport.Start(new() { Identity = "process", MaxVector = length });
        TaskCompletionSource<ProcessReport> made = new();
        TaskCompletionSource askedAgain = new();
        ReportHandler desk = new(lane, Make, () => Task.CompletedTask, _ => { });
        lane.ControlReceived = (PeerAddress from, in EdgeHeader _, ReadOnlySpan<byte> bytes) =>
        {
            bool isRepeated = copies > 0;
            desk.Take(from, bytes);
            if (isRepeated)
                askedAgain.TrySetResult();
        };
        await using ClusterClient client = new(new() { Identity = "client", MaxVector = partLength }) { PartLength = partLength };

        Task<ProcessReport?> asked = client.Ask(lane.Address, allRows: true, Effort.Patience(10), TestContext.Current.CancellationToken);
        await askedAgain.Task;
        made.SetResult(sent);

        ShouldHaveTheRowsOf(await asked, sent);
        copies.ShouldBe(1);

        Task<ProcessReport> Make(bool allRows)
        {
            copies++;
            return made.Task;
        }
    }

    [FullFact]
    public async Task Arrive_with_more_than_sixteen_million_numbers_at_a_client_that_knows_nothing_of_the_model()
    {
        const int Length = (1 << 24) + 1;
        ProcessReport sent = Report(Length);
        await using ITransport lane = TcpTransport.Start(new() { Identity = "process", MaxVector = Length });
        _ = new ReportHandler(lane, _ => Task.FromResult(sent), () => Task.CompletedTask, _ => { });
        await using ClusterClient client = new(new() { Identity = "client" });
        ShouldHaveTheRowsOf(
            await client.Ask(lane.Address, allRows: true, Effort.Patience(10), TestContext.Current.CancellationToken),
            sent
        );
    }

    [Fact]
    public void Become_whole_when_parts_are_lost_repeated_and_out_of_order() => Effort.Seeds(500, seed =>
        {
            Draws draws = new CounterStream(seed, RandomStreamId.Solver, 0).From();
            ProcessReport sent = Report(draws.Below(300), draws.Below(300));
            List<ReportWire> questions = [];
            IncomingReport incoming = new(new() { Ask = "report", PartLength = 1 + draws.Below(10) }, questions.Add);
            int[] lengths = [.. sent.Nodes.Select(node => node.Rows.Length)];
            incoming.Add(
                new()
                {
                    Report = sent,
                    NodesInAll = lengths.Length,
                    Lengths = lengths,
                }
            );
            while (!incoming.Whole.IsCompleted)
            {
                if (questions.Count == 0 || draws.Uniform() < 0.1)
                    questions.Add(incoming.Question);
                ReportWire part = questions[draws.Below(questions.Count)];
                questions.Remove(part);
                if (draws.Uniform() < 0.7)
                    incoming.Add(part.Node, (ulong)part.Offset, [.. sent.Nodes[part.Node].Rows.Skip(part.Offset).Take(part.PartLength)]);
            }
            ShouldHaveTheRowsOf(incoming.Whole.Result, sent);
        });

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
