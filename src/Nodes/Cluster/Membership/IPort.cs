using Gossip.Wire;
using Gossip.Wire.Connections;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>The one port of a process, which carries its lane and its membership. <see cref="Switchboard"/> explains the members.</summary>
internal interface IPort : IDisposable
{
    event Action<WireException, string>? Refused;

    PeerAddress Address { get; }

    string Instance { get; }

    bool IsSecured { get; }

    bool MayBeShutOff { get; }

    /// <summary>Whether a relay takes the calls for this process.</summary>
    bool HasRelay { get; }

    /// <summary>Why a relay refuses this process for good; null where none does.</summary>
    string? RelayRefusal { get; }

    bool MayBeSite(string member);

    void Meet(IReadOnlyList<KnownMember> members);

    void Hide();

    /// <summary>What stands at an address.</summary>
    Task<Probe> Look(PeerAddress at);

    /// <inheritdoc cref="Probe.IsReachedBy"/>
    Task<bool?> IsReachedBy(PeerAddress other);

    /// <summary>Starts the lane of vectors. The port ends with it.</summary>
    Transport OpenLane();

    /// <summary>Begins a life of the process, which is no member yet.</summary>
    ICluster Enter(HostOptions options, MemberRoles roles);
}

/// <summary>A port of the real network.</summary>
internal sealed class TcpPort(TransportOptions lane) : IPort
{
    public event Action<WireException, string>? Refused
    {
        add => Board.Refused += value;
        remove => Board.Refused -= value;
    }

    public Switchboard Board { get; } = new(lane);

    public PeerAddress Address => Board.Address;

    public string Instance => Board.Instance;

    public bool IsSecured => Board.IsSecured;

    public bool MayBeShutOff => Board.MayBeShutOff;

    public bool HasRelay => Board.Reservations.Any;

    public string? RelayRefusal => Board.Reservations.Refusal;

    public bool MayBeSite(string member) => Board.Connections.MayBeSite(member);

    public void Meet(IReadOnlyList<KnownMember> members) => Board.Meet(members);

    public void Hide() => Board.Hide();

    public Task<Probe> Look(PeerAddress at) => Probe.At(at, Board);

    public Task<bool?> IsReachedBy(PeerAddress other) => Probe.IsReachedBy(other, Board);

    public Transport OpenLane() => TcpTransport.Over(Board, lane);

    public ICluster Enter(HostOptions options, MemberRoles roles) => new AkkaCluster(options, roles, Board);

    public void Dispose() => Board.Dispose();
}
