using System.Collections.Concurrent;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>
/// How a process gets into the cluster, as a state machine: it is told who says what and when, in seconds, and knows no clock, thread or socket.
/// It joins the first member that it hears. Where nobody is one, the lowest address of those that may begins: seeds, each in its turn,
/// whoever is asked for the way in as if it were one, and whoever has been a member before. Members go on asking: two clusters of one experiment that find each other
/// become one, the smaller joining the larger.
/// </summary>
/// <remarks>
/// Members never again talk to a life that they have expelled, and it need not know. So a life has one way in, and where that fails the process
/// begins a new one; and processes outside its cluster that listen and never answer count as another cluster.
/// </remarks>
/// <param name="self">The process's address.</param>
/// <param name="digest">The digest of its experiment.</param>
/// <param name="seeds">The seeds that it was given, in order.</param>
/// <param name="known">These and all others that it has met.</param>
/// <param name="wasMember">Whether it has been a member in an earlier life.</param>
/// <param name="membership">Its place in a cluster.</param>
internal sealed class Admission(string self, string digest, IReadOnlyList<string> seeds, IReadOnlyCollection<string> known, bool wasMember, IMembership membership)
{
    private const double AskEvery = 0.5, AskAsMemberEvery = 5, Fresh = 5, JoinPatience = 10;

    /// <summary>How long the first seed waits for those that it does not hear before it begins, and how much longer each further one.</summary>
    private const double Turn = 2.5, NextTurn = 10;

    private readonly ConcurrentDictionary<string, (JoinProbe Greeting, double At)> _heard = [];

    /// <summary>Where somebody listens who owes an answer: since when, and when it was seen last.</summary>
    private readonly ConcurrentDictionary<string, (double Since, double At)> _silent = [];
    private double _began = double.NaN, _askedAt = double.NegativeInfinity, _joinedAt, _outsideSince = double.NaN;

    private double _beatAt = double.NaN;

    /// <summary>The member that it has asked to let it in.</summary>
    private string? _door;
    private bool _isAsked, _isIn, _isOver;

    /// <summary>Whether anybody has been heard.</summary>
    public bool HasHeard => !_heard.IsEmpty;

    /// <summary>Seconds for which a member must stay unreachable before it is expelled. Nobody is admitted meanwhile.</summary>
    public double StableAfter { get; init; } = Timeouts.LeastUnreachable.TotalSeconds;

    /// <summary>Seconds for which it may stand still, and go on in the same life.</summary>
    public double ForgivenFor { get; init; } = double.PositiveInfinity;

    /// <summary>Whether each process may begin alone, as in a pool, after a short look for the others.</summary>
    public bool PartsGoOn { get; init; }

    /// <summary>Whether it asks often even as a member, as in a pool that has yet to train.</summary>
    public bool IsEager { get; set; }

    /// <summary>Whether its part of a pool has yet to train. It then joins a part that does, which need not stand still for that.</summary>
    public bool IsLoading { get; set; }

    /// <summary>Whether it may only join others, because it cannot tell yet whether its run is the right one.</summary>
    public bool OnlyJoins { get; set; }

    /// <summary>Whether it has asked a member to let it in.</summary>
    public bool HasDoor => _door is not null;

    /// <summary>A new life does not help where the other process hangs, so each further one waits twice as long.</summary>
    private double Mute => Math.ScaleB(Timeouts.LeastMute.TotalSeconds, membership.UnansweredLives);

    private bool MayBegin => !OnlyJoins && (PartsGoOn || wasMember || _isAsked || seeds.Count == 0 || seeds.Contains(self));

    /// <summary>To be called several times a second; true where it is time to ask those whom it <see cref="Asks"/>.</summary>
    public bool Beat(double now)
    {
        if (double.IsNaN(_began)) _began = now;
        if (_isOver) return false;
        _isIn |= membership.IsMember;
        if (HasOverslept(now)) Rejoin("this process has stood still for so long that the cluster may have gone on without it; rejoining");
        else if (IsLeftOutside(now)) Rejoin("this process is not admitted, although it has asked long ago; rejoining");
        else if (!_isIn) Enter(now);
        else if (membership.IsMember) RejoinIfUnanswered(now);
        if (now < _askedAt + (membership.IsMember && !IsEager ? AskAsMemberEvery : AskEvery)) return false;
        _askedAt = now;
        return true;
    }

    /// <summary>Whether an address is one to ask for the way in.</summary>
    public bool Asks(string address) => address != self && !(membership.IsMember && membership.Knows(address));

    /// <summary>What it says of itself.</summary>
    public JoinProbe Introduce(bool isQuestion) => new(isQuestion, digest, self, membership.IsMember ? membership.Leader : "", Math.Max(membership.Members, _isIn ? 1 : 0), MayBegin);

