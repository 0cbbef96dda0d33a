using System.Collections.Concurrent;
using Gossip.Nodes.Engines.Events;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.VirtualTime;

/// <summary>All edges of a process that lead to other processes.</summary>
internal sealed class RemoteEdges : IDisposable
{
    private static readonly TimeSpan Look = TimeSpan.FromMilliseconds(10);
    private readonly ConcurrentDictionary<PeerAddress, bool> _connected = [];
    private readonly Dictionary<int, RemoteEdge> _byClock = [];
    private readonly Action<RemoteProcess> _lost;
    private readonly TimeSpan _patience;
    private readonly Platform _platform;
    private readonly ITimer _timer;
    private Dictionary<PeerAddress, RemoteProcess> _processes = [];

    /// <summary>
    /// The edges out of <paramref name="ends"/>; <paramref name="nodes"/> gives nodes their numbers in the whole run.
    /// <paramref name="lost"/> is told of a process that is waited for and was not connected for the time of <paramref name="patience"/>.
    /// </summary>
    public RemoteEdges(EdgeEnds ends, int[] nodes, int dimension, ITransport lane, uint incarnation, TimeSpan patience, Action<RemoteProcess> lost)
    {
        (_patience, _lost, _platform) = (patience, lost, (lane as Transport)?.Platform ?? Platform.Real);
        foreach ((int clock, EdgeEnd here, EdgeEnd there) in ends.ToOtherProcesses())
            here.Remote = _byClock[clock] = new(lane, _platform, incarnation, clock, here, there, nodes[here.Node], nodes[there.Node], dimension);
        lane.ConnectionChanged += Changed;
        _timer = _platform.CreateTimer(_ => Check(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Says where the other nodes live; before the run.</summary>
    public void Meet(Func<int, RemoteProcess> processOf)
    {
        Dictionary<PeerAddress, RemoteProcess> processes = [];
        foreach (RemoteEdge edge in _byClock.Values)
        {
            RemoteProcess process = processOf(edge.To);
            processes[process.Address] = process;
            process.Edges.Add(edge);
            edge.Process = process;
        }
        foreach (RemoteProcess process in processes.Values) process.IsConnected = _connected.GetValueOrDefault(process.Address);
        Volatile.Write(ref _processes, processes);
        _timer.Change(Look, Look);
    }

    /// <summary>Takes a message that has come in on the lane.</summary>
    public void Take(PeerAddress from, in EdgeHeader header, ReadOnlySpan<double> vector)
    {
        if (header.Kind != EdgeMessageKind.Message || header.Era > int.MaxValue || !_byClock.TryGetValue((int)header.Era, out RemoteEdge? edge)) return;
        if (!Volatile.Read(ref _processes).TryGetValue(from, out RemoteProcess? process) || edge.Process != process || header.Epoch != process.Incarnation) return;
        lock (process.Gate) edge.Take(header, vector);
    }

    /// <inheritdoc/>
    public void Dispose() => _timer.Dispose();

    private void Check()
    {
        foreach (RemoteProcess process in Volatile.Read(ref _processes).Values) Check(process, atOnce: false);
    }

    private void Check(RemoteProcess process, bool atOnce)
    {
        long now = _platform.Milliseconds;
        bool waits = false;
        lock (process.Gate)
        {
            foreach (RemoteEdge edge in process.Edges)
            {
                edge.Check(now, atOnce);
                waits |= edge.Waits;
            }
        }
        if (!waits || process.IsConnected) process.LostSince = 0;
        else if (process.LostSince == 0) process.LostSince = now;
        else if (now - process.LostSince > _patience.TotalMilliseconds) _lost(process);
    }

    /// <summary>What waited in the queue of a connection that broke is lost, so all that is missing is asked for at once.</summary>
    private void Changed(PeerAddress peer, bool isConnected)
    {
        _connected[peer] = isConnected;
        if (!Volatile.Read(ref _processes).TryGetValue(peer, out RemoteProcess? process)) return;
        process.IsConnected = isConnected;
        if (isConnected) Check(process, atOnce: true);
    }
}
