using Gossip.Core;

namespace Gossip.Nodes.Engines.Peers;

/// <summary>
/// The node beside a training loop, as a state machine without clocks, threads or sockets. It leads the loop through the <see cref="PeerPhase"/>s.
/// The oldest peer's initial weights found the model, and all others adopt it. While they train, pairs average fragments.
/// When all loops have ended, the oldest peer computes the exact mean, and the others copy it. One thread at a time may call it.
/// </summary>
internal sealed class PeerNode
{
    private const double GreetEvery = 0.5;

    /// <summary>A loop that lets orders wait for so many seconds, and for several of its steps, evaluates or saves. Its peer declines exchanges.</summary>
    private const double Away = 2;

    private readonly PeerSettings _settings;
    private readonly IPeerDriver _driver;
    private readonly IPeerLinks _links;
    private readonly PeerRoster _roster;
    private readonly Mirror _mirror;
    private readonly PairExchanges _exchanges;
    private readonly ExchangeClock _clock;
    private readonly Uploads _uploads;
    private Download? _download;

    /// <summary>The source of the download, as it was at its start; null where this peer computes the mean.</summary>
    private (string Address, PeerStanding Standing)? _donor;
    private PeerStanding? _told;
    private long _lineage;
    private long _downloads;
    private double _greetedAt = double.NegativeInfinity;
    private double _steppedAt = double.NaN;
    private double _stepSeconds;
    private int _waitsWith = -1;
    private bool _hasStarted;
    private bool _hasFinished;

    /// <param name="address">The address by which the others know this peer.</param>
    /// <param name="settings">Its name, and what the user has chosen.</param>
    /// <param name="fragments">The parts of its model.</param>
    /// <param name="driver">Its training loop.</param>
    /// <param name="links">Carries its messages.</param>
    public PeerNode(string address, PeerSettings settings, Fragments fragments, IPeerDriver driver, IPeerLinks links)
    {
        (Address, _settings, _driver, _links) = (address, settings, driver, links);
        (_roster, Expected) = (new(settings.Silence), settings.Peers);
        _mirror = new(fragments, driver);
        _exchanges = new(_mirror, links, new(fragments.Mixed));
        long own = address.Aggregate(0L, (hash, letter) => 31 * hash + letter);
        _clock = new(_exchanges, _mirror, settings.Every, new((ulong)settings.Since, RandomStreamId.Clock, own));
        _exchanges.Declined = () => _clock.Retry(Partners());
        _uploads = new(_mirror, links);
    }

    /// <summary>The address by which the others know this peer. It may change until the peer is admitted.</summary>
    public string Address { get; set; }

    public PeerPhase Phase { get; private set; }

    /// <summary>Whether the cluster has admitted this peer. Only then does it know who else is there.</summary>
    public bool IsAdmitted { get; set; }

    /// <inheritdoc cref="PeerSettings.Peers"/>
    public int Expected { get; set; }

    /// <summary>The steps of this peer's own loop.</summary>
    public long Steps { get; private set; }

    /// <inheritdoc cref="PairExchanges.Clock"/>
    public double Clock => _exchanges.Clock;

    /// <summary>Whether its weights are not finite, and have not been replaced by the final mean.</summary>
    public bool IsBroken => _exchanges.IsBroken && Phase < PeerPhase.Final;

    /// <summary>The names of all present peers, this one first.</summary>
    public IEnumerable<string> Members => _roster.Present.Select(peer => peer.Standing.Name).Prepend(_settings.Name);

    /// <summary>The achieved H: own steps for each exchange of the whole model; infinite before the first exchange.</summary>
    public double Every => Exchanges == 0 ? double.PositiveInfinity : Steps / Exchanges;

    /// <summary>The exchanges that have corrected its weights, in whole models.</summary>
    public double Exchanges => (double)_exchanges.Completed / _mirror.Fragments.Mixed;

    /// <summary>The addresses of all present peers with finite common weights, this one among them.</summary>
    public IEnumerable<string> Sound =>
        _roster.Present.Where(peer => peer.Standing.HasModel()).Select(peer => peer.Address).Concat(IsBroken ? [] : [Address]);

    /// <summary>The node's time in seconds. Whoever calls the node sets it first.</summary>
    public double Now
    {
        get => _mirror.Now;
        set => _mirror.Now = value;
    }

    private bool IsMixing => Phase is PeerPhase.Training or PeerPhase.Finished && !_exchanges.IsBroken;

    private bool IsAway => _mirror.Delay > Math.Max(Away, 4 * _stepSeconds);

    /// <summary>The cluster has a member at an address.</summary>
    public void Meet(string address) => _roster.Meet(address, Now);

    /// <summary>The loop has taken a step of its optimizer.</summary>
    public void Step()
    {
        // The shortest recent step counts, since a pause for an evaluation is no step.
        if (!double.IsNaN(_steppedAt))
            _stepSeconds = Steps == 1 ? Now - _steppedAt : Math.Min(Now - _steppedAt, 2 * _stepSeconds + 1e-3);
        (_steppedAt, Steps) = (Now, Steps + 1);
        _exchanges.Clock++;
        if (IsMixing)
            _clock.Step(Partners());
    }

