using Gossip.Core;
using Gossip.Nodes.Federated.Secure;
using Gossip.Nodes.Wire;

namespace Gossip.Nodes.Federated.Live;

/// <summary>A live client's part in secure sums: it weighs and rounds its update, and answers the questions of the latest sum.</summary>
internal sealed class SecureUpdate(int id, Federation federation, SecureAggregation secure, ServerMessageWriter mail, Action<string> notice) : IDisposable
{
    private SecureClient? _client;
    private (ulong Term, ulong Sum) _of;
    private bool _hasWarned;

    public void Answer(in EdgeHeader question, ReadOnlySpan<double> words, ReadOnlySpan<double> update)
    {
        (ulong sum, SecureStep step) = SecureRounds.About(question);
        if (step == SecureStep.Keys && (question.Epoch, sum).CompareTo(_of) > 0)
        {
            _client?.Dispose();
            (_of, _client) = ((question.Epoch, sum), new(id, Encode(update)));
        }
        // an empty answer takes this client out of the sum
        if ((question.Epoch, sum) == _of) mail.Send(EdgeMessageKind.SecureAnswer, id, question.From, question.Epoch, (long)question.Era, question.Sequence, 0, _client?.Answer(step, words));
    }

    public void Dispose() => _client?.Dispose();

    private uint[] Encode(ReadOnlySpan<double> update)
    {
        double share = federation.Weights[0][id] / federation.Weights[0].Max();
        double[] u = [.. update[..federation.Dimension].ToArray().Select(each => share * each)];
        // the server cannot clip what it does not see, and rounding must not lengthen the update beyond the clip
        if (federation.Method.Privacy is { } privacy) Clipping.Shorten(u, Math.Max(0, share * privacy.Clip - Math.Sqrt(u.Length) * secure.Rounding));
        if (!_hasWarned && (_hasWarned = !u.All(each => Math.Abs(each) <= secure.Range)))
            notice(FormattableString.Invariant($"note: an update of client {id} has numbers beyond ±{secure.Range}, which are cut off; if that client is honest, raise exchange.range"));
        return [.. u.Select(secure.Encode)];
    }
}
