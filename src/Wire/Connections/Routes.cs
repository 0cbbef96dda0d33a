using System.Net.Sockets;

namespace Gossip.Wire.Connections;

/// <summary>The ways from this process to another: the direct one first, then those through relays.</summary>
internal sealed class Routes(Switchboard board, Connector connector, Relay relay, RelayReservations holds)
{
    /// <summary>The most relays that are tried for one call.</summary>
    private const int MostTried = 6;

    /// <summary>The processes through which others can be called.</summary>
    public IReadOnlyList<PeerAddress> Relays { get; set; } = [];

    /// <summary>A connection that leads to a process. It has yet to be secured, unless that process has dialled it.</summary>
    /// <exception cref="IOException">No way leads there.</exception>
    public ServiceConnection To(PeerAddress to, CancellationToken stop) =>
        to.IsVisitor ? throw new IOException("a visitor cannot be called")
        : to.Listens && Relays.All(other => other == to) ? connector.Connect(to, stop)
        : Race.First(Ways(to), stop);

    private static IOException NobodyThere(string why) => new(why, new SocketException((int)SocketError.ConnectionRefused));

    /// <summary>Listening members are called through relays too, since Akka expels both ends of a pair that cannot talk.</summary>
    private IEnumerable<Func<CancellationToken, ServiceConnection>> Ways(PeerAddress to)
    {
        bool hasEnded = false;
        if (to.Listens)
            yield return Directly;
        else if (relay.Holds(to))
            yield return stop => relay.Ring(to, forItself: true, stop);
        // The order spreads the pairs over the relays.
        IEnumerable<PeerAddress> ordered = Relays.Where(via => via != to).OrderBy(via => (!holds.At(via), HashCode.Combine(to, via)));
        foreach (PeerAddress via in ordered.Take(MostTried).TakeWhile(_ => !hasEnded))
            yield return stop => Through(via, to, stop);

        ServiceConnection Directly(CancellationToken stop)
        {
            try
            {
                return connector.Connect(to, stop);
            }
            catch (IOException cause) when (Connector.IsRefusal(cause))
            {
                // Only behind a firewall may the refusal come from somebody else than the process's own machine.
                hasEnded = !board.Address.IsHidden;
                throw;
            }
        }
    }

    private ServiceConnection Through(PeerAddress via, PeerAddress to, CancellationToken stop)
    {
        try
        {
            return board.Ask(via, Service.Call, to.ToString(), stop).LeadOn(to);
        }
        catch (WireException refusal) when (refusal.Cause == RefusalCause.Leaving)
        {
            throw NobodyThere($"{via} says: {refusal.Message}");
        }
    }
}
