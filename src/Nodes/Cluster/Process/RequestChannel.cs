using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Process;

/// <summary>
/// Lets a visitor without data send a model's numbers to a process, and get the model's files back. Only peers that the lane has let in
/// can ask. Both messages travel by a <see cref="Courier"/>, so they may have any length. An empty answer says that the process has failed.
/// Other requests for files have channels of their own.
/// </summary>
internal static class RequestChannel
{
    private static readonly TimeSpan s_beat = TimeSpan.FromSeconds(0.5);

    /// <summary>Answers the requests that come to a host.</summary>
    public static void Open(ClusterHost host, Func<byte[], byte[]> answer) =>
        Open(host, ControlChannel.Export, request => Task.FromResult(answer(request)));

    /// <summary>Answers the requests that come to a host on a channel.</summary>
    public static void Open(ClusterHost host, ControlChannel channel, Func<byte[], Task<byte[]>> answer)
    {
        Dictionary<(PeerAddress, long), Conversation> conversations = [];
        host.Wire.Listen(channel, (from, bytes) =>
        {
            if (SumPacket.Parse(bytes) is not { } packet)
                return;
            lock (conversations)
            {
                if (!conversations.TryGetValue((from, packet.Query), out Conversation? conversation))
                {
                    conversation = conversations[(from, packet.Query)] = new(host.Wire, channel, from, packet.Query);
                    Background.Start("serving a request for files", Serve(conversation), host.Notice);
                }
                conversation.Receive(packet);
            }
        });

        async Task Serve(Conversation conversation)
        {
            if (await conversation.Listen(Timeouts.AbandonedRequest, default).ConfigureAwait(false) is { } request)
            {
                Task<byte[]> answering = Task.Run(() => answer(request));
                Background.Start("making the files of an export", answering, host.Notice);
                await Task.WhenAny(answering).ConfigureAwait(false);
                conversation.Say(answering.IsCompletedSuccessfully ? await answering.ConfigureAwait(false) : []);
            }
            do await Task.Delay(Timeouts.AbandonedRequest, host.Platform).ConfigureAwait(false);
            while (conversation.Silence < Timeouts.AbandonedRequest);
            lock (conversations)
                conversations.Remove((conversation.Peer, conversation.Id));
        }
    }

    /// <summary>The answer of a process to a request; null where nobody listens, or the process stays silent for <paramref name="patience"/>.</summary>
    public static async Task<byte[]?> Ask(
        TransportOptions visitor,
        PeerAddress process,
        byte[] request,
        TimeSpan patience,
        CancellationToken stop,
        ControlChannel channel = ControlChannel.Export
    )
    {
        // A process refuses two visitors of one name.
        Transport wire = visitor.Platform.Connect(visitor with { Identity = $"{visitor.Identity} {Guid.NewGuid():N}" });
        await using (wire.ConfigureAwait(false))
        {
            Conversation conversation = new(wire, channel, process, wire.Platform.Milliseconds);
            wire.Refused += _ => conversation.Refuse();
            wire.Listen(channel, (_, bytes) =>
            {
                if (SumPacket.Parse(bytes) is { } packet)
                    conversation.Receive(packet);
            });
            conversation.Say(request);
            return await conversation.Listen(patience, stop).ConfigureAwait(false);
        }
    }

    /// <summary>One message each way, for several threads.</summary>
    private sealed class Conversation(Transport wire, ControlChannel channel, PeerAddress peer, long id)
    {
        private readonly Lock _gate = new();
        private readonly Courier _courier = new((_, packet) => wire.TrySend(channel, peer, (packet with { Query = id }).ToBytes()));
        private long _heardAt = wire.Platform.Milliseconds;
        private volatile bool _hasHeard;
        private volatile bool _isRefused;

        public PeerAddress Peer => peer;

        public long Id => id;

        public TimeSpan Silence => TimeSpan.FromMilliseconds(wire.Platform.Milliseconds - Volatile.Read(ref _heardAt));

        public void Say(byte[] message)
        {
            lock (_gate)
                _courier.Send(0, 0, message);
        }

        /// <summary>The connection has failed. A conversation that has begun waits for the next one.</summary>
        public void Refuse() => _isRefused = true;

        public void Receive(SumPacket packet)
        {
            _hasHeard = true;
            Volatile.Write(ref _heardAt, wire.Platform.Milliseconds);
            lock (_gate)
                _courier.Receive(0, packet);
        }

        public async Task<byte[]?> Listen(TimeSpan patience, CancellationToken stop)
        {
            Task<byte[]> message;
            lock (_gate)
                message = _courier.From(0, 0);
            while (await Task.WhenAny(message, Task.Delay(s_beat, wire.Platform, stop)).ConfigureAwait(false) != message)
            {
                stop.ThrowIfCancellationRequested();
                if (Silence > patience || (_isRefused && !_hasHeard))
                    return null;
                lock (_gate)
                    _courier.Beat();
            }
            // The last packet may have completed the message on a thread of the transport.
            await Task.Yield();
            return await message.ConfigureAwait(false);
        }
    }
}
