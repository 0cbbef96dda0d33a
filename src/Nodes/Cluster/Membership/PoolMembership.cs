using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.Json;
using Akka.Actor;
using Akka.Cluster;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>
/// One process's place in a pool, which outlasts its hosts. It tells the oldest member its <see cref="Membership.Claim"/>, and keeps the
/// latest <see cref="Membership.Deal"/>. While it is the oldest itself, it deals. For several threads.
/// </summary>
/// <param name="nodes">The number of all nodes.</param>
/// <param name="state">What the process knows of the run.</param>
/// <param name="claim">What the process says of itself at first.</param>
/// <param name="platform">Its clock.</param>
/// <param name="heard">Takes each new deal after the one before it, in the turn of a listener.</param>
internal sealed class PoolMembership(int nodes, PoolState state, Claim claim, Platform platform, Action<Deal, Deal> heard) : Ownership
{
    private const string Word = "pool ";

    /// <summary>The seconds after which a claim is repeated. The answer brings a deal that was lost.</summary>
    private const double Again = 1;

    private readonly Lock _gate = new();
    private TrackRecord _record = new();
    private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private ICluster? _cluster;
    private Dealer? _dealer;
    private AbsenceRegister? _register;
    private (Address? Dealer, Claim? Claim, double At) _told;

    /// <summary>The deal under which the run's time has last advanced, to which time, and when; null before that.</summary>
    private (Deal Deal, double Time, double At)? _advanced;
    private Deal _beforeMove = Deal.None;

    /// <summary>When the run's seconds were 0, on the platform's clock; null before the run has advanced.</summary>
    private double? _origin;

    /// <summary>When it has last followed the cluster.</summary>
    private double _followedAt;

    /// <summary>Whether somebody has paused the run.</summary>
    public Func<bool> IsPaused { get; set; } = () => false;

    public Claim Claim { get; private set; } = claim;

    public Deal Deal { get; private set; } = Deal.None;

    public Assignment Assignment => Deal.Assignments.GetValueOrDefault(Self, Assignment.None);

    /// <summary>Done at the next deal.</summary>
    public Task Changed => _changed.Task;

    /// <summary>The nodes that it is to load as a spare; empty for none.</summary>
    public ImmutableArray<int> Offered => Deal.Offers.GetValueOrDefault(Self)?.Nodes ?? [];

    public override bool NodesMove => true;

    public override bool PartsGoOn => true;

    public override bool TellsOfMembers => true;

    public override PoolState State => state;

    public override WorkWatch Work { get; } = new(platform);

    public override ConcurrentDictionary<int, double[]> Slots { get; } = [];

    public override object? Fit { get; set; }

    public override double Progress => Claim.Progress;

    /// <summary>Whether its model has been trained with its very inputs. No process with other inputs can then turn it away.</summary>
    public bool HasTrained { get; set; }

    /// <summary>Whether it has compared its inputs with its folder of checkpoints, or has none. Until then, it begins no pool.</summary>
    public bool HasSeenFolder { get; set; }

    /// <summary>A member from which to fetch the result; null if there is none, or no need.</summary>
    public PeerAddress? Finisher =>
        !Claim.HasResult && !Deal.Finished.IsEmpty && LanesOf(Deal.Finished.Contains) is [var first, ..] ? first : null;

    /// <summary>How many older members have the result, or are about to have it.</summary>
    public int OlderFinishers =>
        _cluster is null
            ? 0
            : MemberRoles
                .Present(_cluster)
                .Select(Dealer.IdOf)
                .TakeWhile(id => id != Self)
                .Count(id => Holds(id) || Deal.Finished.Contains(id));

    public override EntryStanding? Entry =>
        new(
            Phase: Claim.HasResult ? PoolPhase.Over
                : HasTrained ? PoolPhase.Training
                : null,
            IsLoading: Seconds is null && !Claim.HasResult && (Deal.Assignments.IsEmpty || !Assignment.Nodes.IsEmpty),
            OnlyJoins: !HasTrained && !HasSeenFolder
        );

    public override double? Seconds
    {
        get
        {
            lock (_gate)
                return platform.GetElapsedTime(0).TotalSeconds - _origin;
        }
    }

