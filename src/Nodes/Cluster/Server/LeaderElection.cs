using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>
/// A process on its way to hold the server: it asks all members for their promise not to listen to earlier terms, and for the
/// newest state that they keep. Of two that ask for the same term one at most gets enough promises, since those of most clients' processes are needed.
/// </summary>
internal sealed class LeaderElection
{
    private const double AskSeconds = 0.25;
    private readonly HashSet<int> _promised = [];
    private readonly ServerMessageWriter _mail;
    private readonly int _clients;
    private readonly double _began;
    private double[]? _state;
    private double _askedAt = double.NegativeInfinity;

    /// <summary>Begins with what the process itself keeps; there are so many clients in all.</summary>
    public LeaderElection(ulong term, int clients, Replica own, ServerMessageWriter mail, double now)
    {
        (Term, _clients, _mail, _began) = (term, clients, mail, now);
        (OfTerm, Version) = (own.Term, own.Version);
        if (own.Term > 0) _state = own.State.ToArray();
    }

    /// <summary>Whether parts may each have had a server. The state with the most versions then wins, and all members are heard.</summary>
    public bool PartsGoOn { get; init; }

    /// <summary>The term asked for.</summary>
    public ulong Term { get; }

    /// <summary>The term of the newest state found; 0 where there is none.</summary>
    public ulong OfTerm { get; private set; }

    /// <summary>The version of the newest state found.</summary>
    public long Version { get; private set; }

    /// <summary>The newest state found; null where there is none.</summary>
    public double[]? State => _state;

    /// <summary>A member has promised.</summary>
    public void Promise(in EdgeHeader header, ReadOnlySpan<double> vector)
    {
        _promised.Add(header.From);
        bool isNewer = PartsGoOn ? header.Sequence > Version : (header.Era, header.Sequence).CompareTo((OfTerm, Version)) > 0;
        if (vector.Length == 0 || !isNewer) return;
        (OfTerm, Version) = (header.Era, header.Sequence);
        _state = vector.ToArray();
    }

    /// <summary>Whether enough have promised: all that can be reached, or after a while a quorum.</summary>
    public bool IsEnough(MemberList roll, double now)
    {
        MemberEntry[] promised = [.. roll.Members.Where(m => m.Seat == _mail.Seat || _promised.Contains(m.Seat))];
        if (PartsGoOn) return promised.Sum(m => m.Clients.Length) == _clients;
        bool isLate = now > _began + Timeouts.Election.TotalSeconds;
        return promised.Length >= roll.Quorum && 2 * promised.Sum(m => m.Clients.Length) > _clients
            && (isLate || roll.Members.All(m => m.Seat == _mail.Seat || !m.IsReachable || _promised.Contains(m.Seat)));
    }

    /// <summary>Asks those that have not answered.</summary>
    public void Beat(MemberList roll, double now)
    {
        if (now < _askedAt + AskSeconds) return;
        _askedAt = now;
        foreach (MemberEntry member in roll.Members)
            if (member.Seat != _mail.Seat && !_promised.Contains(member.Seat)) _mail.Send(EdgeMessageKind.Ask, member.Seat, Term);
    }
}
