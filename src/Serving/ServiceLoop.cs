using Gossip.Core;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Serving;

/// <summary>The nodes of a process's service at one moment, for threads other than its loop.</summary>
/// <param name="Nodes">The own nodes, without their weights.</param>
/// <param name="Present">The nodes of all processes that are heard from, in order.</param>
/// <param name="Gone">The nodes that have left for good.</param>
/// <param name="Rows">The rows that those present have learned.</param>
/// <param name="SummedLoss">The losses of these rows.</param>
internal sealed record ServiceStatus(NodeReport[] Nodes, int[] Present, int[] Gone, long Rows, double SummedLoss);

/// <summary>
/// The one loop of a process that serves, alone or in a cluster. In each step, its nodes learn and exchange, and are saved if that is due.
/// It has no thread of its own, and reads only the clock that it is given.
/// </summary>
internal sealed class ServiceLoop
{
    /// <summary>The most seconds between two steps.</summary>
    private const double Beat = 0.4;

    private readonly TimeProvider _wall;
    private readonly long _began;
    private readonly Dictionary<int, ServiceFiles> _files = [];
    private double _saveAt;
    private double _statusAt;
    private long _steps;
    private volatile ServiceStatus _status = new([], [], [], 0, 0);

    /// <summary>A loop for services whose checkpoints, if they have any, are loaded.</summary>
    public ServiceLoop(IReadOnlyList<LearnerService> services, ServiceTopology topology, TimeProvider wall)
    {
        (_wall, _began, Topology) = (wall, wall.GetTimestamp(), topology);
        long life = wall.GetUtcNow().UtcTicks;
        Nodes = [.. services.Select(service => new ServiceNode(service, topology, life, (to, bytes) => Route(service.Node, to, bytes)))];
    }

    public IReadOnlyList<ServiceNode> Nodes { get; }

    public ServiceTopology Topology { get; }

    /// <summary>Writes the checkpoints, and tells of a full disk; null where none are kept.</summary>
    public CheckpointWriter? Checkpoints { get; init; }

    /// <summary>The usual seconds between two saves.</summary>
    public double SaveSeconds { get; init; }

    /// <summary>Hands a message to the wire, from a node to one of another process.</summary>
    public Action<int, int, ReadOnlySpan<byte>> Send { get; set; } = (_, _, _) => { };

    /// <summary>Whether the cluster has excluded a node. Even the nodes of its own process then no longer hear it.</summary>
    public Func<int, bool> IsExcluded { get; set; } = _ => false;

    public ServiceStatus Status => _status;

    public bool IsServing => Nodes.All(node => node.Stage == ServiceStage.Serving);

    /// <summary>Whether its services were closed, and its nodes have left.</summary>
    public bool IsOver => Nodes.All(node => node.Stage >= ServiceStage.Left);

    /// <summary>Whether all nodes have been saved at least once.</summary>
    public bool HasSaved { get; private set; }

    private double Now => _wall.GetElapsedTime(_began).TotalSeconds;

    public ServiceNode? Find(int node) => Nodes.FirstOrDefault(each => each.Service.Node == node);

    /// <summary>Does all that is due. Returns the seconds until the next step, unless a service wakes the loop before.</summary>
    public double Step()
    {
        _steps++;
        foreach (ServiceNode node in Nodes)
            node.Step(Now);
        if (Now is var now && now >= _saveAt && IsServing)
        {
            HasSaved |= TrySave(whole: false);
            // Saving takes at most a tenth of the time.
            _saveAt = now + Math.Max(SaveSeconds, 10 * (Now - now));
        }
        if (now >= _statusAt)
            (_status, _statusAt) = (Describe(), now + Beat / 4);
        return Math.Clamp(Nodes.Min(node => node.DueAt) - Now, 0, Beat);
    }

    /// <summary>Saves after the last step. The changes go first, since they need less room than the whole state, which empties the journal.</summary>
    /// <exception cref="RunFailedException">The checkpoints could not be written.</exception>
    public void SaveLast()
    {
        _status = Describe();
        if (!(TrySave(whole: false) | TrySave(whole: true)))
            throw new RunFailedException(
                $"the last checkpoint could not be written to {Checkpoints?.Folder}, so the latest labels may be lost"
            );
        HasSaved = true;
    }

    private void Route(int from, int to, ReadOnlySpan<byte> bytes)
    {
        if (IsExcluded(from) || IsExcluded(to))
            return;
        if (Find(to) is { } own)
            own.Receive(from, bytes);
        else
            Send(from, to, bytes);
    }

    private bool TrySave(bool whole)
    {
        if (Checkpoints is null)
            return true;
        bool areSaved = true;
        foreach (LearnerService service in Nodes.Select(node => node.Service).Where(service => service.HasModel))
        {
            if (!_files.TryGetValue(service.Node, out ServiceFiles? files))
                files = _files[service.Node] = new(Checkpoints.Folder, service.Node);
            if (whole || service.HasUnsaved || !files.AreWritten)
                areSaved &= Checkpoints.Write(service.Node, _ => files.Save(service, whole));
            else
                Checkpoints.Confirm(service.Node);
        }
        return areSaved;
    }

    private ServiceStatus Describe()
    {
        Dictionary<int, (long Rows, double Loss)> totals = Nodes[0].Present.ToDictionary(link => link.Node, link => link.Totals);
        foreach (ServiceNode node in Nodes)
            totals[node.Service.Node] = node.Service.Totals;
        (long rows, double loss) = (totals.Values.Sum(each => each.Rows), totals.Values.Sum(each => each.Loss));
        return new([.. Nodes.Select(ReportOf)], [.. totals.Keys.Order()], [.. Nodes[0].Gone], rows, loss);
    }

    /// <summary>A step counts as a gradient, and a message as an exchange. A unit of time is a second, in which a link has at least one.</summary>
    private NodeReport ReportOf(ServiceNode node)
    {
        IEnumerable<EdgeReport> edges =
            from link in node.Neighbours
            where link.Node > node.Service.Node
            select new EdgeReport(link.Node, Rate: 1, link.Messages, link.RoundTrip, link.UnderWay is null ? 0 : 1)
            {
                Deadline = link.Patience,
            };
        return new(node.Service.Node, Now, _steps, node.Neighbours.Sum(link => link.Messages), 0, node.Resends, [.. edges], []);
    }
}
