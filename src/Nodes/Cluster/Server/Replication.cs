using Gossip.Nodes.Live;
using Gossip.Nodes.Wire;

namespace Gossip.Nodes.Federated.Live;

/// <summary>
/// Brings versions of the server's state, one at a time, to the two oldest other members. What a version says is told to
/// nobody before both keep it.
/// </summary>
internal sealed class Replication(ulong term, ServerMessageWriter mail)
{
    private const int Copies = 2;
    private readonly Dictionary<(int Seat, uint Incarnation), long> _kept = [];
    private MemberEntry[] _keepers = [];
    private RoundTrip _trip = new(0.1, 0.05);
    private long _version;
    private double _sentAt;
    private bool _isRepeated;

    /// <summary>Whether a version is on its way.</summary>
    public bool IsUnderWay { get; private set; }

    /// <summary>Whether all that are to keep the version on its way do.</summary>
    public bool IsDone => IsUnderWay && _keepers.All(IsKept);

    /// <summary>How long it takes, in seconds.</summary>
    public double Seconds => _trip.Mean;

    /// <summary>States sent again.</summary>
    public long Resends { get; private set; }

    /// <summary>The members have changed; true where a state has to be brought to somebody new.</summary>
    public bool See(MemberList roll, ReadOnlySpan<double> underWay)
    {
        MemberEntry[] keepers = [.. roll.Members.Where(m => m.Seat != mail.Seat && m is { IsReachable: true, IsLeaving: false }).Take(Copies)];
        bool isNew = keepers.Any(k => !_keepers.Any(old => old.Seat == k.Seat && old.Incarnation == k.Incarnation));
        _keepers = keepers;
        if (isNew && IsUnderWay) Send(underWay);
        return isNew && !IsUnderWay;
    }

    /// <summary>Begins to bring a version.</summary>
    public void Begin(long version, ReadOnlySpan<double> state, double now)
    {
        (IsUnderWay, _version, _sentAt, _isRepeated) = (true, version, now, false);
        Send(state);
    }

    /// <summary>The version is where it ought to be.</summary>
    public void End(double now)
    {
        IsUnderWay = false;
        if (_keepers.Length > 0 && !_isRepeated) _trip.Learn(now - _sentAt);
        _trip.Answered();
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
    }

    private bool IsKept(MemberEntry keeper) => _kept.GetValueOrDefault((keeper.Seat, keeper.Incarnation), -1) >= _version;

    private void Send(ReadOnlySpan<double> state)
    {
        foreach (MemberEntry keeper in _keepers)
            if (!IsKept(keeper)) mail.Send(EdgeMessageKind.State, keeper.Seat, term, 0, _version, state);
    }
}
