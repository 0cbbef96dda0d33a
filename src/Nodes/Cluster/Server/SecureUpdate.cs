using Gossip.Core;
using Gossip.Nodes.Engines.Federated;
using Gossip.Nodes.Engines.Federated.Secure;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>A live client's part in secure sums: it weighs its update, and answers the questions of the latest sum.</summary>
internal sealed class SecureUpdate(int id, Federation federation, ServerMessageWriter mail) : IDisposable
{
    private SecureClient? _client;
    private (ulong Term, ulong Sum) _of;

    public void Answer(in EdgeHeader question, ReadOnlySpan<double> words, ReadOnlySpan<double> update)
    {
        (ulong sum, SecureStep step) = SecureRounds.About(question);
        if (step == SecureStep.Keys && (question.Epoch, sum).CompareTo(_of) > 0)
        {
            _client?.Dispose();
            (_of, _client) = ((question.Epoch, sum), new(id, Weighted(update)));
        }
        // an empty answer takes this client out of the sum
        if ((question.Epoch, sum) == _of) mail.Send(EdgeMessageKind.SecureAnswer, id, question.From, question.Epoch, (long)question.Era, question.Sequence, 0, _client?.Answer(step, words));
    }

    public void Dispose() => _client?.Dispose();

    private double[] Weighted(ReadOnlySpan<double> update)
    {
        double share = federation.Weights[0][id] / federation.Weights[0].Max();
        double[] u = [.. update[..federation.Dimension].ToArray().Select(each => share * each)];
        // the server cannot clip what it does not see
        if (federation.Method.Privacy is { } privacy) Clipping.Shorten(u, share * privacy.Clip);
        return u;
    }
}
