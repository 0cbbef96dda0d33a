using Gossip.Experiments.Drawing;
using Gossip.Experiments.Processes;

namespace Gossip.Experiments.Running;

/// <summary>Finds when nodes were away, from the growth of their total seconds away. Absences that overlap count as one.</summary>
/// <param name="earlier">The totals of the nodes before the first look.</param>
/// <param name="start">The seconds of the run before the first look.</param>
internal sealed class AbsenceLog(IReadOnlyList<double> earlier, double start)
{
    private const int MostKept = 100;

    private readonly List<Absence> _all = [];
    private double[] _totals = [.. earlier];
    private double _lookedAt = start;

    /// <summary>Whether some node was away between the last two looks.</summary>
    private bool _lasts;

    /// <summary>The latest absences, oldest first.</summary>
    public IReadOnlyList<Interruption> Interruptions =>
        [
            .. from absence in _all
            let words = $"{NodeList.Named(absence.Nodes)} away for {Math.Ceiling(absence.Seconds):0} s"
            select new Interruption(words, absence.From, absence.To),
        ];

    /// <summary>Takes the total of each node, at some seconds of the run. The nodes that are excluded do not count as away.</summary>
    public void Take(IReadOnlyList<double> totals, IEnumerable<int> excluded, double now)
    {
        double[] grown = [.. totals.Select((total, node) => total - _totals.ElementAtOrDefault(node))];
        int[] nodes = [.. Enumerable.Range(0, grown.Length).Where(node => grown[node] > 1e-6).Except(excluded)];
        if (nodes.Length > 0)
            Add(nodes, nodes.Max(node => grown[node]), now);
        _lasts = nodes.Length > 0;
        _totals = [.. totals.Select((total, node) => Math.Max(total, _totals.ElementAtOrDefault(node)))];
        _lookedAt = now;
    }

    /// <summary>A run's seconds may leave a pause out, so a span may be shorter than its absence.</summary>
    private void Add(int[] nodes, double seconds, double now)
    {
        if (_lasts && _all[^1] is var last)
            _all[^1] = new([.. last.Nodes.Union(nodes).Order()], last.From, Math.Min(now, last.To + seconds), last.Seconds + seconds);
        else
            _all.Add(new(nodes, Math.Min(now, Math.Max(_lookedAt, now - seconds)), now, seconds));
        if (_all.Count > MostKept)
            _all.RemoveAt(0);
    }

    private sealed record Absence(int[] Nodes, double From, double To, double Seconds);
}
