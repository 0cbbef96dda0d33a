using System.Collections.Concurrent;

namespace Gossip.Wire.Connections;

/// <summary>The connections that a member without a port keeps open, one to each relay, and its answers when it is rung.</summary>
internal sealed class RelayReservations(Switchboard board, ConnectionTable connections, TimeSpan patience)
{
    private const int RetryMilliseconds = 1000;

    /// <summary>A relay refuses a name for a moment after a restart, until it has noticed the end of the earlier process.</summary>
    private const int LastingMilliseconds = 8000;

    private readonly Dictionary<PeerAddress, CancellationTokenSource> _relays = [];
    private readonly ConcurrentDictionary<PeerAddress, bool> _held = [];

    /// <summary>Whether some relay can ring this member.</summary>
    public bool Any => !_held.IsEmpty;

    /// <summary>Why a relay keeps refusing this member's name; null where none does.</summary>
    public string? Refusal { get; private set; }

    public bool At(PeerAddress relay) => _held.ContainsKey(relay);

    /// <summary>Keeps connections to these relays from now on, and forgets all others.</summary>
    public void Keep(IReadOnlyCollection<PeerAddress> relays)
    {
        lock (_relays)
        {
            foreach (PeerAddress gone in _relays.Keys.Except(relays).ToArray())
            {
                _relays.Remove(gone, out CancellationTokenSource? forgotten);
                forgotten!.Cancel();
            }
            foreach (PeerAddress relay in relays.Except(_relays.Keys).ToArray())
            {
                CancellationToken forgotten = (_relays[relay] = new()).Token;
                Background.Start($"staying at the relay {relay}", () => Stay(relay, forgotten), board.Notice);
            }
        }
    }

    private void Stay(PeerAddress relay, CancellationToken forgotten)
    {
        long welcomeAt = Environment.TickCount64;
        do
        {
            try
            {
                Hold(relay, forgotten);
            }
            catch (WireException refusal) when (refusal is { Cause: RefusalCause.Identity, ByPeer: true })
            {
                if (Environment.TickCount64 - welcomeAt > LastingMilliseconds)
                    Refusal = $"{relay} refuses this process: {refusal.Message}";
                continue;
            }
            catch (Exception cause) when (ServiceConnection.IsFailure(cause))
            {
                if (cause is WireException { Cause: RefusalCause.Full or RefusalCause.Proxy } refused)
                    board.Tell(refused, relay.ToString());
            }
            welcomeAt = Environment.TickCount64;
        } while (!forgotten.WaitHandle.WaitOne(RetryMilliseconds));
    }

    /// <summary>All connections to a relay and through it take the same way, so they end when the held one does.</summary>
    private void Hold(PeerAddress relay, CancellationToken forgotten)
    {
        ServiceConnection connection = Ask(relay, Service.Hold, board.Instance);
        using CancellationTokenRegistration forgetting = forgotten.Register(connection.Cut);
        _held[relay] = true;
        new RelayReservation(connection, board.Notice).Listen(ring =>
            Background.Start("answering a relayed call", () => Answer(relay, ring.Split(' ')), board.Notice)
        );
        _held.TryRemove(relay, out _);
        connections.Cut(other => (other.Via ?? other.Peer) == relay);
    }

    private void Answer(PeerAddress relay, string[] ring)
    {
        try
        {
            ServiceConnection connection = Ask(relay, Service.Answer, ring[0]);
            if (ring is not [_, Relay.Itself])
                connection.LeadOn(to: default);
            board.Acceptor.Greet(connection);
        }
        catch (Exception cause) when (ServiceConnection.IsFailure(cause)) { }
    }

    private ServiceConnection Ask(PeerAddress relay, string service, string argument)
    {
        using CancellationTokenSource deadline = new(patience);
        return board.Ask(relay, service, argument, deadline.Token);
    }
}
