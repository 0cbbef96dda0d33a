using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Security.Authentication;
using Gossip.Core.Messages;

namespace Gossip.Wire;

/// <summary>Called for every message with a vector, on the transport's threads. Whoever keeps the buffer beyond the call retains it.</summary>
internal delegate void BufferReceiver(PeerAddress from, in EdgeHeader header, MessageBuffer numbers);

/// <summary>
/// The transport over any links: one connection for each pair of processes, made by whoever has something to send first.
/// Where both dial at once, the connection dialled by the lower address goes on and the other retires after its last
/// message. A peer that cannot be reached is tried again after growing pauses, and meanwhile takes no messages.
/// </summary>
internal sealed class Transport : ITransport
{
    private readonly ILinks _links;
    private readonly ChunkPool _chunks;
    private readonly MessagePool _buffers = new();
    private readonly HandshakePayload _own;
    private readonly ushort _version;
    private readonly RefusalLog _log;
    private readonly ConcurrentDictionary<PeerAddress, Peer> _peers = new();
    private readonly ConcurrentDictionary<Connection, byte> _connections = new();
    private readonly ConcurrentDictionary<ulong, Action<PeerAddress, byte[]>> _channels = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly ITimer _timer;
    private readonly Task _accepting;
    private readonly Lock _naming = new();
    private int _greetings;
    private BufferReceiver? _received;
    private ControlReceiver? _controlReceived;

    public Transport(ILinks links, TransportOptions options, ushort version = HandshakeFrame.ThisVersion)
    {
        (_links, Options, _version) = (links, options, version);
        _chunks = new ChunkPool(64 + (int)(options.MaxQueuedBytes / Frame.MaxSize));
        _own = HandshakePayload.Of(options, links.Address);
        _log = new RefusalLog(refusal => Refused?.Invoke(refusal), Clock);
        TimeSpan tick = TimeSpan.FromMilliseconds(Math.Clamp(options.Heartbeat.TotalMilliseconds / 4, 5, 1000));
        _timer = Clock.CreateTimer(_ => Tick(), null, tick, tick);
        _accepting = Task.Run(AcceptAsync);
    }

    public event Action<Refusal>? Refused;

    public event Action<PeerAddress, bool>? ConnectionChanged;

    public TransportOptions Options { get; }

    public WireClock Clock => Options.Clock;

    /// <summary>Lends the buffers into which the messages of exchanges are read, where their receivers need a kind of their own.</summary>
    public MessagePool? ExchangeBuffers { get; set; }

    public PeerAddress Address => _links.Address;

    /// <inheritdoc cref="ILinks.Relayed"/>
    public IReadOnlyList<RelayedLink> Relayed => _links.Relayed;

    /// <summary>The address changes when a process finds that it can only dial out.</summary>
    private Handshake Handshake => new(_own with { Address = Address }, Clock, _version);

    public EdgeReceiver? Received
    {
        set => BufferReceived = value is null ? null : (PeerAddress from, in EdgeHeader header, MessageBuffer numbers) =>
        {
            using MessageBuffer wide = numbers.Widened();
            value(from, header, wide.Doubles);
        };
    }

    /// <summary>In the place of <see cref="Received"/>, takes the messages as they have travelled.</summary>
    public BufferReceiver? BufferReceived
    {
        set => Volatile.Write(ref _received, value);
    }

    public ControlReceiver? ControlReceived
    {
        set => Volatile.Write(ref _controlReceived, value);
    }

    public IReadOnlyList<PeerCounters> Peers => [.. _peers.Values.OrderBy(p => p.Address).Select(p => p.Counters())];

    public bool TrySend(PeerAddress to, in EdgeHeader header, ReadOnlySpan<double> vector)
    {
        if (Reach(to, header, vector.Length) is not { } peer || !peer.Queue.TryAdd(header, vector, _buffers)) return false;
        peer.Current?.Wake();
        return true;
    }

    /// <summary>The same without a copy of a long message. The numbers travel in the buffer's type.</summary>
    public bool TrySendBuffer(PeerAddress to, in EdgeHeader header, MessageBuffer numbers)
    {
        // A link keeps the messages of its exchanges until they have arrived, and has two of them at most.
        bool isKept = header.Kind == EdgeMessageKind.Message;
        if (Reach(to, header, numbers.Length) is not { } peer || !peer.Queue.TryAdd(header, numbers, isKept)) return false;
        peer.Current?.Wake();
        return true;
    }

