using System.Runtime.InteropServices;
using Gossip.Nodes.Cluster;

namespace Gossip.Peers;

/// <summary>
/// A peer's open requests for fragments in float32. Each carries the hash of the peer's own fragment, so that an equal one does not travel.
/// Requests are repeated only while nothing arrives from their source.
/// </summary>
/// <param name="mirror">The peer's mirror.</param>
/// <param name="links">Carries the requests.</param>
/// <param name="id">Tells the answers from those to earlier requests.</param>
/// <param name="group">The group whose final mean is asked for; 0 for none.</param>
internal sealed class Requests(Mirror mirror, IPeerLinks links, long id, long group)
{
    /// <summary>Requests of one kind that a source gets at a time. Their answers fit its queue.</summary>
    public const int Window = 3;

    /// <summary>A source whose link brings fewer bytes in that time sends only greetings.</summary>
    private const long Quiet = 32 << 10;

    private readonly Dictionary<(string Source, int Fragment), PeerMessageKind> _open = [];
    private readonly Dictionary<string, (double Until, double Patience, long Bytes)> _watches = [];

    public int CountAt(string source, PeerMessageKind kind) => _open.Count(each => each.Key.Source == source && each.Value == kind);

    /// <summary>Asks for a fragment whose own numbers are in the mirror.</summary>
    public void Ask(string source, int fragment, PeerMessageKind kind)
    {
        if (!_open.Keys.Any(each => each.Source == source))
            Watch(source, Timeouts.PeerRequest.TotalSeconds);
        _open[(source, fragment)] = kind;
        Send(source, fragment);
    }

    /// <summary>Closes the request that a message answers; false if there is none. The numbers are empty if the source's are not finite.</summary>
    public bool TryClose(string source, in PeerMessage answer, ReadOnlySpan<byte> bytes, out ReadOnlySpan<float> numbers)
    {
        numbers = default;
        if (!_open.TryGetValue((source, answer.Fragment), out PeerMessageKind kind) || answer.Id != IdOf(kind))
            return false;
        _open.Remove((source, answer.Fragment));
        Watch(source, Timeouts.PeerRequest.TotalSeconds);
        Span<float> own = mirror[answer.Fragment];
        if (answer.Kind == PeerMessageKind.Same)
            numbers = own;
        else if (bytes.Length >= sizeof(float) * own.Length)
            numbers = MemoryMarshal.Cast<byte, float>(bytes)[..own.Length];
        return true;
    }

    /// <summary>Withdraws some requests, and returns them.</summary>
    public (string Source, int Fragment)[] Withdraw(Func<string, int, PeerMessageKind, bool> isWithdrawn)
    {
        (string, int)[] withdrawn =
        [
            .. _open.Where(each => isWithdrawn(each.Key.Source, each.Key.Fragment, each.Value)).Select(each => each.Key),
        ];
        Array.ForEach(withdrawn, request => _open.Remove(request));
        return withdrawn;
    }

    /// <summary>Asks again where a source has been quiet for too long.</summary>
    public void Repeat()
    {
        foreach (IGrouping<string, int> open in _open.Keys.GroupBy(each => each.Source, each => each.Fragment))
        {
            (double until, double patience, long bytes) = _watches[open.Key];
            if (mirror.Now < until)
                continue;
            bool isQuiet = links.BytesFrom(open.Key) - bytes < Quiet * patience / Timeouts.PeerRequest.TotalSeconds;
            Watch(open.Key, isQuiet ? 2 * patience : Timeouts.PeerRequest.TotalSeconds);
            foreach (int fragment in open.Where(_ => isQuiet))
                Send(open.Key, fragment);
        }
    }

    private void Watch(string source, double patience) => _watches[source] = (mirror.Now + patience, patience, links.BytesFrom(source));

    /// <summary>A late answer with a fragment's mean must not pass for the source's own weights.</summary>
    private long IdOf(PeerMessageKind kind) => 2 * id + (kind == PeerMessageKind.FetchMean ? 1 : 0);

    private void Send(string source, int fragment)
    {
        PeerMessageKind kind = _open[(source, fragment)];
        links.TrySend(source, new(kind, fragment, IdOf(kind)), [.. BitConverter.GetBytes(group), .. mirror.HashOf(fragment)]);
    }
}
