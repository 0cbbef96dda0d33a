using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Live;

namespace Gossip.Experiments.Processes;

/// <summary>
/// Time and counts of a whole run, from what its processes say of themselves: a process that died keeps what it had done, one
/// that comes back adds what it does from then on.
/// </summary>
internal sealed class RunCounters
{
    private readonly Dictionary<(string, int), long> _bytes = [];
    private readonly Dictionary<int, (int Process, NodeReport Counts)> _nodes = [];
    private readonly Dictionary<int, long> _gradients = [];
    private long _exchanges;

    /// <summary>The latest time of any process.</summary>
    public double Time { get; private set; }

    /// <summary>Gradients taken, over all nodes.</summary>
    public long Gradients { get; private set; }

    /// <summary>Exchanges; both ends together count once.</summary>
    public long Communications => _exchanges / 2;

    /// <summary>The gradients and the exchanges among these that happened while some node was away.</summary>
    public Running.AbsentWork InAbsences { get; private set; }

    /// <summary>The updates that servers on a graph have taken from their own clients.</summary>
    public long Updates { get; private set; }

    /// <summary>Bytes sent from process to process.</summary>
    public long BytesSent { get; private set; }

    /// <summary>Messages sent again.</summary>
    public long Resends { get; private set; }

    /// <summary>The gradients of one node, in all its lives.</summary>
    public long GradientsOf(int node) => _gradients.GetValueOrDefault(node);

    /// <summary>Continues the time and the counts of an interrupted run from its last measurement.</summary>
    public void Continue(Measures.Row last)
    {
        (Time, Gradients, _exchanges, BytesSent) = (last.Time, Count("gradients"), 2 * Count("exchanges"), Count("bytes"));
        Updates = Count("updates");
        InAbsences = Running.AbsentWork.Of(last);

        long Count(string column) => double.IsNaN(last[column]) ? 0 : last.Count(column);
    }

    /// <summary>The counts at an earlier time, from the snapshots that came with the last reports.</summary>
    public RunCounters At(IReadOnlyList<Snapshot> snapshots) => new()
    {
        Time = snapshots[0].Time,
        Gradients = Gradients - snapshots.Sum(each => each.GradientsSince),
        _exchanges = _exchanges - snapshots.Sum(each => each.ExchangesSince),
        BytesSent = BytesSent - snapshots.Sum(each => each.BytesSince),
        InAbsences = new(
            InAbsences.Gradients - snapshots.Sum(each => each.GradientsInAbsencesSince),
            InAbsences.Exchanges - snapshots.Sum(each => each.ExchangesInAbsencesSince) / 2.0),
        Resends = Resends,
    };

    /// <summary>Takes in what processes say now.</summary>
    /// <param name="reports">Their reports.</param>
    /// <param name="movesTime">Whether their time is the run's, which it is not while a node is away.</param>
    public void Take(IReadOnlyList<ProcessReport> reports, bool movesTime = true)
    {
        foreach (ProcessReport report in reports)
        {
            BytesSent += Math.Max(0, report.BytesSent - _bytes.GetValueOrDefault((report.Name, report.ProcessId)));
            _bytes[(report.Name, report.ProcessId)] = report.BytesSent;
            if (report.Epoch != 0 && movesTime) Time = Math.Max(Time, report.RunTime);
            foreach (NodeReport node in report.Nodes) Take(node, report.ProcessId);
        }
    }

    private void Take(NodeReport node, int process)
    {
        bool isSame = _nodes.TryGetValue(node.Node, out (int Process, NodeReport Counts) last) && last.Process == process;
        NodeReport? before = isSame ? last.Counts : null;
        // a new life starts its counts of exchanges anew, and that of gradients at its checkpoint
        long more = Math.Max(0, node.Gradients - (before?.Gradients ?? node.EarlierGradients));
        Gradients += more;
        _gradients[node.Node] = Math.Max(node.Gradients, GradientsOf(node.Node) + more);
        _exchanges += Added(each => each.Exchanges);
        Resends += Added(each => each.Resends);
        Updates += Added(each => each.Updates);
        InAbsences = new(
            InAbsences.Gradients + Added(each => each.GradientsInAbsences),
            InAbsences.Exchanges + Added(each => each.ExchangesInAbsences) / 2.0);
        _nodes[node.Node] = (process, node with { Rows = [] });

        long Added(Func<NodeReport, long> count) => Math.Max(0, count(node) - (before is null ? 0 : count(before)));
    }
}
