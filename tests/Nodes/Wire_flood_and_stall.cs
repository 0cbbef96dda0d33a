using System.Net.Sockets;
using Gossip.Core.Messages;
using Gossip.Wire;

namespace Gossip.Nodes.Tests;

[Collection("alone")]
public class Wire_flood_and_stall
{
    [Theory]
    [InlineData(100)]
    [InlineData(1_000_000)]
    public async Task A_receiver_that_stands_still_bounds_its_sender_and_then_gets_all_that_was_taken(int length)
    {
        const long Limit = 4 << 20;
        await using Inbox a = Inbox.Tcp("a", o => o with { MaxQueuedBytes = Limit }), b = Inbox.Tcp("b");
        using ManualResetEventSlim stand = new();
        int arrived = 0;
        long expected = 0;
        bool ordered = true;
        b.Transport.Received = (PeerAddress _, in EdgeHeader header, ReadOnlySpan<double> _) =>
        {
            stand.Wait();
            ordered &= header.Sequence > expected;
            expected = header.Sequence;
            Interlocked.Increment(ref arrived);
        };
        double[] vector = Wire_round_trip.Some(length);
        await a.SendAsync(b.Address, Inbox.Header(sequence: 1), vector);
        int taken = 1, refused = 0;
        long memory = GC.GetTotalMemory(true);
        for (long sequence = 2, last = 1; sequence < last + 20_000 && taken * 8L * length < 100 * Limit; sequence++)
        {
            if (a.Transport.TrySend(b.Address, Inbox.Header(sequence: sequence), vector))
            {
                taken++;
                last = sequence;
            }
            else if (++refused % 1000 == 0) await Task.Delay(1, TestContext.Current.CancellationToken);
        }
        PeerCounters counters = a.Of(b.Address);
        long grown = GC.GetTotalMemory(true) - memory;
        // before anything can fail: a receiver that stands cannot be disposed of
        stand.Set();
        refused.ShouldBeGreaterThan(1000);
        counters.QueuedBytes.ShouldBeLessThanOrEqualTo(Math.Max(Limit, 8L * length + 4096));
        counters.Dropped.ShouldBe(refused);
        // the queue, the pooled chunks and the receiver's buffers: nothing grows with what was refused
        grown.ShouldBeLessThan(2 * Limit + 10 * 8L * length + (8 << 20));
        await Inbox.Until(() => Volatile.Read(ref arrived) == taken, $"all {taken} messages that were taken");
        ordered.ShouldBeTrue();
        a.Of(b.Address).QueuedMessages.ShouldBe(0);
        a.Refusals.ShouldBeEmpty();
    }

    /// <summary>A node is often one exchange ahead of its neighbour. The loss of its second message would stop both for seconds.</summary>
    [Fact]
    public async Task Both_messages_that_a_link_keeps_are_taken_however_long_they_are()
    {
        await using Inbox a = Inbox.Tcp("a", o => o with { MaxQueuedBytes = 1 << 20 }), b = Inbox.Tcp("b");
        using ManualResetEventSlim queued = new();
        b.Transport.Received = (PeerAddress from, in EdgeHeader header, ReadOnlySpan<double> numbers) =>
        {
            b.Messages.Enqueue((from, header, numbers.ToArray()));
            queued.Wait(Effort.Patience(30));
        };
        await a.SendAsync(b.Address, Inbox.Header(), [0]);
        await Inbox.Until(() => b.Messages.Count == 1, "the connection");
        double[] vector = Wire_round_trip.Some(4_000_000);
        using MessageBuffer kept = MessagePool.Shared.Copy(vector, isSingle: false);
        bool Send(EdgeMessageKind kind) => ((Transport)a.Transport).TrySendBuffer(b.Address, Inbox.Header() with { Kind = kind }, kept);

        bool[] taken = [Send(EdgeMessageKind.Message), Send(EdgeMessageKind.Message), Send(EdgeMessageKind.Echo), Send(EdgeMessageKind.Echo)];
        queued.Set();

        taken.ShouldBe([true, true, true, false]);
        await Inbox.Until(() => b.Messages.Count == 4 && a.Of(b.Address).QueuedBytes == 0, "all messages that were taken");
        b.Messages.Skip(1).ShouldAllBe(message => message.Vector.SequenceEqual(vector));
    }