    private long Self => _cluster?.SelfUniqueAddress.Uid ?? 0;

    public void Amend(Func<Claim, Claim> change)
    {
        lock (_gate)
            Claim = change(Claim);
    }

    /// <summary>The lanes of some other members, the oldest first.</summary>
    public PeerAddress[] LanesOf(Func<long, bool> isWanted) =>
        [
            .. from member in _register?.Reached ?? []
            where MemberRoles.IsOfPool(member) && Dealer.IdOf(member) != Self && isWanted(Dealer.IdOf(member))
            select MemberRoles.LaneOf(member),
        ];

    /// <summary>Whether a member has nodes.</summary>
    public bool Holds(long member) => Deal.Assignments.GetValueOrDefault(member) is { Nodes.IsEmpty: false };

    /// <summary>The lanes of the other members that have some nodes, or had them before their last move.</summary>
    public PeerAddress[] HoldersOf(ImmutableArray<int> wanted) =>
        LanesOf(id =>
            new[] { _beforeMove, Deal }.Any(deal => deal.Assignments.GetValueOrDefault(id, Assignment.None).Nodes.Intersect(wanted).Any())
        );

    public override PoolReport Report() =>
        new(
            [.. Deal.Assignments.Values.Select(assignment => new PoolMember(assignment.Name, assignment.Nodes))],
            Deal.Changes,
            Seconds,
            Claim.HasResult
        )
        {
            Speed = Work.Meter.Speed,
            Time = _advanced is var (deal, time, _) && HoldersIn(deal).SetEquals(HoldersIn(Deal)) ? time : null,
            HasLateRound = Work.IsLate(WorkKind.LocalRound, Timeouts.HungGradient.TotalSeconds, AbsencePolicy.HungFactor),
        };

    public override bool Outdates(Assignment assignment) => !Claim.HasResult && (assignment != Assignment || Finisher is not null);

    /// <summary>A spare takes no part in sums.</summary>
    public override MemberRoles RolesOf(Member member, MemberRoles own)
    {
        Assignment assignment = Deal.Assignments.GetValueOrDefault(Dealer.IdOf(member), Assignment.None);
        return own with { Nodes = assignment.Nodes, Incarnation = assignment.Incarnation, IsInSums = !assignment.Nodes.IsEmpty };
    }

    public override void Advance(SumRound round, double time, double unit, double? seconds = null)
    {
        lock (_gate)
        {
            Claim = Claim with { Progress = Math.Max(Claim.Progress, time) };
            HasTrained |= time > 0;
            if (!HoldersIn(Deal).SetEquals(round.Members.Select(member => (member.Name, member.Incarnation))))
                return;
            double now = platform.GetElapsedTime(0).TotalSeconds;
            _origin = now - seconds ?? _origin ?? now;
            if (_advanced is var (before, then, at) && !HoldersIn(before).SetEquals(HoldersIn(Deal)))
            {
                PoolChange change = new(time, CauseOf(before, Deal), Math.Max(0, now - at - (time - then) * unit))
                {
                    Until = now - _origin.Value,
                };
                Claim = Claim with { Change = new(HoldersIn(Deal).Max(holder => holder.Incarnation), change) };
            }
            _record.Train(Deal, now);
            _advanced = (Deal, time, now);
        }
    }

    public override void Follow(ICluster cluster, AbsenceRegister register)
    {
        lock (_gate)
        {
            // The deal of another part of the pool means nothing in this one.
            if (_cluster != cluster)
                (_cluster, _dealer, _told, _record, Deal, Claim) = (cluster, null, default, new(), Deal.None, Claim with { Change = null });
            _register = register;
            SkipPause();
            Member? oldest = register.Reached.FirstOrDefault(MemberRoles.IsOfPool);
            if (cluster.SelfMember.Status != MemberStatus.Up || oldest is null)
                return;
            Claim = Claim with { Speed = Work.Meter.Speed };
            if (oldest.UniqueAddress == cluster.SelfUniqueAddress)
                DealOut(cluster, register);
            else
                TellClaim(oldest.Address);
        }
    }