    /// <summary>Somebody is at an address, and has not answered yet.</summary>
    public void Sees(string address, double now)
    {
        bool isStillSilent = _silent.TryGetValue(address, out (double Since, double At) seen) && IsRecent(seen.At, now);
        _silent[address] = (isStillSilent && membership.IsMember ? seen.Since : now, now);
    }

    /// <summary>A process has spoken, of whatever experiment.</summary>
    public void EndSilence(string address) => _silent.TryRemove(address, out _);

    /// <summary>Another process of the experiment has said something of itself.</summary>
    public void Hear(JoinProbe other, double now)
    {
        _isAsked |= other.IsQuestion;
        _heard[other.Self] = (other, now);
        EndSilence(other.Self);
        if (!other.IsMember || _isOver) return;
        if (membership.IsMember)
        {
            if (other.Leader != membership.Leader && !membership.Knows(other.Self) && Yields(other)) Rejoin($"joining the larger part of the cluster at {other.Self}");
        }
        else if (!_isIn && _door is null)
        {
            (_door, _joinedAt) = (other.Self, now);
            membership.Join(other.Self);
        }
    }

    /// <summary>
    /// Whether a life that has taken its one way in has been no member for longer than any admission takes. A member may answer its greetings and
    /// never admit it, or it may have been expelled without hearing of its removal.
    /// </summary>
    private bool IsLeftOutside(double now)
    {
        if (membership.IsMember || (!_isIn && _door is null)) _outsideSince = double.NaN;
        else if (double.IsNaN(_outsideSince)) _outsideSince = now;
        return now > _outsideSince + 3 * (JoinPatience + StableAfter);
    }

    /// <summary>
    /// Whether the others have missed the process while it stood still. They may have expelled it, which Akka would take many seconds to
    /// find out. If not, Akka takes it back only when all who missed it say so, and one of them may be silent by now.
    /// </summary>
    private bool HasOverslept(double now)
    {
        bool hasStoodStill = now > _beatAt + ForgivenFor;
        _beatAt = now;
        return hasStoodStill && membership is { IsMember: true, Members: > 1 };
    }

    private void RejoinIfUnanswered(double now)
    {
        (double Since, double At)[] silent = [.. _silent.Where(other => Asks(other.Key) && IsRecent(other.Value.At, now)).Select(other => other.Value)];
        if (silent.Length == 0 && now > _began + Mute) membership.UnansweredLives = 0;
        if (silent.Count(other => other.At >= other.Since + Mute) < membership.Members) return;
        membership.UnansweredLives++;
        Rejoin("other processes listen but do not answer; rejoining");
    }

    /// <summary>Whether a process was seen in a member's last rounds of questions. On a busy machine, some rounds may miss it.</summary>
    private static bool IsRecent(double seenAt, double now) => now < seenAt + 5 * AskAsMemberEvery;

    private void Enter(double now)
    {
        JoinProbe[] heard = [.. Heard(now)];
        if (_door is not null)
        {
            if (!IsAwaited(now) && !heard.Any(CanAdmit)) Rejoin("no answer from the process that was to admit this one; rejoining");
        }
        else if (MayBegin && IsTurn(now) && heard.All(other => other.Members == 0 && (!other.MayBegin || string.CompareOrdinal(self, other.Self) < 0)))
        {
            _isIn = true;
            membership.Begin();
        }
    }

    /// <summary>Once it is among the members, any of them can make it one.</summary>
    private bool CanAdmit(JoinProbe other) => other.IsMember && (membership.IsJoining ? membership.Reaches(other.Self) : other.Self == _door);

    /// <summary>Whether somebody is about to let it in. Who was asked may have died since, or have begun anew.</summary>
    private bool IsAwaited(double now) => now < _joinedAt + JoinPatience && !Heard(now).Any(other => other.Self == _door && !other.IsMember);

    /// <summary>
    /// Whether there is nobody to wait for any more. Where all start at once, their names may be found by and by, and each would begin a cluster of
    /// its own; whoever comes back from one knows the others' addresses and need not wait for names.
    /// </summary>
    private bool IsTurn(double now)
    {
        if (!PartsGoOn && known.All(address => address == self || Heard(now).Any(other => other.Self == address))) return true;
        double turn = _began + Turn + (wasMember || PartsGoOn ? 0 : seeds.TakeWhile(seed => seed != self).Count() * NextTurn);
        return now > turn && (now > turn + JoinPatience || !_silent.Any(other => now < other.Value.At + Fresh && !_heard.ContainsKey(other.Key)));
    }

    private IEnumerable<JoinProbe> Heard(double now) => _heard.Values.Where(h => now < h.At + Fresh).Select(h => h.Greeting);

    private bool Yields(JoinProbe other) =>
        IsLoading != other.IsLoading ? IsLoading
        : membership.Members != other.Members ? membership.Members < other.Members
        : string.CompareOrdinal(membership.Leader, other.Leader) > 0;

    private void Rejoin(string why)
    {
        _isOver = true;
        membership.Rejoin(why);
    }
}
