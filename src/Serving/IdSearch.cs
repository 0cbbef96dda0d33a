using Gossip.Nodes.Cluster;

namespace Gossip.Serving;

/// <summary>The question of one request to all other nodes, for the records of its ids.</summary>
internal sealed class IdSearch(string[] ids, double began)
{
    private const double BetweenQuestions = 1;

    /// <summary>After so many seconds, a node that has not answered counts as away.</summary>
    private static readonly double s_patience = 2 * Timeouts.SilentService.TotalSeconds;

    private readonly TaskCompletionSource<FoundIds> _done = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly FoundIds _found = new();
    private readonly Dictionary<int, double> _askedAt = [];
    private readonly HashSet<int> _answered = [];

    public Task<FoundIds> Done => _done.Task;

    public void TakeAnswer(int node, ServiceMessage answer)
    {
        _answered.Add(node);
        _found.Leased.UnionWith(answer.Ids);
        foreach (IdRecord record in answer.Records)
        {
            if (record is OpenId open)
                _found.Holders.Add((node, open));
            if (!_found.Latest.TryGetValue(record.Id, out IdRecord? known) || known.Ticks < record.Ticks)
                _found.Latest[record.Id] = record;
        }
    }

    /// <summary>Asks the nodes that have not answered, or ends the search.</summary>
    /// <param name="present">The nodes that are present.</param>
    /// <param name="away">A node that is away with its ids; null for none.</param>
    /// <param name="now">The seconds.</param>
    /// <param name="ask">Sends the ids to a node.</param>
    public void Advance(int[] present, int? away, double now, Action<int, string[]> ask)
    {
        // A node that has left without an answer may have given its ids to one that had answered before.
        if (_askedAt.Keys.Except(_answered).Except(present).Any())
        {
            _askedAt.Clear();
            _answered.Clear();
        }
        int[] awaited = [.. present.Except(_answered)];
        if (awaited.Length == 0 || now - began > s_patience)
        {
            End(awaited is [var first, ..] ? first : away);
            return;
        }
        foreach (int node in awaited.Where(node => !_askedAt.TryGetValue(node, out double at) || now - at > BetweenQuestions))
        {
            _askedAt[node] = now;
            ask(node, ids);
        }
    }

    public void End(int? away)
    {
        _found.Away = away;
        _done.TrySetResult(_found);
    }
}
