using Gossip.Core;
using Gossip.Nodes.Cluster;
using static Gossip.Peers.JobCounts;

namespace Gossip.Peers;

/// <summary>
/// The node beside a training loop, as a state machine without clocks, threads or sockets. It leads the loop through the <see cref="PeerPhase"/>s.
/// One peer's initial weights found the model, and all others adopt it. While they train, pairs average fragments.
/// When all loops have ended, they compute their mean together. One thread at a time may call it.
/// </summary>
/// <remarks>
/// In a pool, all peers read the same rows. The clock is then the sum of all steps, and of two models the one with far more steps holds.
/// Counts go with weights: a peer takes the steps of another model only by taking that model, and then gives up its own steps.
/// </remarks>
internal sealed class PeerNode
{
    /// <summary>A loop that has missed so many exchanges of the whole model in a pause would set the others back.</summary>
    private const int FarBehind = 8;

    /// <summary>The steps in which a newcomer to a pool only follows. Adam's first steps are several times as long as later ones.</summary>
    private const int WarmUp = 32;

    private readonly PeerSettings _settings;
    private readonly IPeerDriver _driver;
    private readonly IPeerLinks _links;
    private readonly PeerRoster _roster;
    private readonly Mirror _mirror;
    private readonly PairExchanges _exchanges;
    private readonly ExchangeClock _clock;
    private readonly Uploads _uploads;
    private readonly Pace _pace;
    private readonly Advice _advice;
    private readonly Greetings _greetings;
    private readonly RateHistory _rates = new();
    private PeerCounts _counted;
    private ModelCopy? _copy;
    private long _followsUntil;
    private double _advancedAt = double.NaN;
    private Adoption? _adoption;
    private Restoration? _restoration;
    private Ending? _ending;
    private long _lineage;
    private long _requests;
    private double _allowed = double.PositiveInfinity;
    private string _inputs = "";
    private string _unshared = "";
    private double _steppedAt = double.NaN;
    private double _stepSeconds;
    private int _waitsWith = -1;
    private bool _hasStarted;

    /// <summary>Whether a peer that may have had a model went while this one had none.</summary>
    private bool _hasMissedModel;

    /// <param name="address">The address by which the others know this peer.</param>
    /// <param name="settings">Its name, and what the user has chosen.</param>
    /// <param name="fragments">The parts of its model.</param>
    /// <param name="driver">Its training loop.</param>
    /// <param name="links">Carries its messages.</param>
    public PeerNode(string address, PeerSettings settings, Fragments fragments, IPeerDriver driver, IPeerLinks links)
    {
        (_settings, _driver, _links) = (settings, driver, links);
        (_roster, Expected) = (new(settings.Silence, settings.Since) { Own = address }, settings.Peers);
        _mirror = new(fragments, driver);
        _exchanges = new(_mirror, links, new(fragments.Mixed)) { Clock = settings.Steps };
        long own = address.Aggregate(0L, (hash, letter) => 31 * hash + letter);
        _clock = new(_exchanges, _mirror, settings.Every, new((ulong)settings.Since, RandomStreamId.Clock, own));
        _exchanges.Declined = () => _clock.Retry(Partners());
        _exchanges.Brisk = partner => 2 * Pace.Patience(Math.Max(_stepSeconds, _roster[partner]?.StepSeconds ?? 0));
        _exchanges.Leads = partner => _roster[partner]?.Follows == true && !Follows;
        _exchanges.Follows = partner => Follows && _roster[partner]?.Follows == false;
        Counts = settings.Counts is { } earlier ? new(settings.Key, earlier) : null;
        (_uploads, _greetings) = (new(_mirror, links), new(_roster, links, driver));
        (_pace, _advice) = (new(settings.Lead ?? double.PositiveInfinity), new(settings, driver));
    }

    /// <summary>The address by which the others know this peer. It may change until the peer is admitted.</summary>
    public string Address
    {
        get => _roster.Own;
        set => _roster.Own = value;
    }

    public PeerPhase Phase { get; private set; }

    /// <summary>Whether the cluster has admitted this peer. Only then does it know who else is there.</summary>
    public bool IsAdmitted { get; set; }

