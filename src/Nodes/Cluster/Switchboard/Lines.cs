using System.Collections.Immutable;

namespace Gossip.Nodes.Wire;

/// <summary>
/// The open lines of a process, and who may be at their far ends. With an authority, a member's certificate must bear the member's name.
/// </summary>
/// <param name="name">The name of this process.</param>
/// <param name="own">Its certificate; null without an authority.</param>
internal sealed class Lines(string name, ClusterCertificate? own)
{
    private readonly List<Line> _open = [];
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
                .Where(line => line is { IsRelayedLane: true, Peer.IsVisitor: false })
                .Select(line => new RelayedLink(name, NameOf(line.Peer), NameOf(line.Via!.Value))),
        ];

    public bool IsMember(PeerAddress address) => _members.ContainsKey(address);

    /// <summary>Keeps a line whose far end has passed TLS.</summary>
    /// <exception cref="WireException">The far end's certificate is not that of the member at its address.</exception>
    public void Add(Line line)
    {
        lock (_open)
        {
            ObjectDisposedException.ThrowIf(_isClosed, this);
            if (Imposture(line) is { } fault)
                throw new WireException(RefusalCause.Identity, fault);
            _open.RemoveAll(each => each.IsClosed || each == line);
            _open.Add(line);
        }
    }

    /// <summary>Takes the members' names, and cuts the lines that came under a name that is not theirs.</summary>
    public void Meet(ImmutableDictionary<PeerAddress, string> members)
    {
        lock (_open)
            _members = members;
        Cut(line => Imposture(line) is not null);
    }

    public void Cut(Func<Line, bool> which)
    {
        foreach (Line line in Open().Where(which))
            line.Cut();
    }

    public void Close()
    {
        lock (_open)
            _isClosed = true;
        Cut(_ => true);
    }

    private Line[] Open()
    {
        lock (_open)
            return [.. _open.Where(line => !line.IsClosed)];
    }

    private string NameOf(PeerAddress address) => _members.GetValueOrDefault(address) ?? address.ToString();

    private string? Imposture(Line line)
    {
        // Processes that share one certificate are one holder.
        if (line is not { IsSecured: true, Names: { } names } || line.Thumbprint == _thumbprint || line.Peer.Host is null)
            return null;
        bool isItsOwn = line.Peer.IsHidden
            ? names.Any(each => HiddenAddress.OfMember(each) == line.Peer)
            : !BindsNames
                || !_members.TryGetValue(line.Peer, out string? member)
                || names.Contains(member, StringComparer.OrdinalIgnoreCase);
        string bearer = PeerText.Text(PeerText.Bytes(string.Join(", ", names)));
        return isItsOwn ? null : $"the certificate of '{bearer}' does not bear the name of the member '{NameOf(line.Peer)}'";
    }
}
