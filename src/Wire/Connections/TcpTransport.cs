using Gossip.Core;

namespace Gossip.Wire.Connections;

/// <summary>The lane for vectors over TCP: one connection for each pair of processes, TLS where there is a secret or a certificate.</summary>
internal static class TcpTransport
{
    /// <summary>Listens, and dials a peer when something is first sent to it.</summary>
    /// <exception cref="InputException">The host is unknown, the port is taken, the identity is missing, or the listener would be open to everybody.</exception>
    public static ITransport Start(TransportOptions options) => Start(options, HandshakeFrame.ThisVersion);

    internal static Transport Start(TransportOptions options, ushort version) => Over(new(options, version), options, version);

    /// <summary>The lane on a switchboard, which ends with the lane.</summary>
    internal static Transport Over(Switchboard board, TransportOptions options, ushort version = HandshakeFrame.ThisVersion)
    {
        Transport lane = new(new SwitchboardLinks(board, options.MaxGreetings), options, version);
        board.Refused += lane.Tell;
        return lane;
    }
}