    /// <inheritdoc cref="PeerSettings.Peers"/>
    public int Expected { get; set; }

    /// <summary>The steps of this peer's own loop.</summary>
    public long Steps { get; private set; }

    /// <inheritdoc cref="PeerStanding.Index"/>
    public int? Index { get; private set; }

    /// <inheritdoc cref="PairExchanges.IsClockProposed"/>
    public bool IsClockProposed => _exchanges.IsClockProposed;

    /// <summary>The common count of steps: the sum over all peers in a pool, and else their mean.</summary>
    public double Clock => Counts?.Total.Steps ?? _exchanges.Clock;

    /// <summary>What all peers of its pool have done; null outside a pool.</summary>
    public JobCounts? Counts { get; }

    /// <summary>Whether it took the model when others had already trained it.</summary>
    public bool CameLate { get; private set; }

    /// <summary>Whether no older peer trains with finite weights.</summary>
    public bool IsOldest => _roster.IsOldest;

    /// <summary>The addresses of the peers that it has seen take the final mean, with its own, the oldest first.</summary>
    public IReadOnlyList<string> FinalGroup { get; private set; } = [];

    /// <summary>Whether its weights are not finite, and have not been replaced by the final mean.</summary>
    public bool IsBroken => (_exchanges.IsBroken || _ending?.IsUnsound == true) && _ending?.Mean.IsApplied != true;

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

    /// <summary>Whether the loop lets orders wait, as it does while it evaluates or saves. Its peer then declines exchanges.</summary>
    private bool IsAway => _mirror.Delay > Pace.Patience(_stepSeconds);

    private bool HasPaused => Now - _steppedAt > Pace.Patience(_stepSeconds);

    private bool IsPausing => Counts is not null && Phase == PeerPhase.Training && HasPaused;

    /// <inheritdoc cref="PeerStanding.Follows"/>
    private bool Follows => Phase == PeerPhase.Training && Steps < _followsUntil;

    /// <summary>Whether the loop of a pool's peer hangs. That peer is silent until its next step, so nobody waits for it.</summary>
    private bool IsStalled =>
        Counts is not null
        && Phase is PeerPhase.Training or PeerPhase.Adopting
        && !_mirror.IsStill
        && Now - _steppedAt > Timeouts.StalledLoop.TotalSeconds + 10 * _stepSeconds;

    private PeerStanding Standing =>
        new(_settings.Name, _settings.Since, Phase, _lineage, Clock, IsBroken)
        {
            Steps = Steps,
            StepSeconds = (float)_stepSeconds,
            Index = Index,
            Inputs = _inputs,
            Rate = _rates.Rate,
            Unshared = _unshared,
            Follows = Follows,
            Mean = _ending?.Mean ?? MeanStanding.None,
            Agrees = _ending?.Agrees == true,
        };

    /// <summary>The cluster has a member at an address.</summary>
    public void Meet(string address) => _roster.Meet(address, Now);

    /// <summary>The loop has taken a step of its optimizer, on a batch with some loss if it tells that.</summary>
    public void Step(double loss = double.NaN)
    {
        double seconds = Now - _steppedAt;
        bool hasPaused = HasPaused;
        // The shortest recent step counts, since a pause for an evaluation is no step.
        if (Steps > 0)
            _stepSeconds = Steps == 1 ? seconds : Math.Min(seconds, 2 * _stepSeconds + 1e-3);
        (_steppedAt, Steps) = (Now, Steps + 1);
        _exchanges.Clock++;
        CountStep(loss);
        CatchUp(hasPaused);
        if (IsMixing)
            _clock.Step(Partners());
        // A later exchange would add half of all that the peer has learned alone.
        if (Counts is not null && Partners() is [])
            _exchanges.ForgetTrail();
        _advice.OnStep(Steps, _rates, _roster.Present.Select(peer => peer.Standing));
        if (IsMixing && _roster.Present.Count > 0 && _roster.Present.All(peer => _pace.IsMoving(peer.Address, Now)))
            _advice.OnMixing(Exchanges);
        if (_settings.Lead is null && Counts is null)
            return;
        byte[]? own = Counts?.OwnBytes();
        foreach ((string address, _) in _roster.Present.Where(peer => peer.Standing.Phase is PeerPhase.Ready or PeerPhase.Training))
            _links.TrySend(address, new(PeerMessageKind.Steps, Id: Steps), own);
        Advance();
    }