    [Fact]
    public async Task A_peer_that_reads_nothing_is_dropped_after_the_limit_and_told_of()
    {
        await using Inbox b = Inbox.Tcp("b", o => o with { StallLimit = TimeSpan.FromSeconds(0.5), Heartbeat = TimeSpan.FromSeconds(0.1) });
        PeerAddress at = new("127.0.0.1", 1);
        using Socket deaf = await Wire_refusals.Greet(b, "deaf", at, 1);
        double[] vector = Wire_round_trip.Some(1_000_000);
        await Inbox.Until(() => b.Of(at).Connected, "the connection");
        await Inbox.Until(() =>
        {
            b.Transport.TrySend(at, Inbox.Header(), vector);
            return !b.Refusals.IsEmpty;
        }, "the stall");
        b.Refusals.First().Cause.ShouldBe(RefusalCause.Stalled);
        await Inbox.Until(() => b.Of(at).QueuedBytes == 0, "an empty queue");
    }

    [Fact]
    public async Task A_peer_that_says_nothing_is_dropped_after_the_limit_and_told_of()
    {
        await using Inbox b = Inbox.Tcp("b", o => o with { SilenceLimit = TimeSpan.FromSeconds(0.5), Heartbeat = TimeSpan.FromSeconds(0.1) });
        using Socket mute = await Wire_refusals.Greet(b, "mute", new PeerAddress("127.0.0.1", 1), 1);
        await Inbox.Until(() => !b.Refusals.IsEmpty, "the silence");
        b.Refusals.Single().Cause.ShouldBe(RefusalCause.Silent);
        await Inbox.Until(() => b.Transport.Peers.Count == 0, "the peer to be forgotten");
    }

    [LongFact]
    public async Task An_idle_connection_and_a_busy_receiver_are_not_taken_for_dead()
    {
        // only a stall of the whole machine for the limit could fail this, and a slow one only makes it last longer
        TimeSpan limit = Effort.Patience(0.6);
        TransportOptions Quick(TransportOptions o) => o with { SilenceLimit = limit, Heartbeat = TimeSpan.FromSeconds(0.1) };
        await using Inbox a = Inbox.Tcp("a", Quick), b = Inbox.Tcp("b", Quick);
        int arrived = 0;
        b.Transport.Received = (PeerAddress _, in EdgeHeader _, ReadOnlySpan<double> _) =>
        {
            Thread.Sleep(arrived == 0 ? 1.5 * limit : TimeSpan.Zero);
            Interlocked.Increment(ref arrived);
        };
        await a.SendAsync(b.Address, Inbox.Header(), [1]);
        await Inbox.Until(() => Volatile.Read(ref arrived) == 1, "the busy receiver");
        await Task.Delay(1.5 * limit, TestContext.Current.CancellationToken);
        await a.SendAsync(b.Address, Inbox.Header(), [2]);
        await Inbox.Until(() => Volatile.Read(ref arrived) == 2, "a message after the idle time");
        a.Changes.ShouldBe([true]);
        b.Changes.ShouldBe([true]);
    }

    [Fact]
    public async Task A_vector_over_the_limit_closes_the_connection_with_the_reason_at_both_ends()
    {
        await using Inbox a = Inbox.Tcp("a"), b = Inbox.Tcp("b", o => o with { MaxVector = 1000 });
        foreach (int length in new[] { 1001, 1_000_000 })
        {
            a.Transport.TrySend(b.Address, Inbox.Header(), Wire_round_trip.Some(length));
            if (length > 1001) break;
            await Inbox.Until(() => !a.Refusals.IsEmpty && !b.Refusals.IsEmpty, "both ends to tell");
            a.Refusals.Single().Line.ShouldContain("a vector of 1001 numbers, above the limit of 1000");
            b.Refusals.Single().Line.ShouldContain("a vector of 1001 numbers, above the limit of 1000");
            (a.Refusals.Single().ByPeer, b.Refusals.Single().ByPeer).ShouldBe((true, false));
        }
        Should.Throw<ArgumentException>(() => b.Transport.TrySend(a.Address, Inbox.Header(), new double[1001]));
        b.Messages.ShouldBeEmpty();
    }

    [Fact]
    public async Task A_receiver_that_fails_ends_the_connection_and_not_the_process()
    {
        await using Inbox a = Inbox.Tcp("a"), b = Inbox.Tcp("b");
        b.Transport.Received = (PeerAddress _, in EdgeHeader _, ReadOnlySpan<double> _) => throw new InvalidOperationException("a fault of the test");
        await a.SendAsync(b.Address, Inbox.Header(), [1]);
        await Inbox.Until(() => !a.Refusals.IsEmpty && !b.Refusals.IsEmpty, "both ends to tell");
        b.Refusals.Single().Cause.ShouldBe(RefusalCause.Receiver);
        a.Refusals.Single().Line.ShouldContain("a fault of the test");
    }
}