    /// <summary>The loop has carried out its order for a fragment.</summary>
    public void Done(int fragment)
    {
        _mirror.Done(fragment);
        Advance();
    }

    /// <summary>The loop has ended, and from now on only carries out orders.</summary>
    public void Finish()
    {
        _hasFinished = true;
        if (Steps == 0)
            _driver.Notice("the loop has ended without any step of its optimizer; this peer adds nothing new to the mean");
        Advance();
    }

    /// <summary>Tells the others that this peer goes, without any mean.</summary>
    public void Leave()
    {
        Phase = PeerPhase.Left;
        Greet();
    }

    /// <summary>To be called several times a second.</summary>
    public void Beat()
    {
        bool isAway = IsAway;
        _exchanges.Abandon(_ => isAway);
        Advance();
    }

    public void Receive(string from, in PeerMessage message, ReadOnlySpan<byte> bytes)
    {
        if (Phase == PeerPhase.Left || (uint)message.Fragment >= _mirror.Fragments.Count)
            return;
        switch (message.Kind)
        {
            case PeerMessageKind.Hello when PeerStanding.Parse(bytes) is { } standing:
                Hear(from, standing);
                break;
            case PeerMessageKind.Propose:
                _exchanges.Consider(from, message, isWilling: IsMixing && !IsAway && _roster[from]?.Lineage == _lineage);
                break;
            case PeerMessageKind.Fetch when Phase >= PeerPhase.Ready:
                _uploads.Add(from, message);
                break;
            case PeerMessageKind.Weights:
                _download?.Receive(from, message, bytes);
                break;
            case PeerMessageKind.Accept or PeerMessageKind.Decline or PeerMessageKind.Offer or PeerMessageKind.Answer:
                _exchanges.Receive(from, message, bytes);
                break;
        }
        Advance();
    }

    private (string Address, double Rate)[] Partners()
    {
        IEnumerable<string> able =
            from peer in _roster.Present
            where peer.Standing is { Phase: PeerPhase.Training or PeerPhase.Finished, IsBroken: false } && peer.Standing.Lineage == _lineage
            select peer.Address;
        return IsMixing ? _settings.Partners([.. able]) : [];
    }

    private void Hear(string from, PeerStanding standing)
    {
        PeerStanding? before = _roster[from];
        _roster.Hear(from, standing, Now);
        if (before is not null && before.Since != standing.Since)
        {
            // The peer has restarted at the same address before its silence was noticed.
            Drop(from);
            before = null;
        }
        if (before is null && standing.Phase < PeerPhase.Left && _hasStarted)
            _driver.Notice($"{standing.Name} has joined; there are {_roster.Present.Count + 1} peers");
        if (standing.IsBroken && before?.IsBroken != true)
            _driver.Notice($"the weights of {standing.Name} are not finite; the model learns no more from its data");
        if (standing.Phase == PeerPhase.Adopting)
            _download?.Forget(from);
    }

    /// <summary>Does whatever has become possible.</summary>
    private void Advance()
    {
        if (Phase == PeerPhase.Left)
            return;
        foreach ((string address, PeerStanding? standing) in _roster.RemoveGone(Now))
            Forget(address, standing);
        PeerPhase before;
        do
        {
            before = Phase;
            _download?.Advance();
            Phase = NextPhase();
        } while (Phase != before && Phase != PeerPhase.Left);
        _download?.Advance();
        _uploads.Advance();
        Greet();
    }

    private void Drop(string address)
    {
        _exchanges.Abandon(partner => partner == address);
        _uploads.Forget(address);
        _download?.Forget(address);
    }

    private void Forget(string address, PeerStanding? standing)
    {
        Drop(address);
        if (standing is { Phase: >= PeerPhase.Training } && Phase < PeerPhase.Final)
            _driver.Notice(
                $"{standing.Name} has left, and the model learns no more from its data; {_roster.Present.Count + 1} of the peers remain"
            );
    }

    private PeerPhase NextPhase()
    {
        IReadOnlyList<(string Address, PeerStanding Standing)> others = _roster.Present;
        switch (Phase)
        {
            case < PeerPhase.Frozen and not PeerPhase.Adopting when Donor() is { } donor:
                Fetch(donor);
                return PeerPhase.Adopting;
            case PeerPhase.Waiting when IsAdmitted && _roster.HasHeardAll && others.Count + 1 >= Expected && others.All(IsYounger):
                _lineage = _settings.Since;
                return PeerPhase.Ready;
            case PeerPhase.Adopting when _download!.IsDone:
                return Adopt();
            case PeerPhase.Adopting when _download!.HasFailed:
                _download = null;
                return _hasStarted ? PeerPhase.Training : PeerPhase.Waiting;
            case PeerPhase.Ready
                when others.Count(peer => peer.Standing.HasModel()) + 1 >= Expected
                    || others.Any(peer => peer.Standing.Phase >= PeerPhase.Training):
                _hasStarted = true;
                _driver.Start();
                return PeerPhase.Training;
            case PeerPhase.Waiting
            or PeerPhase.Ready when IsAdmitted && _roster.HasHeardAll && _waitsWith != others.Count && others.Count + 1 < Expected:
                _waitsWith = others.Count;
                _driver.Notice($"{others.Count + 1} of {Expected} peers are there; waiting for the others");
                return Phase;
            case PeerPhase.Training when _hasFinished:
                return PeerPhase.Finished;
            case PeerPhase.Finished when !OthersWillTrain():
                _exchanges.Abandon(_ => true);
                return _mirror.IsIdle ? PeerPhase.Frozen : Phase;
            case PeerPhase.Frozen
                when _download is null
                    && others.Any(peer => peer.Standing.Phase == PeerPhase.Training)
                    && !others.Any(peer => peer.Standing.Phase == PeerPhase.Final):
                return PeerPhase.Finished;
            case PeerPhase.Frozen:
                return Conclude();
            case PeerPhase.Final
                when _uploads.IsIdle
                    && !others.Any(peer => peer.Standing.Phase is PeerPhase.Adopting or PeerPhase.Finished or PeerPhase.Frozen):
                _driver.End(null);
                return PeerPhase.Left;
            default:
                return Phase;
        }
    }

