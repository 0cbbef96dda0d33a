using System.Collections.Concurrent;
using System.Net;
using Akka.Actor;
using Akka.Cluster;
using Gossip.Core;
using Gossip.Wire;
using Gossip.Wire.Connections;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>
/// The way into the cluster: carries what a process's <see cref="Admission"/> asks and is answered, and does with Akka's membership what that says.
/// </summary>
internal sealed class ClusterBootstrap : IMembership
{
    /// <summary>Seconds without a relay that are worth a notice.</summary>
    private const double RelayPatience = 8;

    private readonly ICandidate _host;
    private readonly ICluster _cluster;
    private readonly Admission _admission;
    private readonly ConcurrentDictionary<PeerAddress, int> _suspects = [];
    private readonly HashSet<string> _strangers = [];
    private readonly long _began;
    private readonly ConcurrentDictionary<PeerAddress, bool> _asking = [];
    private ClusterEvent.CurrentClusterState? _met;
    private bool _hasComplained, _hasLostRelays;
    private double _relayedAt;

    /// <summary>1 while no other process has tried to dial this one's port.</summary>
    private int _isUntried;
    private volatile bool _isHiding;

    public ClusterBootstrap(ICandidate host, ICluster cluster)
    {
        (_host, _cluster, _began) = (host, cluster, host.Options.Platform.GetTimestamp());
        // Names, such as those of pods, may be found only by and by.
        _isUntried = host.Port.MayBeShutOff && !host.WasMember && host.Options.Layout is null && !IsNamed() && !host.Options.Seeds.Any(IsSelf) ? 1 : 0;
        _admission = new(Address, host.Digest, [.. host.Options.Seeds.Select(AddressOf)], [.. host.Seeds.Select(AddressOf)], host.WasMember, this)
        {
            StableAfter = host.Options.StableAfter ?? Timeouts.LeastUnreachable.TotalSeconds,
            ForgivenFor = ClusterConfig.ForgivenFor(host.Options.Absence),
            PartsGoOn = host.Options.Ownership.PartsGoOn,
        };
    }

    private Member? Own => _cluster.State.Members.FirstOrDefault(m => m.UniqueAddress == _cluster.SelfUniqueAddress);

    private EntryStanding? Entry => _host.Options.Ownership.Entry;

    private PoolPhase? Phase => Entry?.Phase;

    private string Address => _cluster.SelfAddress.ToString();

    private double Now => _host.Options.Platform.GetElapsedTime(_began).TotalSeconds;

    bool IMembership.IsMember => IsMember;

    bool IMembership.IsJoining => Own is { Status: MemberStatus.Joining or MemberStatus.WeaklyUp };

    int IMembership.Members => _cluster.State.Members.Count;

    string IMembership.Leader => _cluster.State.Leader?.ToString() ?? "";

    int IMembership.UnansweredLives { get => _host.UnansweredLives; set => _host.UnansweredLives = value; }

    private bool IsMember => Own is { Status: MemberStatus.Up };

    bool IMembership.Knows(string address) => _cluster.State.Members.Any(m => m.Address.ToString() == address);

    bool IMembership.Reaches(string address) => _cluster.State.Members.Except(_cluster.State.Unreachable).Any(m => m.Address.ToString() == address);

    void IMembership.Begin() => _cluster.Join(_cluster.SelfAddress);

    void IMembership.Join(string address) => _cluster.Join(Akka.Actor.Address.Parse(address));

    void IMembership.Rejoin(string why) => _host.Rejoin(why);

    /// <summary>Called several times a second.</summary>
    public void Beat()
    {
        TellSwitchboard();
        _admission.IsLoading = Entry is { IsLoading: true };
        _admission.IsEager = Entry is { Phase: null } or { IsLoading: true };
        _admission.OnlyJoins = Entry is { OnlyJoins: true };
        if (_host.Port.RelayRefusal is { } refusal) _host.Fail(2, $"{_host.Name}: {refusal}");
        if (_isHiding || !_admission.Beat(Now)) return;
        Background.Start("asking for the way into the cluster", Ask(), _host.Notice);
        ExplainLostRelays();
        if (IsMember || _admission.HasHeard || Now < 15 || _hasComplained || _host.Options.Seeds.All(IsSelf)) return;
        _hasComplained = true;
        Background.Start("looking up the seeds", Complain(), _host.Notice);
    }

    private void TellSwitchboard()
    {
        ClusterEvent.CurrentClusterState state = _cluster.State;
        if (ReferenceEquals(state, _met)) return;
        _met = state;
        _host.Port.Meet([.. state.Members.Select(member => new KnownMember(MemberRoles.LaneOf(member), MemberRoles.Of(member)?.Process ?? "")
        {
            IsReachable = !state.Unreachable.Contains(member),
            OnlyRelays = MemberRoles.IsRelay(member),
        })]);
    }

