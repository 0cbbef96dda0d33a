namespace Gossip.Peers;

/// <summary>The other peers by their addresses. A peer is present while its greetings arrive, so that any number of survivors go on.</summary>
/// <param name="silence">Seconds without a greeting after which a peer counts as gone.</param>
/// <param name="since">When the own peer has started.</param>
internal sealed class PeerRoster(double silence, long since)
{
    private readonly SortedDictionary<string, (PeerStanding? Standing, byte[]? Counts, double HeardAt)> _peers = new(
        StringComparer.Ordinal
    );

    /// <summary>The address of the own peer.</summary>
    public required string Own { get; set; }

    /// <summary>Whether no older peer than the own one trains with finite weights.</summary>
    public bool IsOldest => Present.All(peer => peer.Standing is not { Phase: PeerPhase.Training, IsBroken: false } || IsYounger(peer));

    /// <summary>Everybody to greet.</summary>
    public IEnumerable<string> Addresses => _peers.Keys;

    /// <summary>The peers that have greeted, the oldest first.</summary>
    public IReadOnlyList<(string Address, PeerStanding Standing)> Present { get; private set; } = [];

    /// <summary>Whether every known peer has greeted.</summary>
    public bool HasHeardAll => Present.Count == _peers.Count;

    /// <summary>Whether the final mean may have begun. It takes in no newcomer, whose loop waits until the others have left.</summary>
    public bool IsClosed => Present.Any(peer => peer.Standing.Phase >= PeerPhase.Frozen) && !Present.Any(peer => peer.Standing.IsInRun());

    public PeerStanding? this[string address] => _peers.GetValueOrDefault(address).Standing;

    /// <summary>The counts of a pool in a peer's last greeting; empty for none.</summary>
    public byte[] CountsOf(string address) => _peers.GetValueOrDefault(address).Counts ?? [];

    /// <summary>Whether some loop runs, or is about to. A newcomer can begin only where some peer has finite weights.</summary>
    public bool WillTrain(bool isOwnSound)
    {
        bool hasDonor = isOwnSound || Present.Any(peer => peer.Standing.HasModel());
        return Present.Any(peer => peer.Standing.Phase <= PeerPhase.Training && (hasDonor || peer.Standing.Phase >= PeerPhase.Ready));
    }

    public bool IsYounger((string Address, PeerStanding Standing) peer) =>
        peer.Standing.Since > since || (peer.Standing.Since == since && string.CompareOrdinal(peer.Address, Own) > 0);

    /// <summary>The own peer's number. Peers that begin together take the free numbers in the order of their age.</summary>
    public int FreeIndex()
    {
        IEnumerable<int> taken = Present.Select(peer => peer.Standing.Index).OfType<int>();
        int before = Present.Count(peer => peer.Standing.Index is null && !IsYounger(peer));
        return Enumerable.Range(0, Present.Count + 1).Except(taken).ElementAt(before);
    }

    /// <summary>The addresses of the older peers whose loops have ended, then the own one, and then those of the younger peers.</summary>
    public string[] FinalGroup() =>
        [
            .. Present.Where(peer => !IsYounger(peer) && peer.Standing.Phase >= PeerPhase.Finished).Select(peer => peer.Address),
            Own,
            .. Present.Where(IsYounger).Select(peer => peer.Address),
        ];

    /// <summary>Learns of a peer that has not greeted yet.</summary>
    public void Meet(string address, double now) => _peers.TryAdd(address, (null, null, now));

    public void Hear(string address, PeerStanding standing, byte[] counts, double now)
    {
        _peers[address] = (standing, counts, now);
        Order();
    }

    /// <summary>Removes the peers that have left or fallen silent, and returns them.</summary>
    public (string Address, PeerStanding? Standing)[] RemoveGone(double now)
    {
        (string Address, PeerStanding?)[] gone =
        [
            .. _peers
                .Where(peer => peer.Value.Standing?.Phase == PeerPhase.Left || now > peer.Value.HeardAt + silence)
                .Select(peer => (peer.Key, peer.Value.Standing)),
        ];
        foreach ((string address, _) in gone)
            _peers.Remove(address);
        if (gone.Length > 0)
            Order();
        return gone;
    }

    private void Order() =>
        Present = [
            .. _peers
                .Where(peer => peer.Value.Standing is not null)
                .Select(peer => (peer.Key, Standing: peer.Value.Standing!))
                .OrderBy(peer => peer.Standing.Since),
        ];
}