    /// <summary>Takes counts of its pool that no present peer may have told it.</summary>
    public void Count(byte[] counts) => Counts!.Merge(counts);

    /// <summary>Whether a snapshot of so many steps is far ahead of this peer of a pool, and of all that are present.</summary>
    public bool Needs(double steps) =>
        Phase == PeerPhase.Training && IsFarAhead(steps, _roster.Present.Select(peer => peer.Standing.Clock).Append(Clock).Max());

    /// <summary>Goes on from a snapshot, if it <see cref="Needs"/> that.</summary>
    public void Restore(Blob model, byte[] counts)
    {
        if (!Needs(TotalOf(counts).Steps))
            return;
        StopMixing();
        (_restoration, Phase) = (new(_mirror, model, counts), PeerPhase.Adopting);
        Advance();
    }

    /// <summary>Begins a copy of the model of a pool's peer; null while it has not trained, or does not.</summary>
    public ModelCopy? CopyModel()
    {
        if (Phase != PeerPhase.Training || Steps == 0)
            return null;
        ModelCopy copy = _copy = _copy is { Taken.IsCompleted: false } ? _copy : new(_mirror);
        Advance();
        return copy;
    }

    /// <summary>The loop's first inputs have this fingerprint.</summary>
    public void FirstInputs(string fingerprint)
    {
        _inputs = fingerprint;
        foreach ((_, PeerStanding other) in _roster.Present)
            _advice.OnInputs(fingerprint, other);
        Advance();
    }

    /// <summary>The loop's steps have this learning rate from now on.</summary>
    public void UseRate(double rate)
    {
        if (double.IsFinite(rate) && rate != _rates.Rate)
            _rates.Change(rate, Clock);
    }

    /// <summary>Other weights were loaded into the model. Before anybody has trained, they found the model anew; later, they would set it back.</summary>
    public void Replace()
    {
        if (Steps == 0 && !CameLate && Phase == PeerPhase.Training)
        {
            _exchanges.Abandon(_ => true);
            _lineage--;
        }
        else
            Rejoin("this peer's weights have jumped, as when a checkpoint is loaded");
        Advance();
    }

    /// <summary>The loop has carried out its order for a fragment.</summary>
    public void Done(int fragment)
    {
        _mirror.Done(fragment);
        Advance();
    }

    /// <summary>The loop has ended, and from now on only carries out orders.</summary>
    /// <param name="unshared">See <see cref="PeerStanding.Unshared"/>.</param>
    public void Finish(string unshared = "")
    {
        (_mirror.IsStill, _exchanges.IsAnchor, _unshared) = (true, true, unshared);
        if (Steps == 0 && Counts is null)
            _driver.Notice("the loop has ended without any step; its weights count in the mean only if no peer has taken one");
        if (Counts is not null)
            CatchUp(HasPaused);
        Advance();
    }