    public bool TrySendControl(PeerAddress to, in EdgeHeader header, ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length > Options.MaxControlBytes) throw new ArgumentException($"{bytes.Length} bytes, above the limit of {Options.MaxControlBytes}", nameof(bytes));
        if (header.Kind != EdgeMessageKind.Control) throw new ArgumentException($"kind {header.Kind} carries no bytes", nameof(header));
        if (Reach(to) is not { } peer || !peer.Queue.TryAddControl(header, bytes)) return false;
        peer.Current?.Wake();
        return true;
    }

    /// <summary>As <see cref="TrySendControl"/>, to the receiver of a channel.</summary>
    public bool TrySend(ControlChannel channel, PeerAddress to, ReadOnlySpan<byte> bytes) =>
        to != Address && TrySendControl(to, new(EdgeMessageKind.Control, 0, 0, 0, (ulong)channel, 0, 0, 0), bytes);

    /// <summary>Dials a process unless there is a connection; says whether there is one already.</summary>
    public bool Connect(PeerAddress to) => Reach(to)?.Current is not null;

    /// <summary>Ends the connection to a process that has fallen silent, and so dials it anew.</summary>
    public void CallAgain(PeerAddress to) => _peers.GetValueOrDefault(to)?.Current?.Abort(new(RefusalCause.Lost, "it has fallen silent"));

    /// <summary>Gives the control messages of a channel to a receiver of their own, on the transport's threads.</summary>
    public void Listen(ControlChannel channel, Action<PeerAddress, byte[]> receiver) => _channels[(ulong)channel] = receiver;

    public void Forget(PeerAddress address)
    {
        if (!_peers.TryGetValue(address, out Peer? peer)) return;
        Connection? current;
        lock (peer.Gate)
        {
            peer.Wanted = false;
            peer.Queue.Close();
            current = peer.Current;
            if (current is null && !peer.Dialling) Remove(peer);
        }
        current?.Retire(RefusalCause.Leaving, "the peer was forgotten");
    }

    public async ValueTask DisposeAsync()
    {
        if (_stop.IsCancellationRequested) return;
        await _stop.CancelAsync().ConfigureAwait(false);
        await _timer.DisposeAsync().ConfigureAwait(false);
        await _accepting.ConfigureAwait(false);
        Connection[] connections = [.. _connections.Keys];
        foreach (Connection connection in connections) connection.Retire(RefusalCause.Leaving, "the process leaves");
        await Task.WhenAny(Task.WhenAll(connections.Select(c => c.Finished)), Task.Delay(TimeSpan.FromSeconds(1), Clock))
            .ConfigureAwait(false);
        foreach (Connection connection in connections) connection.Abort(connection.End);
        await Task.WhenAll(connections.Select(c => c.Finished)).ConfigureAwait(false);
        foreach (Peer peer in _peers.Values) peer.Queue.Close();
        await _links.DisposeAsync().ConfigureAwait(false);
        _buffers.Dispose();
    }

    /// <summary>Runs a loop where it may block, if it does.</summary>
    public Task<T> OnThread<T>(Func<Task<T>> loop) =>
        _links.Blocking ? OwnThread.Run(loop).Unwrap() : Task.Run(loop);

    /// <summary>Runs a loop where it may block, if it does.</summary>
    public Task OnThread(Func<Task> loop) =>
        _links.Blocking ? OwnThread.Run(loop).Unwrap() : Task.Run(loop);

    public bool Blocking => _links.Blocking;

    /// <summary>Tells of a connection that was refused before it reached the transport.</summary>
    public void Tell(WireException why, string remote)
    {
        if (why.Cause is not (RefusalCause.Lost or RefusalCause.Leaving)) _log.Tell(why, null, remote);
    }

    /// <summary>The pool for a message that begins to arrive.</summary>
    public MessagePool PoolOf(in EdgeHeader header) => header.Kind == EdgeMessageKind.Message ? ExchangeBuffers ?? _buffers : _buffers;

    /// <summary>Hands a message to the receiver of vectors.</summary>
    public void Deliver(PeerAddress from, in EdgeHeader header, MessageBuffer vector) => Volatile.Read(ref _received)?.Invoke(from, header, vector);

    /// <summary>Hands a message to the receiver of control messages.</summary>
    public void DeliverControl(PeerAddress from, in EdgeHeader header, ReadOnlySpan<byte> bytes)
    {
        if (_channels.TryGetValue(header.Era, out Action<PeerAddress, byte[]>? receiver)) receiver(from, bytes.ToArray());
        else Volatile.Read(ref _controlReceived)?.Invoke(from, header, bytes);
    }

    /// <summary>A connection is over: the peer is dialled again if somebody here sends to it.</summary>
    public void Ended(Connection connection)
    {
        _connections.TryRemove(connection, out _);
        Peer peer = connection.Peer;
        WireException why = connection.End;
        bool good = why.Cause is RefusalCause.Leaving or RefusalCause.Duplicate, was;
        lock (peer.Gate)
        {
            was = peer.Current == connection;
            if (was) peer.Current = null;
            if (was && !good) peer.Problem = why.Message;
            if (peer.Current is null && !peer.Dialling)
            {
                // a duplicate: the connection that goes on is about to be known here too, and takes what waits
                if (why.Cause != RefusalCause.Duplicate) peer.Queue.Close();
                if (peer.Wanted && !peer.Address.IsVisitor) Dial(peer, pause: true);
                else Remove(peer);
            }
        }
        if (was) ConnectionChanged?.Invoke(peer.Address, false);
        if (!good && why.Cause != RefusalCause.Lost) _log.Tell(why, peer.Address, peer.Address.ToString(), connection.Theirs.Identity);
    }

    private Peer? Reach(PeerAddress to, in EdgeHeader header, int count)
    {
        if (count > Options.MaxVector) throw new ArgumentException($"a vector of {count} numbers, above the limit of {Options.MaxVector}", nameof(count));
        if (header.Kind is < EdgeMessageKind.Offer or EdgeMessageKind.Control or > EdgeMessageKind.Waiting) throw new ArgumentException($"kind {header.Kind} carries no vector", nameof(header));
        return Reach(to);
    }

    private Peer? Reach(PeerAddress to)
    {
        if (to == Address) throw new ArgumentException("a process sends no messages to itself", nameof(to));
        while (!_stop.IsCancellationRequested)
        {
            if (!_peers.TryGetValue(to, out Peer? peer))
            {
                if (_peers.Count >= Options.MaxPeers || to.IsVisitor) return null;
                peer = _peers.GetOrAdd(to, static (address, self) => new Peer(address, self._chunks, self.Options), this);
            }
            if (peer.Current is not null && peer.Wanted) return peer;
            lock (peer.Gate)
            {
                if (peer.Gone) continue;
                peer.Wanted = true;
                if (peer.Current is not null || peer.Dialling) return peer;
                peer.Queue.Open();
                Dial(peer, pause: false);
                return peer;
            }
        }
        return null;
    }

    /// <summary>Starts the loop that makes a connection; the gate is held.</summary>
    private void Dial(Peer peer, bool pause)
    {
        if (peer.Dialling || _stop.IsCancellationRequested) return;
        peer.Dialling = true;
        Background.Start($"dialling {peer.Address}", Task.Run(() => DialAsync(peer, pause)), Options.Notice);
    }

    private async Task DialAsync(Peer peer, bool pause)
    {
        try
        {
            while (true)
            {
                if (pause)
                    await Task.Delay(BackOff.Pause(Address, peer.Address, peer.Attempts, Options.MaxBackOff), Clock, _stop.Token)
                        .ConfigureAwait(false);
                lock (peer.Gate)
                {
                    if (peer.Current is not null || !peer.Wanted)
                    {
                        DialEnded(peer);
                        return;
                    }
                }
                peer.Attempts = Math.Min(peer.Attempts + 1, 30);
                RefusalCause? failed = await OnThread(() => TryDialAsync(peer)).ConfigureAwait(false);
                if (failed is null) return;
                lock (peer.Gate)
                {
                    if (peer.Current is null && failed != RefusalCause.Duplicate) peer.Queue.Close();
                }
                pause = true;
            }
        }
        catch (OperationCanceledException)
        {
            lock (peer.Gate) DialEnded(peer);
        }
    }

    private void DialEnded(Peer peer)
    {
        peer.Dialling = false;
        if (peer.Current is not null) return;
        peer.Queue.Close();
        if (!peer.Wanted) Remove(peer);
    }

    /// <returns>Why no connection was made; null when one was.</returns>
    private async Task<RefusalCause?> TryDialAsync(Peer peer)
    {
        Stream? stream = null;
        RefusalCause cause;
        try
        {
            using Deadline deadline = new(Options.HandshakeDeadline, Clock, _stop.Token);
            stream = await _links.DialAsync(peer.Address, deadline.Token).ConfigureAwait(false);
            HandshakePayload theirs = await Handshake.DialAsync(stream, peer.Address, deadline.Token).ConfigureAwait(false);
            if (!Install(new Connection(this, peer, stream, theirs, dialledHere: true))) stream.Dispose();
            if (!peer.Wanted) Forget(peer.Address);
            return null;
        }
        catch (WireException e)
        {
            cause = e.Cause;
            if (cause != RefusalCause.Duplicate) peer.Problem = e.Message;
            if (cause is not (RefusalCause.Duplicate or RefusalCause.Lost)) _log.Tell(e, peer.Address, peer.Address.ToString());
        }
        catch (Exception e) when (e is IOException or OperationCanceledException or ObjectDisposedException or ArgumentException or SocketException or AuthenticationException)
        {
            cause = RefusalCause.Lost;
            peer.Problem = e is OperationCanceledException ? "no answer" : e.Message;
            if (e.InnerException is SocketException { SocketErrorCode: SocketError.ConnectionRefused }) Refused?.Invoke(new(cause, $"connection refused at {peer.Address}", peer.Address, ByPeer: false));
        }
        stream?.Dispose();
        return cause;
    }

    private async Task AcceptAsync()
    {
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                IIncoming incoming = await _links.AcceptAsync(_stop.Token).ConfigureAwait(false);
                if (Interlocked.Increment(ref _greetings) <= Options.MaxGreetings) _ = OnThread(() => GreetAsync(incoming));
                else
                {
                    Interlocked.Decrement(ref _greetings);
                    incoming.Dispose();
                }
            }
            catch (Exception e) when (e is OperationCanceledException or ObjectDisposedException)
            {
                return;
            }
            catch (Exception e) when (e is IOException or SocketException)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(50), Clock).ConfigureAwait(false);
            }
        }
    }

    private async Task GreetAsync(IIncoming incoming)
    {
        try
        {
            using Deadline deadline = new(Options.HandshakeDeadline, Clock, _stop.Token);
            Stream stream = await incoming.SecureAsync(deadline.Token).ConfigureAwait(false);
            HandshakePayload theirs = await Handshake.AnswerAsync(stream, hello => Judge(hello, incoming.Caller), deadline.Token).ConfigureAwait(false);
            while (true)
            {
                Peer peer = _peers.GetOrAdd(theirs.Address, static (address, self) => new Peer(address, self._chunks, self.Options), this);
                if (Install(new Connection(this, peer, stream, theirs, dialledHere: false))) return;
            }
        }
        catch (WireException e)
        {
            incoming.Dispose();
            if (e.Cause is not (RefusalCause.Duplicate or RefusalCause.Lost)) _log.Tell(e, null, incoming.Remote);
        }
        catch (Exception e) when (e is IOException or OperationCanceledException or ObjectDisposedException or SocketException or AuthenticationException)
        {
            incoming.Dispose();
        }
        finally
        {
            Interlocked.Decrement(ref _greetings);
        }
    }

    /// <summary>Whether a peer that has passed TLS is wanted.</summary>
    private void Judge(HandshakePayload theirs, PeerAddress caller)
    {
        if (!string.Equals($"{theirs.Address}", $"{caller}", StringComparison.OrdinalIgnoreCase))
            throw new WireException(RefusalCause.Identity, $"a call from {caller} that greets as {theirs.Address}");
        // who has no nodes and names no experiment looks on, or gives orders: the secret or certificate is enough for that
        bool looksOn = theirs.Nodes.Length == 0 && theirs.Experiment.All(b => b == 0);
        if (!looksOn && !theirs.Experiment.AsSpan().SequenceEqual(_own.Experiment))
            throw new WireException(RefusalCause.Experiment, $"the experiments differ: digest {Digest(theirs)} at {theirs.Address}, {Digest(_own)} at {Address}");
        if (theirs.Identity == _own.Identity || theirs.Address == Address)
            throw new WireException(RefusalCause.Identity, $"two processes with the same identity: '{theirs.Identity}' at {theirs.Address}, '{_own.Identity}' at {Address}");
        int shared = theirs.Nodes.Intersect(_own.Nodes).DefaultIfEmpty(-1).First();
        if (shared >= 0) throw new WireException(RefusalCause.Identity, $"node {shared} is owned by '{theirs.Identity}' at {theirs.Address} and by '{_own.Identity}' at {Address}");
        if (Clash(theirs) is { } clash) throw clash;
        if (_peers.TryGetValue(theirs.Address, out Peer? peer))
        {
            if (peer.Current is { Ending: false } current && !Prefers(theirs, dialledHere: false, current))
            {
                throw theirs.Incarnation < current.Theirs.Incarnation
                    ? new WireException(RefusalCause.Identity, $"a newer start of '{theirs.Identity}' is connected")
                    : new WireException(RefusalCause.Duplicate, "already connected");
            }
        }
        else if (_peers.Count >= Options.MaxPeers) throw new WireException(RefusalCause.Full, $"{Options.MaxPeers} peers are the limit at {Address}");
    }

    /// <summary>What another live peer already is, of that which this one says it is.</summary>
    private WireException? Clash(HandshakePayload theirs)
    {
        foreach (Peer other in _peers.Values)
        {
            if (other.Address == theirs.Address || other.Current is not { Ending: false } live) continue;
            if (live.Theirs.Identity == theirs.Identity)
                return new WireException(RefusalCause.Identity, $"two processes with the same identity: '{theirs.Identity}' at {theirs.Address} and at {other.Address}");
            int shared = theirs.Nodes.Intersect(live.Theirs.Nodes).DefaultIfEmpty(-1).First();
            if (shared >= 0)
                return new WireException(RefusalCause.Identity, $"node {shared} is owned by '{theirs.Identity}' at {theirs.Address} and by '{live.Theirs.Identity}' at {other.Address}");
        }
        return null;
    }

    private static string Digest(HandshakePayload hello) => Convert.ToHexStringLower(hello.Experiment.AsSpan(0, 6));

    /// <summary>The rule by which both ends keep the same one of two connections.</summary>
    private bool Prefers(HandshakePayload theirs, bool dialledHere, Connection old)
    {
        if (old.Ending) return true;
        if (theirs.Incarnation != old.Theirs.Incarnation) return theirs.Incarnation > old.Theirs.Incarnation;
        if (dialledHere == old.DialledHere) return true;
        return dialledHere == (Address.CompareTo(theirs.Address) < 0);
    }

    /// <returns>False when the peer was removed meanwhile.</returns>
    private bool Install(Connection connection)
    {
        Peer peer = connection.Peer;
        WireException? clash;
        Connection? loser = null;
        bool first = false;
        // one at a time, so that of two newcomers with one identity the second is seen
        lock (_naming)
        lock (peer.Gate)
        {
            if (peer.Gone) return false;
            if (connection.DialledHere) peer.Dialling = false;
            _connections[connection] = 0;
            clash = Clash(connection.Theirs);
            if (clash is null)
            {
                loser = peer.Current;
                first = loser is null;
                if (loser is null || Prefers(connection.Theirs, connection.DialledHere, loser))
                {
                    peer.Current = connection;
                    peer.Problem = null;
                    peer.Queue.Open();
                }
                else loser = connection;
            }
        }
        if (first) ConnectionChanged?.Invoke(peer.Address, true);
        if (clash is not null) connection.EndWith(clash);
        loser?.Retire(RefusalCause.Duplicate, "another connection is in use");
        if (_stop.IsCancellationRequested) connection.Retire(RefusalCause.Leaving, "the process leaves");
        connection.Start();
        return true;
    }

    private void Remove(Peer peer)
    {
        peer.Gone = true;
        peer.Queue.Close();
        _peers.TryRemove(new KeyValuePair<PeerAddress, Peer>(peer.Address, peer));
    }

    private void Tick()
    {
        long now = Clock.Milliseconds;
        foreach (KeyValuePair<Connection, byte> pair in _connections) pair.Key.Tick(now);
        foreach (KeyValuePair<PeerAddress, Peer> pair in _peers)
        {
            if (pair.Value.Current is { } current && now - current.Since > Options.SilenceLimit.TotalMilliseconds) pair.Value.Attempts = 0;
        }
    }
}
