using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>
/// Brings versions of the server's state, one at a time, to two other members, the keepers. What a version says is told to
/// nobody before two keep it. The keepers are the oldest members at first. Now and then, and when a keeper is late, a version also
/// goes to a spare member. The first two that answer are the keepers from then on, so one slow link does not slow all clients.
/// A keeper of the version before gets only the change. All others get the whole state, and so does a keeper that has not answered in time.
/// </summary>
internal sealed class Replication(ulong term, ServerMessageWriter mail, RoundTrip trip)
{
    private const int Copies = 2;

    /// <summary>One of so many versions goes to a spare member, although no keeper is late.</summary>
    private const int TrialEvery = 32;
    private readonly Dictionary<(int Seat, uint Incarnation), long> _kept = [];

    /// <summary>The other members that can be reached: the keepers, then the spare ones.</summary>
    private MemberEntry[] _members = [];
    private int _trials;
    private RoundTrip _trip = trip;
    private long _version;
    private double _sentAt;
    private bool _isRepeated;

    /// <summary>Whether a version is on its way.</summary>
    public bool IsUnderWay { get; private set; }

    /// <summary>Whether enough members keep the version on its way.</summary>
    public bool IsDone => IsUnderWay && _members.Count(IsKept) >= Keepers.Length;

    /// <summary>How long it takes, in seconds.</summary>
    public double Seconds => _trip.Mean;

    /// <summary>States sent again.</summary>
    public long Resends { get; private set; }

    private ReadOnlySpan<MemberEntry> Keepers => _members.AsSpan(0, Math.Min(Copies, _members.Length));

    /// <summary>The members have changed; true where a state has to be brought to somebody new.</summary>
    public bool See(MemberList roll, ReadOnlySpan<double> underWay)
    {
        HashSet<(int, uint)> before = [.. _members.Take(Copies).Select(KeyOf)];
        _members = [.. roll.Members.Where(m => m.Seat != mail.Seat && m is { IsReachable: true, IsLeaving: false }).OrderBy(m => !before.Contains(KeyOf(m)))];
        bool isNew = !before.IsSupersetOf(_members.Take(Copies).Select(KeyOf));
        if (isNew && IsUnderWay) Send(underWay);
        return isNew && !IsUnderWay;
    }

    /// <summary>Whether a client's process is another member, and keeps exactly this version.</summary>
    public bool IsKeptBeside(int client, long version) => Array.Exists(_members, member => VersionAt(member) == version && member.Clients.Contains(client));

    /// <summary>Begins to bring a version. <paramref name="change"/> leads to it from the version <paramref name="from"/>, which is 0 where there is none.</summary>
    public void Begin(long version, ReadOnlySpan<double> state, long from, ReadOnlySpan<double> change, double now)
    {
        (IsUnderWay, _version, _sentAt, _isRepeated) = (true, version, now, false);
        foreach (MemberEntry keeper in Keepers)
        {
            bool takesChange = VersionAt(keeper) == from && change.Length < state.Length;
            mail.Send(EdgeMessageKind.State, keeper.Seat, term, takesChange ? (ulong)from : 0, version, takesChange ? change : state);
        }
        if (version % TrialEvery == 0) SendToSpare(state);
    }

    /// <summary>The version is where it ought to be.</summary>
    public void End(double now)
    {
        IsUnderWay = false;
        if (_members.Length > 0) _trip.Take(now - _sentAt, _isRepeated);
        if (!_members.Take(Copies).All(IsKept)) _members = [.. _members.OrderBy(member => !IsKept(member))];
    }

    /// <summary>A member keeps a version.</summary>
    public void Stored(in EdgeHeader header)
    {
        (int, uint) keeper = (header.From, (uint)header.Era);
        _kept[keeper] = Math.Max(header.Sequence, _kept.GetValueOrDefault(keeper));
    }

    /// <summary>Sends again what has not been answered for long.</summary>
    public void Beat(ReadOnlySpan<double> underWay, double now)
    {
        if (!IsUnderWay || now < _sentAt + _trip.Deadline) return;
        _trip.Missed();
        (_sentAt, _isRepeated) = (now, true);
        Resends++;
        Send(underWay);
        SendToSpare(underWay);
    }

    private static (int, uint) KeyOf(MemberEntry member) => (member.Seat, member.Incarnation);

    private long VersionAt(MemberEntry member) => _kept.GetValueOrDefault(KeyOf(member), -1);

    private bool IsKept(MemberEntry keeper) => VersionAt(keeper) >= _version;

    /// <summary>The spare members take turns.</summary>
    private void SendToSpare(ReadOnlySpan<double> state)
    {
        if (_members.Length <= Copies) return;
        _trials = (_trials + 1) % (_members.Length - Copies);
        mail.Send(EdgeMessageKind.State, _members[Copies + _trials].Seat, term, 0, _version, state);
    }

    private void Send(ReadOnlySpan<double> state)
    {
        foreach (MemberEntry keeper in Keepers)
            if (!IsKept(keeper)) mail.Send(EdgeMessageKind.State, keeper.Seat, term, 0, _version, state);
    }
}