    /// <summary>Tells the others that this peer goes, without any mean.</summary>
    public void Leave()
    {
        Phase = PeerPhase.Left;
        _copy?.GiveUp();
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
            case PeerMessageKind.Hello
                when (ulong)message.Id <= (ulong)bytes.Length && PeerStanding.Parse(bytes[..^(int)message.Id]) is { } standing:
                Hear(from, standing, bytes[^(int)message.Id..]);
                break;
            case PeerMessageKind.Propose:
                _exchanges.Consider(from, message, isWilling: IsMixing && !IsAway && SharesModel(from));
                break;
            case PeerMessageKind.Steps:
                _pace.HearSteps(from, message.Id, Now);
                if (MayCount(from) && SharesModel(from) && Counts?.Lacks(bytes) == false)
                    Counts.Merge(bytes);
                break;
            case PeerMessageKind.Fetch or PeerMessageKind.FetchMean or PeerMessageKind.FetchOwn when Phase >= PeerPhase.Ready:
                _uploads.Add(from, message, bytes);
                break;
            case PeerMessageKind.Weights or PeerMessageKind.Same:
                _adoption?.Download.Receive(from, message, bytes);
                _ending?.Receive(from, message, bytes);
                break;
            case PeerMessageKind.Accept or PeerMessageKind.Decline or PeerMessageKind.Offer or PeerMessageKind.Answer:
                _exchanges.Receive(from, message, bytes);
                break;
        }
        Advance();
    }

    /// <summary>A step counts for a pool's job if it reaches the common model, or if no peer has finite weights any more.</summary>
    private void CountStep(double loss)
    {
        PeerCounts now = new(Steps, Exchanges / 2, _links.Payload, _counted.Loss + (double.IsFinite(loss) ? loss : 0));
        if (Counts is not null && Phase == PeerPhase.Training && (!IsBroken || !Sound.Any()))
            Counts.Add(now.Since(_counted));
        _counted = now;
    }

    /// <summary>After a pause, the others' steps count only once an exchange shows that their weights still arrive.</summary>
    private bool MayCount(string address) =>
        Phase >= PeerPhase.Ready
        && !(IsPausing || _exchanges.HasLostTouch)
        && _roster[address] is { Phase: >= PeerPhase.Ready } other
        && other.Lineage == _lineage;

    /// <summary>Whether a peer trains the same model. In a pool, the parts of a cut network have one lineage, but other steps.</summary>
    private bool SharesModel(string address) => _roster[address]?.Lineage == _lineage && Counts?.Lacks(_roster.CountsOf(address)) != true;

    private (string Address, double Rate)[] Partners()
    {
        IEnumerable<string> able =
            from peer in _roster.Present
            where peer.Standing is { IsBroken: false } && SharesModel(peer.Address)
            where peer.Standing.Phase == PeerPhase.Training || peer.Standing.Anchors(Steps)
            select peer.Address;
        return IsMixing ? _settings.Partners([.. able]) : [];
    }

    private void Hear(string from, PeerStanding standing, ReadOnlySpan<byte> counts)
    {
        PeerStanding? before = _roster[from];
        _roster.Hear(from, standing, counts.ToArray(), Now);
        if (before is not null && before.Since != standing.Since)
        {
            // The peer has restarted at the same address before its silence was noticed.
            Drop(from);
            before = null;
        }
        _greetings.Hear(before, standing, _hasStarted);
        _pace.Hear(from, standing, Now);
        _advice.OnInputs(_inputs, standing);
        if (Counts is null)
            return;
        // An exchange that a cut has left open would hold a fragment that its partner now asks for.
        if (standing.Phase == PeerPhase.Adopting)
            _exchanges.Abandon(partner => partner == from);
        // Exchanges bring the weights of missed steps only from a loop that was heard all along, trains on, and has this peer's steps.
        bool wasHeard = before is not null && (standing.Steps - before.Steps) * standing.StepSeconds < Pace.Patience(standing.StepSeconds);
        bool willMix = wasHeard && standing.Phase <= PeerPhase.Training && !IsFarAhead(Counts.StepsWith(counts), standing.Clock);
        if (MayCount(from) && (willMix || !Counts.Lacks(counts)))
            Counts.Merge(counts);
    }

    /// <summary>Does whatever has become possible.</summary>
    private void Advance()
    {
        if (Phase == PeerPhase.Left)
            return;
        // A process that has stood still, as a paused machine does, has old weights.
        if (Counts is not null && Now - _advancedAt > Pace.Patience(0))
            _followsUntil = Steps + WarmUp;
        _advancedAt = Now;
        foreach ((string address, PeerStanding? standing) in _roster.RemoveGone(Now))
            Forget(address, standing);
        PeerPhase before;
        do
        {
            before = Phase;
            Phase = NextPhase();
        } while (Phase != before && Phase != PeerPhase.Left);
        _uploads.Advance();
        if (Phase != PeerPhase.Training)
            _copy?.GiveUp();
        _copy?.Advance(Counts!);
        _copy = _copy is { Taken.IsCompleted: false } ? _copy : null;
        Allow();
        Greet();
    }

    /// <summary>A loop with a bounded lead also waits while its model is replaced.</summary>
    private void Allow()
    {
        if (_settings.Lead is not < double.PositiveInfinity)
            return;
        double steps = Phase == PeerPhase.Adopting ? Steps : _pace.Limit(Now);
        if (steps != _allowed)
            _driver.Allow(_allowed = steps);
    }

    private void Drop(string address)
    {
        _exchanges.Abandon(partner => partner == address);
        _uploads.Forget(asker => asker == address);
        _pace.Forget(address);
    }

    private void Forget(string address, PeerStanding? standing)
    {
        Drop(address);
        _hasMissedModel |= Counts is null && Phase < PeerPhase.Ready && standing is null or { Phase: >= PeerPhase.Ready };
        string loss = Counts is null ? ", and the model learns no more from its data" : "";
        if (standing is { Phase: >= PeerPhase.Training } && Phase < PeerPhase.Final)
            _driver.Notice($"{standing.Name} has left{loss}; {_roster.Present.Count + 1} of the peers remain");
    }

    private PeerPhase NextPhase()
    {
        IReadOnlyList<(string Address, PeerStanding Standing)> others = _roster.Present;
        switch (Phase)
        {
            case < PeerPhase.Frozen and not PeerPhase.Adopting when Donor() is { } donor:
                return BeginAdopting(donor);
            case PeerPhase.Waiting when IsAdmitted && _roster.HasHeardAll && others.Count + 1 >= Expected && others.All(YieldsFounding):
                _lineage = _settings.Since;
                if (_hasMissedModel)
                    _driver.Notice("a peer has gone before it could give its model, so a new run begins, from this peer's own weights");
                return PeerPhase.Ready;
            case PeerPhase.Adopting:
                return _restoration is null ? Adopt() : TakeSnapshot();
            case PeerPhase.Ready when _roster.IsClosed:
                _advice.OnComingTooLate();
                Expected = 1;
                return Phase;
            case PeerPhase.Ready
                when others.Count(peer => peer.Standing.HasModel()) + 1 >= Expected
                    || others.Any(peer => peer.Standing.Phase >= PeerPhase.Training):
                Start();
                return PeerPhase.Training;
            case PeerPhase.Waiting
            or PeerPhase.Ready when IsAdmitted && _roster.HasHeardAll && _waitsWith != others.Count && others.Count + 1 < Expected:
                _waitsWith = others.Count;
                _driver.Notice($"{others.Count + 1} of {Expected} peers are there; waiting for the others");
                return Phase;
            case PeerPhase.Training when _mirror.IsStill:
                return PeerPhase.Finished;
            case PeerPhase.Finished when !_roster.WillTrain(isOwnSound: !IsBroken):
                _exchanges.Abandon(_ => true);
                return _mirror.IsIdle ? PeerPhase.Frozen : Phase;
            case PeerPhase.Frozen or PeerPhase.Final:
                if (_ending is null)
                    FinalGroup = _roster.FinalGroup();
                _uploads.Ending = _ending ??= new(_mirror, _uploads, _driver, NewRequests);
                return _ending.Advance((Address, Standing), others);
            default:
                return Phase;
        }
    }

    /// <summary>Weights with more steps behind them found the model, and of equal ones those of the older peer.</summary>
    private bool YieldsFounding((string Address, PeerStanding Standing) peer) =>
        peer.Standing.Clock == Clock ? _roster.IsYounger(peer) : peer.Standing.Clock < Clock;

    /// <summary>Lets the loop begin.</summary>
    private void Start()
    {
        Index = _roster.FreeIndex();
        _hasStarted = true;
        EndPause();
        Allow();
        _driver.Start();
    }

    private void EndPause()
    {
        _steppedAt = Now;
        _pace.Reach(Steps);
    }

    /// <summary>A peer to copy the model from: any that has one, or one of an older lineage than this peer's. Two groups that meet become one.</summary>
    private string? Donor() => _roster.Present.FirstOrDefault(peer => peer.Standing.HasModel() && YieldsTo(peer)).Address;

    private bool YieldsTo((string Address, PeerStanding Standing) peer)
    {
        PeerStanding other = peer.Standing;
        if (IsPausing || (Counts is not null && IsFarAhead(Clock, other.Clock)))
            return false;
        if (Phase == PeerPhase.Waiting || other.Lineage < _lineage)
            return true;
        if (Counts is null || SharesModel(peer.Address))
            return false;
        // Of two equal parts of one lineage, the part with the oldest peer holds.
        string? oldest = _roster.Present.FirstOrDefault(each => each.Standing.HasModel() && each.Standing.Lineage == _lineage).Address;
        return IsFarAhead(other.Clock, Clock) || (peer.Address == oldest && !_roster.IsYounger(peer));
    }

    private void CatchUp(bool hasPaused)
    {
        long missed = _pace.Reach(Steps);
        if (hasPaused && Counts is not null)
            _exchanges.LoseTouch();
        else if (hasPaused && missed > FarBehind * Math.Max(_settings.Every, Exchanges > 0 ? Every : 0))
            Rejoin($"this peer has missed {missed} steps in a pause");
    }

    /// <summary>Replaces this peer's weights by those of the peers that kept training, without averaging.</summary>
    private void Rejoin(string reason)
    {
        // Outside a pool, a loop that has ended lacks this peer's data, so only a running one may replace its weights.
        string? donor = _roster
            .Present.Where(peer => peer.Standing.HasModel() && peer.Standing.Steps > 0 && SharesModel(peer.Address))
            .Where(peer => Counts is not null || peer.Standing.Phase == PeerPhase.Training)
            .OrderByDescending(peer => peer.Standing.Clock)
            .FirstOrDefault()
            .Address;
        if (Phase != PeerPhase.Training || donor is null)
            return;
        _driver.Notice($"{reason}; it takes the model of the others, so as not to set them back");
        Phase = BeginAdopting(donor);
    }

    private void StopMixing()
    {
        _exchanges.Abandon(_ => true);
        _uploads.Forget(_ => true);
    }

    private PeerPhase TakeSnapshot()
    {
        if (!_restoration!.Advance())
            return PeerPhase.Adopting;
        Counts!.Replace([_restoration.Counts]);
        _restoration = null;
        EndPause();
        _exchanges.Restart(Clock);
        _driver.Notice($"took the folder's snapshot of step {Clock:0}, which is further than any living peer");
        return PeerPhase.Training;
    }

    private PeerPhase BeginAdopting(string donor)
    {
        StopMixing();
        JobCounts? wanted = Counts is null ? null : new(own: 0, _roster.CountsOf(donor));
        _adoption = new(new(_mirror, NewRequests(group: 0)), _roster[donor]!, wanted);
        return PeerPhase.Adopting;
    }

    private PeerPhase Adopt()
    {
        if (!_adoption!.Advance(_roster, address => _pace.IsMoving(address, Now)))
            return PeerPhase.Adopting;
        (PeerStanding donor, bool hasModel) = (_adoption.Donor, _adoption.HasModel);
        (string Address, PeerStanding Standing)[] all = _adoption.Holders;
        _adoption = null;
        EndPause();
        if (!hasModel && _hasStarted)
            _driver.Notice($"{donor.Name} has gone before it could give its model, so this peer goes on from its own weights");
        if (!hasModel)
            return _hasStarted ? PeerPhase.Training : PeerPhase.Waiting;
        _exchanges.Restart(donor.Lineage == _lineage ? Math.Max(Clock, donor.Clock) : donor.Clock);
        if (all.Length > 0)
            Counts?.Replace(all.Select(peer => _roster.CountsOf(peer.Address)));
        (_lineage, CameLate) = (donor.Lineage, all.Any(peer => peer.Standing.Steps > 0));
        if (CameLate && Counts is not null)
            _followsUntil = Steps + WarmUp;
        if (CameLate)
            _driver.Notice($"took the model of {donor.Name} at step {Clock:0}");
        return _hasStarted ? PeerPhase.Training : PeerPhase.Ready;
    }

    private Requests NewRequests(long group) => new(_mirror, _links, ++_requests, group);

    private void Greet()
    {
        if (!IsStalled)
            _greetings.Send(Standing, Counts, Now);
    }
}
