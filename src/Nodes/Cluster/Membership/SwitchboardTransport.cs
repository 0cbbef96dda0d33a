using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Remote.Transport;
using Gossip.Wire;
using Gossip.Wire.Connections;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>Akka.Remote over a <see cref="Switchboard"/>, by Akka's contract for transports. It owns no port, so the port outlives an actor system.</summary>
internal sealed class SwitchboardTransport : Akka.Remote.Transport.Transport, IDisposable
{
    private readonly Switchboard _board;
    private readonly Address _self;
    private readonly CancellationTokenSource _ended = new();
    private readonly TaskCompletionSource<IAssociationEventListener> _akka = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Akka makes it by its name.</summary>
    public SwitchboardTransport(ActorSystem system, Config config)
    {
        _board = system.Settings.Setup.Get<Wiring>().Value.Board;
        SchemeIdentifier = _board.IsSecured ? "ssl.tcp" : "tcp";
        (System, Config, MaximumPayloadBytes) = (system, config, AkkaAssociation.LongestFrame);
        _self = _board.Address.Of(SchemeIdentifier, system.Name);
    }

    public override Task<(Address, TaskCompletionSource<IAssociationEventListener>)> Listen()
    {
        _board.Acceptor.Serve(Service.Membership, Take);
        return Task.FromResult((_self, _akka));
    }

    public override bool IsResponsibleFor(Address remote) => true;

    public override Task<AssociationHandle> Associate(Address remoteAddress) => OwnThread.Run<AssociationHandle>(() => Dial(remoteAddress));

    /// <summary>Last words, such as that of a quarantine, get a moment to leave.</summary>
    public override Task<bool> Shutdown()
    {
        _board.Acceptor.Withdraw(Service.Membership, Take);
        _ended.CancelAfter(500);
        return Task.FromResult(true);
    }

    public void Dispose() => _ended.Dispose();

    private AkkaAssociation Dial(Address remote)
    {
        using CancellationTokenSource deadline = new(Timeouts.MembershipConnection);
        try
        {
            return new(_self, remote, _board.Dial(PeerAddress.Of(remote), Service.Membership, deadline.Token), _board.Notice, _ended.Token);
        }
        catch (Exception cause) when (ServiceConnection.IsFailure(cause))
        {
            throw new InvalidAssociationException($"{remote}: {cause.Message}", cause);
        }
    }

    private void Take(ServiceConnection connection, string argument)
    {
        _akka.Task.Wait(_ended.Token);
        connection.Welcome();
        Address caller = connection.Peer.Of(SchemeIdentifier, System.Name);
        _akka.Task.Result.Notify(new InboundAssociation(new AkkaAssociation(_self, caller, connection, _board.Notice, _ended.Token)));
    }

    /// <summary>How the transport finds the switchboard of its process.</summary>
    public sealed class Wiring(Switchboard board) : Setup
    {
        public Switchboard Board => board;
    }
}
