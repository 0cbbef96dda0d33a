using System.Collections.Concurrent;
using System.Security.Cryptography;

namespace Gossip.Wire.Connections;

/// <summary>
/// What every listening member does for the others. It holds a connection from each member that only dials out, and rings that member when it is
/// called. The member dials back, and the relay joins both connections. Their own TLS runs inside, so the relay reads nothing.
/// </summary>
internal sealed class Relay(ConnectionTable connections, Connector connector, TransportOptions options)
{
    /// <summary>The word after a ticket that says that the relay itself is the caller.</summary>
    public const string Itself = "itself";

    private const int BufferBytes = 64 << 10;

    private readonly List<(RelayReservation Held, string Instance)> _holds = [];
    private readonly ConcurrentDictionary<(string Ticket, PeerAddress Member), TaskCompletionSource<ServiceConnection>> _rung = [];
    private int _splices;

    public bool Holds(PeerAddress member) => HoldOf(member) is not null;

    /// <summary>Holds a member's connection until it breaks. The member's other connections took the same way, so they end with it.</summary>
    /// <exception cref="WireException">Another process has the name, or the relay is full.</exception>
    public void Hold(ServiceConnection connection, string instance)
    {
        RelayReservation held = new(connection, options.Notice);
        lock (_holds)
        {
            if (!connection.Peer.IsHidden)
                throw WireException.Format("a hold of a process that listens");
            if (_holds.Any(other => other.Held.ServiceConnection.Peer == connection.Peer && other.Instance != instance))
                throw new WireException(RefusalCause.Identity, "another process has the same name; give each its own --name");
            if (_holds.Count >= options.MostHeld)
                throw new WireException(RefusalCause.Full, $"this relay holds {options.MostHeld} members, which is its limit");
            connection.Welcome();
            _holds.Add((held, instance));
        }
        // Vectors that began through another relay can go directly now. Their lane dials again by itself.
        connections.Cut(other => other.Peer == connection.Peer && other.IsRelayedLane);
        held.Listen(_ => { });
        lock (_holds)
            _holds.Remove((held, instance));
        if (!Holds(connection.Peer))
            connections.Cut(other => other.Peer == connection.Peer && other.Via is null);
    }

    /// <summary>A new connection from a member that is held here.</summary>
    /// <param name="member">The member.</param>
    /// <param name="forItself">Whether this process is the caller, so that the connection needs no further TLS.</param>
    /// <param name="stop">Ends the waiting.</param>
    public ServiceConnection Ring(PeerAddress member, bool forItself, CancellationToken stop)
    {
        RelayReservation held = HoldOf(member) ?? throw NotHere(member);
        string ticket = RandomNumberGenerator.GetHexString(32);
        TaskCompletionSource<ServiceConnection> answer = _rung[(ticket, member)] = new(TaskCreationOptions.RunContinuationsAsynchronously);
        try
        {
            using CancellationTokenRegistration givingUp = stop.Register(() => answer.TrySetCanceled(stop));
            held.Say(forItself ? $"{ticket} {Itself}" : ticket);
            return answer.Task.GetAwaiter().GetResult();
        }
        finally
        {
            _rung.TryRemove((ticket, member), out _);
        }
    }

    /// <summary>A member has dialled back.</summary>
    public void Answer(ServiceConnection connection, string ticket)
    {
        if (!_rung.TryRemove((ticket, connection.Peer), out TaskCompletionSource<ServiceConnection>? caller))
            throw new WireException(RefusalCause.Lost, "nobody waits for this answer any more");
        connection.Welcome();
        if (!caller.TrySetResult(connection))
            connection.Dispose();
    }

    /// <summary>Joins a caller to a member, until either hangs up.</summary>
    /// <exception cref="WireException">The member cannot be reached from here, or the relay is full.</exception>
    public void Call(ServiceConnection caller, PeerAddress member)
    {
        try
        {
            if (Interlocked.Increment(ref _splices) > options.MostSplices)
                throw new WireException(RefusalCause.Full, $"this relay carries {options.MostSplices} connections, which is its limit");
            using ServiceConnection callee = Reach(member);
            connections.Add(callee);
            caller.Welcome();
            Task back = OwnThread.Run(() => Copy(callee, caller));
            Copy(caller, callee);
            back.Wait();
            caller.Dispose();
        }
        finally
        {
            Interlocked.Decrement(ref _splices);
        }
    }

    private static WireException NotHere(PeerAddress member) => new(RefusalCause.Leaving, $"{member} is not here");

    private static void Copy(ServiceConnection from, ServiceConnection to)
    {
        try
        {
            byte[] buffer = new byte[BufferBytes];
            while (from.Stream.Read(buffer) is > 0 and var count)
            {
                to.Stream.Write(buffer, 0, count);
                if (!from.HasMore)
                    to.Stream.Flush();
            }
        }
        catch (Exception cause) when (ServiceConnection.IsFailure(cause)) { }
        from.Cut();
        to.Cut();
    }

    /// <summary>Only members are dialled. Otherwise the relay would be a proxy into its own network.</summary>
    private ServiceConnection Reach(PeerAddress member)
    {
        using CancellationTokenSource patience = new(options.HandshakeDeadline);
        try
        {
            return member.IsHidden ? Ring(member, forItself: false, patience.Token)
                : member.Listens && connections.IsMember(member) ? connector.Connect(member, patience.Token)
                : throw NotHere(member);
        }
        catch (IOException cause) when (Connector.IsRefusal(cause))
        {
            throw NotHere(member);
        }
    }

    private RelayReservation? HoldOf(PeerAddress member)
    {
        lock (_holds)
            return _holds.LastOrDefault(each => each.Held.ServiceConnection.Peer == member).Held;
    }
}
