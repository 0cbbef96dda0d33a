using Gossip.Nodes.Live;

namespace Gossip.Nodes.Cluster.Reports;

/// <summary>A node's counts, its estimate and all its rows at a logical time.</summary>
internal sealed record NodeSnapshot(
    long Gradients,
    long Exchanges,
    (long Gradients, long Exchanges) InAbsences,
    double[] Estimate,
    double[] Rows
)
{
    /// <inheritdoc cref="NodeReport.ExcessLoss"/>
    public double? ExcessLoss { get; init; }
}

/// <summary>A logical time that all nodes of a process have passed: its seconds then, and what it has done since.</summary>
internal sealed record Snapshot(double Time, double Seconds, long BytesSince, long GradientsSince, long ExchangesSince)
{
    /// <inheritdoc cref="NodeReport.ExcessLoss"/>
    public double? ExcessLoss { get; init; }

    /// <summary>The part of <see cref="GradientsSince"/> that was taken while some node was away.</summary>
    public long GradientsInAbsencesSince { get; init; }

    /// <summary>The part of <see cref="ExchangesSince"/> that happened while some node was away.</summary>
    public long ExchangesInAbsencesSince { get; init; }
}

/// <summary>
/// The estimates of a process's nodes at the times of measurements, until a launcher fetches them. Nodes pass a logical time at different
/// moments, and may be hundreds of units further when they are asked. So all are measured at one time, and none waits for that.
/// </summary>
/// <param name="after">The first time of a measurement after a given time.</param>
/// <param name="read">The seconds for which the process has run, and the bytes that it has sent.</param>
internal sealed class Snapshots(Func<double, double> after, Func<(double Seconds, long Bytes)> read)
{
    /// <summary>The most numbers in the estimates of all nodes. Larger runs are slow enough to be measured as they are when asked.</summary>
    private const int MostNumbers = 1 << 16;

    private const int MostKept = 160;

    private readonly SortedList<double, Entry> _entries = [];

    /// <summary>Whether a run is small enough to keep snapshots.</summary>
    public static bool AreKept(int nodes, int dimension) => (long)nodes * dimension <= MostNumbers;

    public double After(double time) => after(time);

    public void Add(double time, ulong epoch, int node, NodeSnapshot snapshot)
    {
        lock (_entries)
        {
            if (!_entries.TryGetValue(time, out Entry? entry))
                entry = _entries[time] = new(epoch, read());
            entry.Nodes[node] = snapshot;
            if (_entries.Count > MostKept)
                _entries.RemoveAt(0);
        }
    }

    /// <summary>Forgets the snapshots before a time, and adds the later ones to a report. Their estimates follow each node's present one.</summary>
    public ProcessReport AddTo(ProcessReport report, double fetched)
    {
        lock (_entries)
        {
            while (_entries.Count > 0 && _entries.Keys[0] < fetched)
                _entries.RemoveAt(0);
            double[] times =
            [
                .. _entries.Keys.Where(time => time > fetched && _entries[time].Epoch == report.Epoch && HaveAllPassed(time)),
            ];
            return report with
            {
                Snapshots = [.. times.Select(SnapshotAt)],
                Nodes = [.. report.Nodes.Select(node => WithEstimates(node, times))],
            };
        }

        bool HaveAllPassed(double time) => report.Nodes.All(node => node.Time >= time && _entries[time].Nodes.ContainsKey(node.Node));

        Snapshot SnapshotAt(double time)
        {
            Entry entry = _entries[time];
            long gradients = report.Nodes.Sum(node => node.Gradients - entry.Nodes[node.Node].Gradients);
            long exchanges = report.Nodes.Sum(node => node.Exchanges - entry.Nodes[node.Node].Exchanges);
            return new(time, Math.Round(entry.Read.Seconds, 6), report.BytesSent - entry.Read.Bytes, gradients, exchanges)
            {
                ExcessLoss = entry.Nodes.Values.Max(node => node.ExcessLoss),
                GradientsInAbsencesSince = report.Nodes.Sum(node => node.GradientsInAbsences - entry.Nodes[node.Node].InAbsences.Gradients),
                ExchangesInAbsencesSince = report.Nodes.Sum(node => node.ExchangesInAbsences - entry.Nodes[node.Node].InAbsences.Exchanges),
            };
        }
    }

    /// <summary>Replaces all rows in a report by those of a snapshot, so that a run's model is the one that met its goal.</summary>
    public ProcessReport WithRowsAt(double time, ProcessReport report)
    {
        lock (_entries)
        {
            Dictionary<int, NodeSnapshot> kept = _entries.GetValueOrDefault(time)?.Nodes ?? [];
            return report with
            {
                Nodes = [.. report.Nodes.Select(node => node with { Rows = kept.GetValueOrDefault(node.Node)?.Rows ?? node.Rows })],
            };
        }
    }

    /// <summary>The report with the estimates of one of its snapshots alone; with the present estimates for null.</summary>
    public static ProcessReport Select(ProcessReport report, Snapshot? snapshot)
    {
        if (report.Snapshots is not [_, ..] all)
            return report;
        int first = report.Dimension * (1 + Array.IndexOf(all, snapshot));
        return report with { Nodes = [.. report.Nodes.Select(Then)] };

        NodeReport Then(NodeReport node) =>
            node with
            {
                Rows = node.Rows[first..(first + report.Dimension)],
                ExcessLoss = snapshot is null ? node.ExcessLoss : snapshot.ExcessLoss,
            };
    }

    private NodeReport WithEstimates(NodeReport node, double[] times)
    {
        List<double> rows = [.. node.Rows];
        foreach (double time in times)
            rows.AddRange(_entries[time].Nodes[node.Node].Estimate);
        return node with { Rows = [.. rows] };
    }

    private sealed record Entry(ulong Epoch, (double Seconds, long Bytes) Read)
    {
        public Dictionary<int, NodeSnapshot> Nodes { get; } = [];
    }
}
