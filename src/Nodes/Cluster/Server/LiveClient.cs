using Gossip.Core;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>
/// A client in real time. It takes one model after another, and keeps what it has made of it until the server says that it is
/// settled; whoever holds the server then gets it, as often as it takes.
/// </summary>
internal sealed class LiveClient
{
    private const double FirstSilence = 0.25, LongestSilence = 4;
    private readonly LiveFederation _all;
    private readonly ServerMessageWriter _mail;
    private readonly Action<int, long, double[]> _compute;
    private readonly double[] _slot;
    private readonly ClientControl? _control;
    private Stage _stage = Stage.Waiting;
    private ulong _term;
    private int _server = -1;
    private long _round = -1, _base;
    private double _due, _deliveredAt, _sentAt = double.NegativeInfinity, _silence = FirstSilence;
    private RoundTrip _trip;
    private bool _isRepeated;

    /// <summary>A client that knows of nothing yet; <paramref name="compute"/> is told to make a difference of the model in its place, in a numbered local round. What the client keeps from round to round follows the padded model there.</summary>
    public LiveClient(int id, LiveFederation all, ServerMessageWriter mail, Action<int, long, double[]> compute)
    {
        (Id, _all, _mail, _compute) = (id, all, mail, compute);
        _trip = all.NewRoundTrip();
        int length = Padding.Of(all.Federation.Dimension);
        _slot = new double[length + all.Federation.Method.Local.MemoryLength(length)];
        _control = ServerControl.IsIn(all.Federation) ? new(_slot, all.Federation.Dimension) : null;
    }

    private enum Stage
    {
        Waiting,
        Computing,
        Resting,
        Delivering,
        Lost,
    }

    /// <summary>Its number.</summary>
    public int Id { get; }

    /// <summary>Local rounds that it has done.</summary>
    public long Done { get; private set; }

    /// <summary>Updates that it has sent again.</summary>
    public long Resends { get; private set; }

    /// <summary>How long the server takes to settle an update, in seconds, smoothed; 0 before the first.</summary>
    public double SettleSeconds { get; private set; }

    /// <summary>Told every update that is settled.</summary>
    public Action<int, long>? Settled { get; init; }

    /// <summary>Its part in secure sums; null where updates are sent as they are.</summary>
    public SecureUpdate? Secure { get; init; }

    /// <summary>Somebody holds the server.</summary>
    public void Meet(ulong term, int server, double now)
    {
        // a later holder may have come and gone without this one hearing of it, which would then wait for this client for ever
        if (term < _term) _mail.Send(EdgeMessageKind.Deny, server, term, _term);
        if (term < _term || (term == _term && server == _server)) return;
        (_term, _server) = (term, server);
        // whatever the last one was told has to be told again
        (_sentAt, _isRepeated) = (double.NegativeInfinity, true);
        _trip.Answered();
        _silence = FirstSilence;
        Beat(now);
    }

    /// <summary>A message of the server.</summary>
    public void Receive(in EdgeHeader header, ReadOnlySpan<double> vector, double now)
    {
        if (header.Epoch < _term) return;
        Meet(header.Epoch, header.From, now);
        if (header.Sequence < _round || _stage == Stage.Computing) return;
        if (header.Kind == EdgeMessageKind.SecureQuestion)
        {
            if (_stage != Stage.Delivering || header.Sequence != _round) return;
            _silence = FirstSilence;
            Secure?.Answer(header, vector, _slot.AsSpan(0, Padding.Of(_all.Federation.Dimension)));
        }
        else if (header.Kind == EdgeMessageKind.Done)
        {
            Answered(now);
            (_round, _stage) = (header.Sequence, Stage.Waiting);
        }
        else if (header.Sequence > _round && header.Kind == EdgeMessageKind.Model && vector.Length == _all.Federation.Dimension + ServerControl.AfterModel(_all.Federation))
        {
            Answered(now);
            Begin(header, vector, now);
        }
        else if (header.Sequence > _round && header.Kind == EdgeMessageKind.Model && vector.IsEmpty)
        {
            // the replica here has not got the version that the server referred to, so the model itself has to come
            Answered(now);
            _stage = Stage.Waiting;
            Send(EdgeMessageKind.Ready, [], now);
        }
    }

    /// <summary>The difference is in its place.</summary>
    public void Computed(double now)
    {
        Done++;
        _stage = Stage.Resting;
        Beat(now);
    }

    /// <summary>Whoever computed for it has gone.</summary>
    public void Abandon()
    {
        if (_stage != Stage.Computing) return;
        _stage = Stage.Waiting;
        _control?.Forget();
        _round--; // it has not had this model
    }

    /// <summary>To be called often.</summary>
    public void Beat(double now)
    {
        if (_stage == Stage.Resting && now >= _due) Deliver(now);
        if (_server < 0) return;
        switch (_stage)
        {
            // A secure sum waits for all clients, so its end times no round trip. Its offer has no vector, and is cheap to repeat.
            case Stage.Delivering when Secure is not null:
                if (now < _sentAt + _silence) break;
                if (double.IsFinite(_sentAt))
                {
                    _silence = Math.Min(LongestSilence, 2 * _silence);
                    Resends++;
                }
                Send(EdgeMessageKind.Update, [], now);
                break;
            case Stage.Delivering when now >= _sentAt + _trip.Deadline:
                if (double.IsFinite(_sentAt))
                {
                    _trip.Missed();
                    Resends++;
                }
                _isRepeated |= double.IsFinite(_sentAt);
                Send(EdgeMessageKind.Update, _control is not null ? _control.Update() : _slot.AsSpan(0, _all.Federation.Dimension), now);
                break;
            case Stage.Lost when now >= _due && now >= _sentAt + _trip.Deadline:
                Send(EdgeMessageKind.Ready, [], now);
                break;
            case Stage.Waiting when now >= _sentAt + _silence:
                _silence = Math.Min(LongestSilence, 2 * _silence);
                Send(EdgeMessageKind.Ready, [], now);
                break;
        }
    }

    private void Begin(in EdgeHeader header, ReadOnlySpan<double> vector, double now)
    {
        (_round, _base) = (header.Sequence, (long)header.Era);
        bool isLost = _all.Draw(Id, _round).IsLost;
        _due = now + header.Time;
        _sentAt = double.NegativeInfinity;
        _stage = isLost ? Stage.Lost : Stage.Computing;
        if (isLost) return;
        vector[.._all.Federation.Dimension].CopyTo(_slot);
        _control?.Begin(_round, vector[_all.Federation.Dimension..]);
        _compute(Id, _round, _slot);
    }

    private void Deliver(double now)
    {
        (_stage, _deliveredAt) = (Stage.Delivering, now);
        (_sentAt, _isRepeated) = (double.NegativeInfinity, false);
    }

    private void Answered(double now)
    {
        if (_stage == Stage.Delivering)
        {
            if (Secure is null && double.IsFinite(_sentAt)) _trip.Take(now - _sentAt, _isRepeated);
            // a measured round includes its resends
            SettleSeconds = _all.IsMeasured ? SettleSeconds + (now - _deliveredAt - SettleSeconds) / 8 : _trip.Measured;
            Settled?.Invoke(Id, _round);
        }
        (_sentAt, _silence) = (now, FirstSilence);
    }

    private void Send(EdgeMessageKind kind, ReadOnlySpan<double> vector, double now)
    {
        _sentAt = now;
        _mail.Send(kind, Id, _server, _term, _base, _round, 0, vector);
    }
}
