using Gossip.Runs.Config;
using Gossip.Runs.Drawing;

namespace Gossip.Runs.Running;

/// <summary>Finds when nodes were away, from the growth of their total seconds away. Absences that overlap count as one.</summary>
/// <param name="earlier">The totals of the nodes before the first look.</param>
/// <param name="earlierBands">What earlier starts of the run have found.</param>
/// <param name="start">The seconds of the run before the first look.</param>
internal sealed class AbsenceLog(IReadOnlyList<double> earlier, IReadOnlyList<Interruption> earlierBands, double start)
{
    private const int MostKept = 100;

    /// <summary>A run goes on from its last measurement, so what came after that is not on its curves.</summary>
    private readonly Interruption[] _before = [.. earlierBands.Where(band => band.From < start).TakeLast(MostKept)];

    private readonly List<Absence> _all = [];
    private double[] _totals = [.. earlier];
    private double _lookedAt = start;

    /// <summary>Whether some node was away between the last two looks.</summary>
    private bool _lasts;

    /// <summary>The latest absences, oldest first.</summary>
    public IReadOnlyList<Interruption> Interruptions =>
        [
            .. _before,
            .. from absence in _all
            let words = $"{NodeList.Named(absence.Nodes)} away for {Math.Ceiling(absence.Seconds):0} s"
            select new Interruption(words, absence.From, absence.To),
        ];

    /// <summary>Joins what several members have seen. Of spans that touch, the longest stays.</summary>
    public static Interruption[] Merge(IEnumerable<Interruption> seen)
    {
        List<Interruption> kept = [];
        foreach (Interruption each in seen.OrderByDescending(span => span.To - span.From))
        {
            if (!kept.Any(other => each.From <= other.To && other.From <= each.To))
                kept.Add(each);
        }
        return [.. kept.OrderBy(span => span.From).TakeLast(MostKept)];
    }

    /// <summary>Takes totals without looking for an absence, as when others have told of earlier ones.</summary>
    public void Skip(IReadOnlyList<double> totals) =>
        _totals = [.. totals.Select((total, node) => Math.Max(total, _totals.ElementAtOrDefault(node)))];

    /// <summary>Takes the total of each node, at some seconds of the run. The nodes that are excluded do not count as away.</summary>
    public void Take(IReadOnlyList<double> totals, IEnumerable<int> excluded, double now)
    {
        double[] grown = [.. totals.Select((total, node) => total - _totals.ElementAtOrDefault(node))];
        int[] nodes = [.. Enumerable.Range(0, grown.Length).Where(node => grown[node] > 1e-6).Except(excluded)];
        if (nodes.Length > 0)
            Add(nodes, nodes.Max(node => grown[node]), now);
        _lasts = nodes.Length > 0;
        Skip(totals);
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
