using Gossip.Nodes.Engines.Federated;
using Gossip.Nodes.Engines.Federated.Secure;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>
/// The secure sums of a leading server. Clients say that they have an update, and when all have, one sum follows. Nothing of it is replicated:
/// its keys end with the server's term.
/// </summary>
internal sealed class SecureRounds(Federation federation, ulong term, ServerMessageWriter mail)
{
    private const int Steps = 4;
    private readonly Dictionary<int, EdgeHeader> _offers = [];

    /// <summary>How long half of the clients took for each step of the last sum. Waiting for a lost answer must not lengthen the next wait.</summary>
    private readonly double?[] _usual = new double?[Steps];
    private SecureSum? _sum;
    private long _number, _asked = -1, _timed = -1;
    private double _began, _askedAt, _askAt, _patience;

    /// <summary>How long a sum takes, in seconds.</summary>
    public double Seconds { get; private set; } = SecureAggregation.Seconds(federation.Method.MostUpdates(federation.Clients));

    private long Question => Steps * _number + (int)_sum!.Step;

    /// <summary>The number of the sum, and the step, that a message is about.</summary>
    public static (ulong Sum, SecureStep Step) About(in EdgeHeader header) => (header.Era / Steps, (SecureStep)(header.Era % Steps));

    /// <summary>A client has an update. One that comes in the middle of a sum has to say so again.</summary>
    public void Offer(in EdgeHeader header)
    {
        if (_sum is null) _offers[header.From] = header;
    }

    public void Receive(in EdgeHeader header, ReadOnlySpan<double> answer)
    {
        if (_sum is not null && header.Epoch == term && (long)header.Era == Question) _sum.Receive(header.From, _sum.Step, answer);
    }

    /// <summary>Asks what is due. At the end of a sum it returns the offers that are done with, and their sum or null.</summary>
    public (EdgeHeader[] Offers, double[]? Sum)? Advance(ClientEntry[] lines, int atWork, ReadOnlySpan<double> model, double now)
    {
        if (_sum is null)
        {
            foreach (int client in _offers.Keys.Where(HasGone)) _offers.Remove(client);
            if (atWork == 0 || _offers.Count < atWork) return null;
            _sum = new(_offers.Keys, federation.Dimension, SecureAggregation.FormOfUpdates(model));
            (_began, _number) = (now, _number + 1);
        }
        _sum.Advance(HasGone);
        if (_sum.IsOver)
        {
            IEnumerable<int> done = _sum.Result is null ? _offers.Keys : _sum.Senders;
            (EdgeHeader[], double[]?) end = ([.. done.Select(client => _offers[client])], _sum.Result);
            // waiting for a dead client says nothing of the next sum
            (_sum, Seconds) = (null, Math.Clamp(now - _began, Seconds / 2, Seconds * 1.5));
            _offers.Clear();
            return end;
        }
        if (Question == _asked && Question != _timed && 2 * _sum.Awaited.Count() <= _offers.Count) (_timed, _usual[(int)_sum.Step]) = (Question, now - _askedAt);
        if (Question == _asked && now < _askAt) return null;
        (_patience, _askedAt) = Question == _asked ? (1.5 * _patience, _askedAt) : (Math.Max(0.05, 3 * _usual[(int)_sum.Step] ?? Seconds / 2), now);
        (_asked, _askAt) = (Question, now + _patience);
        foreach (int client in _sum.Awaited) mail.Send(EdgeMessageKind.SecureQuestion, mail.Seat, client, term, Question, _offers[client].Sequence, 0, _sum.Question(client));
        return null;

        bool HasGone(int client) => lines[client].Phase != ClientPhase.Out || lines[client].Assigned != _offers[client].Sequence;
    }
}
