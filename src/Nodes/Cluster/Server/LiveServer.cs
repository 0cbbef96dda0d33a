using Gossip.Nodes.Cluster.Reports;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>
/// A process's part in there being one server: the oldest member holds it, in a term that is greater than every one before. It
/// asks the others for their promises, takes the newest state that they keep, and holds the server until somebody older, or
/// somebody with a greater term, is heard of.
/// </summary>
internal sealed class LiveServer(LiveFederation all, Replica own, ServerMessageWriter mail, LeaderCallbacks calls) : IDisposable
{
    private const double RestSeconds = 1;
    private MemberList _roll = MemberList.Empty;
    private LeaderElection? _candidacy;
    private ulong _heard;
    private double _restsUntil = double.NegativeInfinity;

    /// <summary>Whether the server belongs here, as far as can be seen from here.</summary>
    private bool IsDue => _roll.HasMajority(all.Federation.Clients) && _roll.Holder?.Seat == mail.Seat;

    /// <summary>The server, while it is held here.</summary>
    public LeadingServer? Held { get; private set; }

    /// <summary>The term in which it is held here; 0 where it is not.</summary>
    public ulong Term { get; private set; }

    /// <summary>Whether parts may each have a server. A newcomer may then bring a better state, so each causes an election.</summary>
    public bool PartsGoOn { get; set; }

    /// <summary>The members have changed.</summary>
    public void See(MemberList roll, double now)
    {
        bool hasNewcomer = roll.Members.ExceptBy(_roll.Members.Select(LifeOf), LifeOf).Any();
        _roll = roll;
        if (!IsDue || (PartsGoOn && hasNewcomer)) Leave();
        else Held?.See(roll, now);
        Beat(now);
    }

    /// <summary>A message for the server, or for who wants to hold it.</summary>
    public void Receive(in EdgeHeader header, ReadOnlySpan<double> vector, double now)
    {
        switch (header.Kind)
        {
            case EdgeMessageKind.Promise when _candidacy?.Term == header.Epoch:
                _candidacy.Promise(header, vector);
                Beat(now);
                break;
            case EdgeMessageKind.Announce:
                _heard = Math.Max(_heard, header.Epoch);
                if (Held is not null && _heard > Term) Rest(now);
                break;
            case EdgeMessageKind.Deny:
                _heard = Math.Max(_heard, header.Era);
                if (_candidacy?.Term == header.Epoch) _candidacy = null;
                if (Held is not null && Term == header.Epoch) Rest(now);
                break;
            case EdgeMessageKind.Update or EdgeMessageKind.Ready or EdgeMessageKind.Stored or EdgeMessageKind.SecureAnswer:
                Held?.Receive(header, vector, now);
                break;
        }
    }

    /// <summary>To be called often.</summary>
    public void Beat(double now)
    {
        if (Held is not null)
        {
            if (own.Promised > Term) Leave(); // another is on its way to hold it
            else Held.Beat(_roll, now);
            return;
        }
        if (!IsDue || now < _restsUntil) return;
        if (_candidacy is null || own.Promised > _candidacy.Term)
        {
            ulong term = Terms.After(Math.Max(own.Promised, _heard), mail.Seat, own.Incarnation);
            if (!own.Promise(term, mail.Seat)) return;
            _candidacy = new(term, all.Federation.Clients, own, mail, now) { PartsGoOn = PartsGoOn };
        }
        if (_candidacy.IsEnough(_roll, now)) Take(now);
        else _candidacy.Beat(_roll, now);
    }

    /// <inheritdoc/>
    public void Dispose() => Leave();

    private static (int Seat, uint Incarnation) LifeOf(MemberEntry member) => (member.Seat, member.Incarnation);

    private void Take(double now)
    {
        (Term, Held) = (_candidacy!.Term, new(all, _candidacy, own, mail, calls));
        _candidacy = null;
        calls.Notice($"hosts the server in term {Terms.Number(Term)}, after {Held.State.Rounds} rounds");
        Held.See(_roll, now);
    }

    /// <summary>Somebody else holds it, or is about to.</summary>
    private void Rest(double now)
    {
        Leave();
        _restsUntil = now + RestSeconds;
    }

    private void Leave()
    {
        if (Held is not null) calls.Notice($"no longer hosts the server");
        Held?.Dispose();
        (Held, Term, _candidacy) = (null, 0, null);
    }
}