    public override bool Heard(string line, Address sender)
    {
        if (!line.StartsWith(Word, StringComparison.Ordinal))
            return false;
        Message message = JsonSerializer.Deserialize<Message>(line.AsSpan(Word.Length))!;
        lock (_gate)
        {
            if (_cluster?.State.Members.Any(member => Dealer.IdOf(member) == message.From) != true)
                return true;
            if (message.Deal is { } deal && deal.IsLater(Deal.Version, Deal.Dealer))
                Take(deal);
            bool isKnown = (message.Version, message.Dealer) == (Deal.Version, Deal.Dealer);
            bool isOutdated = Deal.IsLater(message.Version, message.Dealer);
            // A new dealer must first learn of a later deal, which a member sends in answer to an earlier one.
            if (message.Claim is { } other && (isKnown || isOutdated))
                (_dealer ??= new(nodes, _cluster, platform, _record)).Hear(message.From, other);
            if (!isKnown)
                Send(sender, deal: Deal);
        }
        return true;
    }

    private static HashSet<(string Name, uint Incarnation)> HoldersIn(Deal deal) =>
        [
            .. deal
                .Assignments.Values.Where(assignment => !assignment.Nodes.IsEmpty)
                .Select(assignment => (assignment.Name, assignment.Incarnation)),
        ];

    private static string CauseOf(Deal before, Deal after)
    {
        string[] causes = [.. Only(before, after, "went"), .. Only(after, before, "came")];
        return causes.Length == 0 ? "nodes moved" : string.Join(", ", causes);

        static IEnumerable<string> Only(Deal one, Deal other, string verb) =>
            IdsIn(one).Except(IdsIn(other)).Select(id => one.Assignments[id].Name).ToArray() is [_, ..] names
                ? [$"{Core.WordList.Of(names, 4)} {verb}"]
                : [];

        static IEnumerable<long> IdsIn(Deal deal) => deal.Assignments.Where(each => !each.Value.Nodes.IsEmpty).Select(each => each.Key);
    }

    /// <summary>The seconds of a pause are no cost of a change.</summary>
    private void SkipPause()
    {
        double now = platform.GetElapsedTime(0).TotalSeconds;
        if (IsPaused() && _advanced is var (deal, time, at))
            _advanced = (deal, time, Math.Min(now, at + now - _followedAt));
        _followedAt = now;
    }

    private Claim WithWork() => Claim with { Running = Work.Running(), Usual = Work.Usual() };

    private void DealOut(ICluster cluster, AbsenceRegister register)
    {
        _dealer ??= new(nodes, cluster, platform, _record);
        _dealer.Hear(Self, WithWork());
        if (_dealer.Consider(Deal, register) is not { } next)
            return;
        Take(next);
        foreach (Member member in register.Reached.Where(member => member.UniqueAddress != cluster.SelfUniqueAddress))
            Send(member.Address, deal: next);
    }

    private void TellClaim(Address dealer)
    {
        double now = platform.GetElapsedTime(0).TotalSeconds;
        bool isNews = dealer != _told.Dealer || Claim with { Progress = 0 } != _told.Claim! with { Progress = 0 };
        if (!isNews && now < _told.At + Again)
            return;
        _told = (dealer, Claim, now);
        Send(dealer, WithWork());
    }

    private void Take(Deal next)
    {
        Deal before = Deal;
        if (!HoldersIn(before).SetEquals(HoldersIn(next)))
            _beforeMove = before;
        Deal = next;
        _record.Follow(next, platform.GetElapsedTime(0).TotalSeconds);
        // The others train on, so a spare cannot tell what a later change has cost.
        if (Assignment.Nodes.IsEmpty)
            _advanced = null;
        Work.Meter.Hold(Assignment.Nodes.Length);
        heard(before, next);
        Interlocked.Exchange(ref _changed, new(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();
    }

    private void Send(Address to, Claim? own = null, Deal? deal = null) =>
        NodeLine.Send(_cluster!, to, Word + JsonSerializer.Serialize(new Message(Self, Deal.Version, Deal.Dealer, own, deal)));

    /// <summary>A claim or a deal, with the version of the sender's deal.</summary>
    private sealed record Message(long From, uint Version, long Dealer, Claim? Claim, Deal? Deal);
}
