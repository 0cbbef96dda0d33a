using System.Net.Sockets;
using Gossip.Wire;
using Gossip.Wire.Connections;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>A look at an address before Akka dials it, which could not tell why it gets no answer.</summary>
/// <param name="State">What stands at the address.</param>
/// <param name="Found">What a process there says of itself; null unless it is <see cref="PeerProbe.Same"/>.</param>
internal sealed record Probe(PeerProbe State, PeerInfo? Found = null)
{
    /// <summary>Which end refuses the other's certificate, key or user, and why; null for all else.</summary>
    public string? Refusal { get; private init; }

    /// <summary>What is said of a process that is <see cref="PeerProbe.OtherVersion"/>.</summary>
    public const string OfOtherVersion = "is of another release, whose version differs; all processes need the same version";

    /// <summary>Only who shows a certificate has another one. What closes, is silent or says something else is nobody, such as a proxy before its process is there.</summary>
    public static Task<Probe> At(PeerAddress address, Switchboard board) => OwnThread.Run(() => Look(address, board));

    /// <summary>Whether another process can dial this one's port; null where it does not say.</summary>
    public static Task<bool?> IsReachedBy(PeerAddress other, Switchboard board) =>
        OwnThread.Run<bool?>(() =>
        {
            using CancellationTokenSource patience = new(3 * Timeouts.MembershipConnection);
            try
            {
                return board.IsReachedBy(other, patience.Token);
            }
            catch (Exception cause) when (ServiceConnection.IsFailure(cause))
            {
                return null;
            }
        });

    private static Probe Look(PeerAddress address, Switchboard board)
    {
        using CancellationTokenSource patience = new(Timeouts.MembershipConnection);
        try
        {
            return new(PeerProbe.Same, board.Where(address, patience.Token));
        }
        catch (WireException refusal) when (refusal.Cause == RefusalCause.Proxy)
        {
            board.Tell(refusal, address.ToString());
            return new(PeerProbe.NobodyThere);
        }
        catch (WireException refusal) when (refusal.Cause == (board.IsSecured ? RefusalCause.Certificate : RefusalCause.User))
        {
            return new(PeerProbe.Other) { Refusal = $"{(refusal.ByPeer ? "refuses this process" : "is refused")}: {refusal.Message}" };
        }
        catch (Exception cause) when (ServiceConnection.IsFailure(cause))
        {
            return new(StateOf(cause, board.IsSecured));
        }
    }

    private static PeerProbe StateOf(Exception cause, bool isSecured) =>
        cause switch
        {
            WireException { Cause: RefusalCause.Secret } when isSecured => PeerProbe.Other,
            WireException { Cause: RefusalCause.Version } => PeerProbe.OtherVersion,
            { InnerException: SocketException { SocketErrorCode: SocketError.ConnectionRefused or SocketError.HostNotFound } } =>
                PeerProbe.Refused,
            _ => PeerProbe.NobodyThere,
        };
}