    /// <summary>Whether another loop runs, or is about to. A newcomer can begin only where some peer has finite weights.</summary>
    private bool OthersWillTrain()
    {
        bool hasDonor = !IsBroken || _roster.Present.Any(peer => peer.Standing.HasModel());
        return _roster.Present.Any(peer =>
            peer.Standing.Phase <= PeerPhase.Training && (hasDonor || peer.Standing.Phase >= PeerPhase.Ready)
        );
    }

    private bool IsYounger((string Address, PeerStanding Standing) peer) =>
        peer.Standing.Since > _settings.Since
        || (peer.Standing.Since == _settings.Since && string.CompareOrdinal(peer.Address, Address) > 0);

    /// <summary>The peer to copy the model from: any that has one, or one of an older lineage than this peer's. Two groups that meet become one.</summary>
    private (string Address, PeerStanding Standing)? Donor()
    {
        foreach ((string Address, PeerStanding Standing) peer in _roster.Present)
        {
            if (peer.Standing.HasModel() && (Phase == PeerPhase.Waiting || peer.Standing.Lineage < _lineage))
                return peer;
        }
        return null;
    }

    private void Fetch((string Address, PeerStanding Standing) donor)
    {
        _exchanges.Abandon(_ => true);
        _download?.Cancel();
        (_download, _donor) = (new(_mirror, _links, [donor.Address], countsOwn: false, ++_downloads), donor);
    }

    private PeerPhase Adopt()
    {
        PeerStanding donor = _roster[_donor!.Value.Address] ?? _donor.Value.Standing;
        (_lineage, _download) = (donor.Lineage, null);
        _exchanges.Restart(donor.Clock);
        if (donor.Phase >= PeerPhase.Training && donor.Clock >= 1)
            _driver.Notice($"took the model of {donor.Name} at step {donor.Clock:0}");
        return _hasStarted ? PeerPhase.Training : PeerPhase.Ready;
    }

    /// <summary>Copies the final mean from a peer that has it. If none has, the oldest peer computes it once all are frozen.</summary>
    private PeerPhase Conclude()
    {
        IReadOnlyList<(string Address, PeerStanding Standing)> others = _roster.Present;
        bool isOwnMean = _download is not null && _donor is null;
        if (_download is { IsDone: true })
            return PeerPhase.Final;
        if (_download is { HasFailed: true } && isOwnMean)
        {
            _driver.End("no peer has finite weights: the training diverged; lower the learning rate, or clip the gradients");
            return PeerPhase.Left;
        }
        if (_download is { HasFailed: false })
            return Phase;
        _download = null;
        (string Address, PeerStanding Standing)[] frozen = [.. others.Where(peer => peer.Standing.Phase == PeerPhase.Frozen)];
        if (others.FirstOrDefault(peer => peer.Standing.Phase == PeerPhase.Final) is { Address: not null } final)
            Fetch(final);
        else if (frozen.All(IsYounger) && !OthersWillTrain() && !others.Any(peer => peer.Standing.Phase == PeerPhase.Finished))
            (_download, _donor) = (
                new(
                    _mirror,
                    _links,
                    [.. frozen.Where(peer => !peer.Standing.IsBroken).Select(peer => peer.Address)],
                    !_exchanges.IsBroken,
                    ++_downloads
                ),
                null
            );
        return Phase;
    }

    private void Greet()
    {
        PeerStanding standing = new(_settings.Name, _settings.Since, Phase, _lineage, Clock, IsBroken);
        if (standing.IsBroken && _told?.IsBroken != true)
            _driver.Notice("this peer's weights are not finite; it exchanges no more, and takes the others' mean at the end");
        if (Now < _greetedAt + GreetEvery && _told == standing with { Clock = _told?.Clock ?? 0 })
            return;
        (_told, _greetedAt) = (standing, Now);
        byte[] bytes = standing.ToBytes();
        foreach (string address in _roster.Addresses)
            _links.TrySend(address, new(PeerMessageKind.Hello), bytes);
    }
}
