using System.Collections.Immutable;
using Gossip.Nodes.Cluster.Wire;
using Gossip.Nodes.Wire;

namespace Gossip.Nodes.Cluster.Connections;

/// <summary>
/// The open connections of a process, and who may be at their far ends. With an authority, a member's certificate must bear the member's name.
/// </summary>
/// <param name="name">The name of this process.</param>
/// <param name="own">Its certificate; null without an authority.</param>
internal sealed class ConnectionTable(string name, ClusterCertificate? own)
{
    private readonly List<ServiceConnection> _open = [];
    private readonly string? _thumbprint = own?.Own.Thumbprint;
    private ImmutableDictionary<PeerAddress, string> _members = [];
    private bool _isClosed;

    /// <summary>
    /// Whether the names of listening members are checked. A process whose own certificate bears another name is in a cluster whose
    /// certificates were not issued by names.
    /// </summary>
    public bool BindsNames { get; } = own is not null && own.Bears(name);

    /// <summary>The vectors' links that go through a relay, from this process.</summary>
    public IReadOnlyList<RelayedLink> Relayed =>
        [
            .. Open()
                .Where(connection => connection is { IsRelayedLane: true, Peer.IsVisitor: false })
                .Select(connection => new RelayedLink(name, NameOf(connection.Peer), NameOf(connection.Via!.Value))),
        ];

    public bool IsMember(PeerAddress address) => _members.ContainsKey(address);

    /// <summary>Keeps a connection whose far end has passed TLS.</summary>
    /// <exception cref="WireException">The far end's certificate is not that of the member at its address.</exception>
    public void Add(ServiceConnection connection)
    {
        lock (_open)
        {
            ObjectDisposedException.ThrowIf(_isClosed, this);
            if (Imposture(connection) is { } fault)
                throw new WireException(RefusalCause.Identity, fault);
            _open.RemoveAll(each => each.IsClosed || each == connection);
            _open.Add(connection);
        }
    }

    /// <summary>Takes the members' names, and cuts the connections that came under a name that is not theirs.</summary>
    public void Meet(ImmutableDictionary<PeerAddress, string> members)
    {
        lock (_open)
            _members = members;
        Cut(connection => Imposture(connection) is not null);
    }

    public void Cut(Func<ServiceConnection, bool> which)
    {
        foreach (ServiceConnection connection in Open().Where(which))
            connection.Cut();
    }

    public void Close()
    {
        lock (_open)
            _isClosed = true;
        Cut(_ => true);
    }

    private ServiceConnection[] Open()
    {
        lock (_open)
            return [.. _open.Where(connection => !connection.IsClosed)];
    }

    private string NameOf(PeerAddress address) => _members.GetValueOrDefault(address) ?? address.ToString();

    private string? Imposture(ServiceConnection connection)
    {
        // Processes that share one certificate are one holder.
        if (connection is not { IsSecured: true, Names: { } names } || connection.Thumbprint == _thumbprint || connection.Peer.Host is null)
            return null;
        bool isItsOwn = connection.Peer.IsHidden
            ? names.Any(each => HiddenAddress.OfMember(each) == connection.Peer)
            : !BindsNames
                || !_members.TryGetValue(connection.Peer, out string? member)
                || names.Contains(member, StringComparer.OrdinalIgnoreCase);
        string bearer = PeerText.Text(PeerText.Bytes(string.Join(", ", names)));
        return isItsOwn ? null : $"the certificate of '{bearer}' does not bear the name of the member '{NameOf(connection.Peer)}'";
    }
}
