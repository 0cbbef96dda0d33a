namespace Gossip.Nodes.Engines.Peers;

/// <summary>
/// Leads a peer from the end of all loops to one model. It takes part in the <see cref="SharedMean"/>, or copies the mean if others have it already.
/// A death in between can leave two means, so all compare their hashes before they go, and the mean with the smaller hash is copied.
/// </summary>
/// <param name="mirror">The peer's mirror, whose loop has ended.</param>
/// <param name="uploads">Answers the other peers.</param>
/// <param name="driver">Hears of the end.</param>
/// <param name="newRequests">Makes requests that earlier answers do not fit.</param>
internal sealed class Ending(Mirror mirror, Uploads uploads, IPeerDriver driver, Func<Requests> newRequests)
{
    /// <summary>A loop counts in full until another one has so many times its steps. Its weights would hold a longer run back too much.</summary>
    private const double Outrun = 5;

    private SharedMean? _shared;
    private Download? _download;

    /// <summary>The hash of the mean that is downloaded.</summary>
    private string _wanted = "";

    /// <summary>The name of a peer that differs in what never travels.</summary>
    private string? _unlike;

    /// <summary>The hash of the mean that the peer has; empty for none.</summary>
    public string Mean { get; private set; } = "";

    /// <inheritdoc cref="PeerStanding.Agrees"/>
    public bool Agrees { get; private set; }

    /// <summary>The weight, up to 1, of a loop with so many steps beside one with <paramref name="most"/>. It is never quite 0.</summary>
    public static double WeightOf(long steps, long most) => most == 0 ? 1 : Math.Clamp(Outrun * steps / most, 1e-20, 1);

    public bool HasMean(int fragment) => Mean.Length > 0 || _shared?.Has(fragment) == true;

    public void Receive(string from, in PeerMessage answer, ReadOnlySpan<byte> bytes)
    {
        _shared?.Receive(from, answer, bytes);
        _download?.Receive(from, answer, bytes);
    }

    /// <summary>Does whatever has become possible, and returns the peer's phase.</summary>
    public PeerPhase Advance((string Address, PeerStanding Standing) self, IReadOnlyList<(string Address, PeerStanding Standing)> others)
    {
        (string Address, PeerStanding Standing)[] group = [.. others.Where(peer => peer.Standing.Phase >= PeerPhase.Frozen).Append(self)];
        _unlike ??= group.Select(peer => peer.Standing).FirstOrDefault(other => other.Unshared != self.Standing.Unshared)?.Name;
        if (_shared is null && _download is null)
            Begin(self.Address, [.. others.Select(peer => peer.Standing)]);
        if (_shared is not null)
            Average(group);
        if (_download is not null)
            Copy(others.Where(peer => peer.Standing.Mean == _wanted).Select(peer => peer.Address));
        if (_shared is { HasFailed: true })
            return End("no peer has finite weights: the training diverged; lower the learning rate, or clip the gradients");
        Agrees = Mean.Length > 0 && !others.Any(peer => Needs(peer.Standing));
        if (Mean.Length == 0)
            return PeerPhase.Frozen;
        // Another peer may yet take the mean of one that this peer does not reach.
        if (!Agrees || !uploads.IsIdle || group.Any(peer => peer.Address != self.Address && !peer.Standing.Agrees))
            return PeerPhase.Final;
        return End(_unlike is null ? null : $"{_unlike} ends with other frozen weights than this peer, so the models differ");
    }

    private bool Needs(PeerStanding other) =>
        other.Phase is PeerPhase.Adopting or PeerPhase.Finished or PeerPhase.Frozen
        || (other.Phase == PeerPhase.Final && other.Mean != Mean);

    private void Begin(string self, PeerStanding[] others)
    {
        string? smallest = others.Select(other => other.Mean).Append(Mean).Where(mean => mean.Length > 0).Min(StringComparer.Ordinal);
        if (smallest is not null && smallest != Mean)
            (_download, _wanted, Mean) = (new(mirror, newRequests()), smallest, "");
        else if (smallest is null && !others.Any(other => other.IsInRun()))
            _shared = new(self, mirror, newRequests());
    }

    private void Average((string Address, PeerStanding Standing)[] group)
    {
        long most = group.Max(peer => peer.Standing.IsBroken ? 0 : peer.Standing.Steps);
        IEnumerable<(string, double)> weighted = group
            .OrderBy(peer => peer.Address, StringComparer.Ordinal)
            .Select(peer => (peer.Address, peer.Standing.IsBroken ? 0 : WeightOf(peer.Standing.Steps, most)));
        _shared!.Advance([.. weighted], uploads.WantedMeans);
        if (_shared.IsDone)
            (_shared, Mean) = (null, mirror.HashOfAll());
    }

    private void Copy(IEnumerable<string> donors)
    {
        _download!.Advance(donors);
        if (_download.IsDone)
            (_download, Mean) = (null, mirror.HashOfAll());
        else if (_download.HasFailed)
            _download = null;
    }

    private PeerPhase End(string? failure)
    {
        driver.End(failure);
        return PeerPhase.Left;
    }
}
