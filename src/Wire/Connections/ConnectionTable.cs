using System.Collections.Immutable;
using Gossip.Core;

namespace Gossip.Wire.Connections;

/// <summary>
/// The open connections of a process, and who may be at their far ends. A member's certificate or listed key must prove the member's name.
/// A relay gets no lane, which carries all vectors, sums, reports and a visitor's orders.
/// </summary>
/// <param name="name">The name of this process.</param>
/// <param name="own">Its certificate; null with a secret alone.</param>
/// <param name="graphNames">The names that the study's graph gives its sites.</param>
internal sealed class ConnectionTable(string name, ClusterCertificate? own, IReadOnlyList<string> graphNames)
{
    private readonly List<ServiceConnection> _open = [];
    private readonly string? _thumbprint = own?.Own.Thumbprint;

    /// <summary>The only names of sites: the listed ones, or the graph's if this site bears one of them. Null where any name will do.</summary>
    private readonly IReadOnlyList<string>? _sites =
        own?.Listed is { } listed ? [.. listed.Where(member => !member.IsRelay).Select(member => member.Name)]
        : own is { IsShared: false } && own.Bears(name) && graphNames.Contains(name) ? graphNames
        : null;

    private ImmutableDictionary<PeerAddress, KnownMember> _members = [];
    private bool _isClosed;

    /// <summary>
    /// Whether the names of listening members are checked. A process whose own certificate bears another name is in a cluster whose
    /// certificates were not issued by names.
    /// </summary>
    public bool BindsNames { get; } = own is not null && (own.Listed is not null || own.Bears(name));

    /// <summary>The vectors' links that go through a relay, from this process.</summary>
    public IReadOnlyList<RelayedLink> Relayed =>
        [
            .. Open()
                .Where(connection => connection is { IsRelayedLane: true, Peer.IsVisitor: false })
                .Select(connection => new RelayedLink(name, NameOf(connection.Peer), NameOf(connection.Via!.Value))),
        ];

    public bool IsMember(PeerAddress address) => _members.ContainsKey(address);

    /// <summary>Whether a member of this name may take part with data.</summary>
    public bool MayBeSite(string member) => _sites?.Contains(member, StringComparer.OrdinalIgnoreCase) ?? true;

    /// <summary>Keeps a connection whose far end has passed TLS.</summary>
    /// <exception cref="WireException">The far end's certificate is not that of the member at its address, or its role forbids the service.</exception>
    public void Add(ServiceConnection connection)
    {
        lock (_open)
        {
            ObjectDisposedException.ThrowIf(_isClosed, this);
            if (Judge(connection) is { } fault)
                throw fault;
            _open.RemoveAll(each => each.IsClosed || each == connection);
            _open.Add(connection);
        }
    }

    /// <summary>Takes the members, and cuts the connections that came under a name or in a role that is not theirs.</summary>
    public void Meet(IEnumerable<KnownMember> members)
    {
        lock (_open)
            _members = members.DistinctBy(member => member.Address).ToImmutableDictionary(member => member.Address);
        Cut(connection => Judge(connection) is not null);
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

    private string NameOf(PeerAddress address) => _members.GetValueOrDefault(address)?.Name ?? address.ToString();

    /// <summary>Notes the far end's role on a connection, and returns why the connection is refused; null where it is not.</summary>
    private WireException? Judge(ServiceConnection connection)
    {
        // Processes that share one certificate are one holder.
        if (connection is not { IsSecured: true, Names: { } names } || connection.Thumbprint == _thumbprint || connection.Peer.Host is null)
            return null;
        string bearer = PeerText.Text(PeerText.Bytes(string.Join(", ", names)));
        // The lane and Akka do not tell capitals from small letters in an address.
        if (!MayBeAt(new(connection.Peer.Host.ToLowerInvariant(), connection.Peer.Port), names))
            return new(
                RefusalCause.Identity,
                $"the certificate of '{bearer}' does not bear the name of the member '{NameOf(connection.Peer)}'"
            );
        connection.IsOfRelay = OnlyRelays(names);
        if (!connection.IsOfRelay || connection.Service != Service.Lane)
            return null;
        string role = _sites is null ? "a relay" : $"none of the study's sites ({WordList.Of(_sites, 8)})";
        return new(RefusalCause.Role, $"'{bearer}' is {role}, so it may not contribute, read results or give orders");
    }

    private bool MayBeAt(PeerAddress address, string[] names) =>
        address.IsHidden
            ? names.Any(each => HiddenAddress.OfMember(each) == address)
            : !BindsNames || !_members.TryGetValue(address, out KnownMember? member) || Bear(names, member);

    /// <summary>Where the names of the sites are not known, a relay is whoever has joined as one.</summary>
    private bool OnlyRelays(string[] names) =>
        _sites is not null
            ? !names.Any(MayBeSite)
            : _members.Values.Where(member => Bear(names, member)).ToArray() is [_, ..] borne && borne.All(member => member.OnlyRelays);

    private static bool Bear(string[] names, KnownMember member) => names.Contains(member.Name, StringComparer.OrdinalIgnoreCase);
}
