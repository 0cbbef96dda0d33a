namespace Gossip.Peers;

/// <summary>
/// Leads a peer from the end of all loops to one model. It takes part in the <see cref="SharedMean"/> of the peers that it sees, and begins
/// again when these change. Peers that see different groups get different means; all copy the one with the most contributors.
/// The loop's weights stay unchanged until all present peers have the same mean, so no mean enters another one.
/// </summary>
/// <param name="mirror">The peer's mirror, whose loop has ended.</param>
/// <param name="uploads">Answers the other peers.</param>
/// <param name="driver">Hears of the end.</param>
/// <param name="newRequests">Makes requests that earlier answers do not fit, for the mean of a group.</param>
internal sealed class Ending(Mirror mirror, Uploads uploads, IPeerDriver driver, Func<long, Requests> newRequests)
{
    /// <summary>A loop counts in full until another one has so many times its steps. Its weights would hold a longer run back too much.</summary>
    private const double Outrun = 5;

    private SharedMean? _shared;
    private (Download Download, MeanStanding Wanted)? _copy;
    private StagedModel? _mean;
    private int _asked;
    private int _read;
    private bool _isApplying;

    /// <summary>The name of a peer that differs in what never travels.</summary>
    private string? _unlike;

    /// <summary>The mean that the peer has, or works on.</summary>
    public MeanStanding Mean { get; private set; } = MeanStanding.None;

    /// <inheritdoc cref="PeerStanding.Agrees"/>
    public bool Agrees { get; private set; }

    /// <summary>Whether a fragment of the loop's own model is not finite. The whole model then stays out of the mean.</summary>
    public bool IsUnsound { get; private set; }

    /// <summary>The weight, up to 1, of a loop with so many steps beside one with <paramref name="most"/>. It is never quite 0.</summary>
    public static double WeightOf(long steps, long most) => most == 0 ? 1 : Math.Clamp(Outrun * steps / most, 1e-20, 1);

    /// <summary>Whether a request can be answered now, and from which model; null stands for the loop's own.</summary>
    public (bool IsDue, StagedModel? Source) Answer(PeerMessage request, long group)
    {
        StagedModel? mean = _mean ?? _shared?.Mean;
        return request.Kind switch
        {
            PeerMessageKind.FetchOwn => (!Mean.IsApplied, null),
            PeerMessageKind.FetchMean => (group == Mean.Group && mean?.Has(request.Fragment) == true, mean),
            _ => (_shared is null, _mean),
        };
    }

    public void Receive(string from, in PeerMessage answer, ReadOnlySpan<byte> bytes)
    {
        _shared?.Receive(from, answer, bytes);
        _copy?.Download.Receive(from, answer, bytes);
    }

    /// <summary>Does whatever has become possible, and returns the peer's phase.</summary>
    public PeerPhase Advance((string Address, PeerStanding Standing) self, IReadOnlyList<(string Address, PeerStanding Standing)> others)
    {
        if (!HasReadAll())
            return PeerPhase.Frozen;
        (string Address, PeerStanding Standing)[] frozen = [.. others.Where(peer => peer.Standing.Phase >= PeerPhase.Frozen)];
        MeanGroup group = new([.. frozen, (self.Address, self.Standing with { IsBroken = self.Standing.IsBroken || IsUnsound })]);
        _unlike ??= frozen.Select(peer => peer.Standing).FirstOrDefault(other => other.Unshared != self.Standing.Unshared)?.Name;
        if (_copy is null && !_isApplying && !TryChoose(self.Address, group, [.. others.Select(peer => peer.Standing)]))
            return End("no peer has finite weights: the training diverged; lower the learning rate, or clip the gradients");
        Average(frozen);
        Copy(frozen, group);
        if (_mean is null)
            return PeerPhase.Frozen;

        bool isCommon = _copy is null && !others.Any(peer => Needs(peer.Standing));
        if (isCommon || _isApplying)
            Apply(_mean);
        Agrees = isCommon && _mean.IsApplied;
        // Another peer may yet take the mean of one that this peer does not reach.
        if (!Agrees || !uploads.IsIdle || frozen.Any(peer => !peer.Standing.Agrees))
            return PeerPhase.Final;
        return End(_unlike is null ? null : $"{_unlike} ends with other frozen weights than this peer, so the models differ");
    }

    private bool HasReadAll()
    {
        while (_asked < mirror.Fragments.Count && mirror.TryRead(_asked, Check))
            _asked++;
        return _read == mirror.Fragments.Count;

        void Check(int fragment)
        {
            IsUnsound |= !mirror.IsSound(fragment);
            _read++;
        }
    }

    private bool Needs(PeerStanding other) =>
        other.Phase is PeerPhase.Adopting or PeerPhase.Finished or PeerPhase.Frozen
        || (other.Phase == PeerPhase.Final && other.Mean.Hash != Mean.Hash);

    /// <summary>Decides between waiting, averaging and copying; false if no finite weights are left for any of these.</summary>
    private bool TryChoose(string self, MeanGroup group, PeerStanding[] others)
    {
        MeanStanding? best = others
            .Select(other => other.Mean)
            .Append(Mean)
            .Where(mean => mean.Hash.Length > 0)
            .OrderByDescending(mean => mean.Contributors)
            .ThenBy(mean => mean.Hash, StringComparer.Ordinal)
            .FirstOrDefault();
        // A peer that has applied its mean has no weights left for another one.
        bool isTooLate = _mean is not null || others.Any(other => other.Mean.IsApplied);
        if (!isTooLate && others.Any(other => other.IsInRun()))
            StopAveraging();
        else if (best is not null && (isTooLate || (best.Contributors >= group.Contributors && best.Group != group.Id)))
            BeginCopying(best);
        else if (group.Contributors == 0)
            return false;
        else if (group.Id != Mean.Group)
            (_shared, Mean) = (new(self, group, mirror, newRequests(group.Id)), new(group.Id, group.Contributors));
        return true;
    }

    private void StopAveraging() => (_shared, Mean) = (null, MeanStanding.None);

    private void BeginCopying(MeanStanding wanted)
    {
        if (wanted.Hash == Mean.Hash)
            return;
        if (_mean is null)
            StopAveraging();
        _copy = (new(mirror, newRequests(wanted.Group)), wanted);
    }

    private void Average((string Address, PeerStanding Standing)[] others)
    {
        _shared?.Advance(others.ToDictionary(peer => peer.Address, peer => peer.Standing.Mean.Group));
        if (_shared?.Mean is { IsWhole: true } mean)
            (_shared, _mean, Mean) = (null, mean, Mean with { Hash = mean.Hash });
    }

    private void Copy((string Address, PeerStanding Standing)[] others, MeanGroup group)
    {
        if (_copy is not var (download, wanted))
            return;
        download.Advance(others.Where(peer => peer.Standing.Mean.Hash == wanted.Hash).Select(peer => peer.Address));
        if (download.Model.IsWhole || download.HasFailed)
            _copy = null;
        // A donor may have changed to another mean meanwhile.
        if (!download.Model.IsWhole || download.Model.Hash != wanted.Hash)
            return;
        (_mean, Mean) = (download.Model, wanted with { IsApplied = Mean.IsApplied });
        if (wanted.Contributors < group.Contributors)
            driver.Notice($"the final mean has the weights of only {wanted.Contributors} of the {group.Contributors} peers");
    }

    private void Apply(StagedModel mean)
    {
        Mean = Mean with { IsApplied = true };
        mean.Apply();
        _isApplying = !mean.IsApplied;
    }

    private PeerPhase End(string? failure)
    {
        driver.End(failure);
        return PeerPhase.Left;
    }
}