    private async Task Complain()
    {
        foreach (PeerAddress seed in _host.Options.Seeds)
            if (!IPAddress.TryParse(seed.Host, out _) && (await Names(seed.Host).ConfigureAwait(false)).Count() == 1) TellOfRetry($"cannot resolve '{seed.Host}', the name of a seed");
        // whoever was a member has the right secret
        string doubt = _host.WasMember ? "" : $" (do they run, and {(_host.Port.IsSecured ? "use the same" : "require a")} secret or certificate?)";
        TellOfRetry($"no answer from the seeds {string.Join(", ", _host.Options.Seeds)}{doubt}");
    }

    /// <summary>A process that is ending tries nothing again, and has a better reason to tell.</summary>
    private void TellOfRetry(string problem)
    {
        if (!_host.IsEnding) _host.Notice($"{problem}; retrying");
    }

    /// <summary>A member without a port that has lost all its relays cannot tell whether the other members are still there.</summary>
    private void ExplainLostRelays()
    {
        if (!_host.Port.Address.IsHidden || _host.Port.HasRelay) (_relayedAt, _hasLostRelays) = (Now, false);
        else if (!_hasLostRelays && Now > _relayedAt + RelayPatience && (IsMember || _host.WasMember))
        {
            (_hasLostRelays, _hasComplained) = (true, true);
            TellOfRetry($"no relay answers at {string.Join(", ", _host.Options.Seeds)}, so this process cannot reach the others");
        }
    }

    /// <summary>A line has come from another process.</summary>
    public void Heard(string line, Address sender, Action<string> answer)
    {
        if (JoinProbe.Parse(line, out string version) is not { } greeting)
        {
            if (_suspects.TryAdd(new(sender.Host ?? "", sender.Port ?? 0), 0)) _host.Notice($"{sender}: speaks '{version[..Math.Min(20, version.Length)]}', which this version does not support");
            return;
        }
        if (greeting.IsQuestion) answer(Introduce(isQuestion: false));
        if (greeting.Self == Address) return;
        if (greeting.Digest != _host.Digest)
        {
            _admission.EndSilence(greeting.Self);
            if (Entry is not null)
            {
                MeetStranger(greeting);
                return;
            }
            // A member that trains waits for a finished one, which gives its result up as soon as it hears of that training.
            bool isFinished = SharedDigest.IsOfFinished(_host.Digest), isOfThisRun = SharedDigest.HaveSameSettings(_host.Digest, greeting.Digest);
            if (isFinished && isOfThisRun) _host.Fail(0, "another member trains anew");
            else if (!greeting.IsQuestion && !(isOfThisRun && SharedDigest.IsOfFinished(greeting.Digest))) Refuse(greeting, isFinished);
            return;
        }
        _host.Remember(Akka.Actor.Address.Parse(greeting.Self));
        _admission.Hear(greeting, Now);
    }

    /// <summary>A process with fixed nodes has heard one of another experiment. The members of the larger cluster go on.</summary>
    private void Refuse(JoinProbe other, bool isFinished)
    {
        string line = $"the process at {other.Self} {_host.Difference(other.Digest)}";
        bool isAhead = _cluster.State.Members.Count > Math.Max(1, other.Members) || (_host.WasMember && !other.IsMember);
        if (isFinished || !isAhead)
            _host.Fail(2, $"{_host.Name}: {line}");
        else if (_strangers.Add(other.Digest))
            _host.Notice($"warning: {line}");
    }

    private string Introduce(bool isQuestion) =>
        (_admission.Introduce(isQuestion) with { Phase = Phase, IsLoading = _admission.IsLoading }).ToString();

    /// <summary>
    /// A process of a pool has heard one with other inputs. It gives way only before it has trained, and only to a larger pool, or as a
    /// newcomer to one that trains. So a stranger never ends a member that trains.
    /// </summary>
    private void MeetStranger(JoinProbe other)
    {
        bool mayFindOwn = !IsMember && (Now < Timeouts.OwnPool.TotalSeconds || _admission.HasDoor);
        if (!other.IsMember || other.Phase == PoolPhase.Over || mayFindOwn)
            return;
        string line = $"the process at {other.Self} {_host.Difference(other.Digest)}";
        bool hasBegun = other.Phase is not null || !SharedDigest.IsOfPool(other.Digest);
        bool isAhead = (hasBegun && !IsMember && !_host.WasMember) || other.Members > Math.Max(1, _cluster.State.Members.Count);
        if (Phase is null && isAhead)
            _host.Fail(2, $"{_host.Name}: {line}");
        else if (Phase == PoolPhase.Training && other.Phase == Phase && _strangers.Add(other.Digest))
            _host.Notice($"warning: {line}; it trains apart");
    }

