using Gossip.Dashboard.Views;
using Gossip.Nodes.Live;

namespace Gossip.Dashboard.Feeds;

/// <summary>Remembers where on the curves of a cluster its nodes were away.</summary>
internal sealed class AbsenceLog
{
    private const int MostShown = 100;

    private readonly List<Band> _ended = [];
    private readonly SortedDictionary<int, (double From, string Since)> _present = [];

    public IReadOnlyList<Band> Bands =>
        [
            .. _ended,
            .. _present.Select(away => new Band($"node {away.Key} has been away since {away.Value.Since}", away.Value.From, To: null)),
        ];

    /// <summary>Takes the reports at a time of the curves. A process that is cut off misses all others, so the largest part counts.</summary>
    public void Take(IReadOnlyList<ProcessReport> reports, double time)
    {
        if (reports.MaxBy(report => report.Members)?.Away is not { } away)
            return;
        foreach (int node in _present.Keys.Except(away.Keys).ToArray())
        {
            _present.Remove(node, out (double From, string Since) absence);
            _ended.Add(new($"node {node} went away at {absence.Since}", absence.From, time));
        }
        _ended.RemoveRange(0, Math.Max(0, _ended.Count - MostShown));
        foreach ((int node, long since) in away)
            _present.TryAdd(node, (time, Attendance.TimeOfDay(since)));
    }
}