    /// <summary>All at once: one that hangs must not keep the others' answer from coming in time.</summary>
    private Task Ask()
    {
        string question = Introduce(isQuestion: true);
        return Task.WhenAll(_host.Seeds.Where(seed => _admission.Asks(AddressOf(seed))).Select(seed => Ask(seed, question)));
    }

    private async Task Ask(PeerAddress seed, string question)
    {
        // On slow links, a look takes longer than the pause between two.
        if (!_asking.TryAdd(seed, true)) return;
        try
        {
            foreach (string name in IsNamed() || !_host.Port.Address.Listens || !seed.Listens ? [seed.Host] : await Names(seed.Host).ConfigureAwait(false))
                await Ask(seed, new(name, seed.Port), question).ConfigureAwait(false);
        }
        finally
        {
            _asking.TryRemove(seed, out _);
        }
    }

    private async Task Ask(PeerAddress seed, PeerAddress at, string question)
    {
        Address address = At(at.Host, at.Port);
        if (!_admission.Asks(address.ToString())) return;
        Probe probe = await _host.Port.Look(at).ConfigureAwait(false);
        if (probe.State == PeerProbe.Other) Suspect(seed, probe.Refusal);
        if (probe.State == PeerProbe.OtherVersion && _suspects.TryAdd(seed, 0))
            _host.Notice($"the process at {seed} {Probe.OfOtherVersion}");
        if (probe.Found is not { } found || !await CanBeCalled(at, found).ConfigureAwait(false)) return;
        // A seed may have several names, and answers only under its own.
        Address own = At(found.Address.Host, found.Address.Port);
        if (!_admission.Asks(own.ToString())) return;
        _admission.Sees(own.ToString(), Now);
        _cluster.Send(own, question);
    }

    /// <summary>Whether the members could call this process. If the first one that it meets cannot dial its port, it does without one.</summary>
    private async Task<bool> CanBeCalled(PeerAddress seed, PeerInfo found)
    {
        IPort port = _host.Port;
        if (port.Address.IsHidden) return !_isHiding && port.HasRelay;
        if (Volatile.Read(ref _isUntried) == 0 || found.Instance == port.Instance || Own is not null) return !_isHiding;
        if (await port.IsReachedBy(seed).ConfigureAwait(false) is not { } isReached) return false;
        if (Interlocked.Exchange(ref _isUntried, 0) == 0 || isReached || Own is not null) return !_isHiding;
        _isHiding = true;
        _host.Hide($"{seed} cannot reach this process at {port.Address}; it goes on without a port, as with --outbound-only");
        return false;
    }

    /// <summary>
    /// Whether processes here go by names. One takes only what is addressed to it by its own name, or by its address where it has none; and asked
    /// under both, Akka would take it for two, whose connections displace each other. Who has a public name is among others who have.
    /// </summary>
    private bool IsNamed() => _host.Options.PublicHost is { } name && !IPAddress.TryParse(name, out _);

    private Address At(string name, int port) => new PeerAddress(name, port).Of(_cluster.SelfAddress.Protocol, ClusterConfig.SystemName);

    /// <summary>
    /// A seed would not get through: the fault is here if no seed does. The ports of members that died may be anybody's by now, and whoever
    /// was a member has the right secret.
    /// </summary>
    private void Suspect(PeerAddress seed, string? refusal)
    {
        if (_host.WasMember || !_host.Options.Seeds.Contains(seed)) return;
        string line = $"the process at {seed} {refusal ?? "has another secret or certificate, or none"}";
        if (!IsMember && !_admission.HasHeard && Now > 2) _host.Fail(2, $"{_host.Name}: {line}");
        else if (_suspects.TryAdd(seed, 0)) _host.Notice(line);
    }

    /// <summary>A name as it is, and all addresses it stands for.</summary>
    internal static async Task<IEnumerable<string>> Names(string name)
    {
        try
        {
            IPAddress[] all = await Dns.GetHostAddressesAsync(name).ConfigureAwait(false);
            return all.Select(a => a.ToString()).Prepend(name).Distinct();
        }
        catch (System.Net.Sockets.SocketException)
        {
            return [name];
        }
    }

    private string AddressOf(PeerAddress seed) => IsSelf(seed) ? Address : At(seed.Host, seed.Port).ToString();

    private bool IsSelf(PeerAddress seed) => seed == PeerAddress.Of(_cluster.SelfAddress) || seed == new PeerAddress(_host.Options.Host, _cluster.SelfAddress.Port!.Value);
}
