using System.Buffers;
using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using Gossip.Nodes.Cluster;
using Gossip.Wire;

namespace Gossip.Peers;

/// <summary>
/// The peers of an experiment that one process hosts, in real time. Each loop has a thread, and one more thread calls all their nodes.
/// Messages between processes take the lane of the process's host, whose owner says where the other nodes are.
/// </summary>
internal sealed class PeerGroup : IDisposable
{
    private static readonly TimeSpan s_beat = TimeSpan.FromMilliseconds(250);

    private readonly Transport _lane;
    private readonly Dictionary<int, HostedLoop> _loops;
    private readonly ConcurrentDictionary<int, PeerAddress> _lanes = [];
    private readonly BlockingCollection<(HostedLoop Loop, Action<PeerNode> Call)> _calls = [];
    private readonly CancellationTokenSource _stop = new();
    private readonly long _began;
    private readonly Task[] _running;
    private readonly Task _calling;
    private readonly ITimer _beats;
    private volatile bool _isFinishing;

    /// <param name="lane">The lane of the process.</param>
    /// <param name="own">The nodes of the process.</param>
    /// <param name="end">The common count of steps at which the loops end.</param>
    /// <param name="notice">Told what a person should know.</param>
    public PeerGroup(
        Transport lane,
        IEnumerable<(int Node, PeerSettings Settings, IPeerModel Model)> own,
        double end,
        Action<string> notice
    )
    {
        (_lane, Notice, _began) = (lane, notice, lane.Platform.GetTimestamp());
        _loops = own.ToDictionary(each => each.Node, each => new HostedLoop(this, each.Node, each.Settings, each.Model));
        _lane.Received = Receive;
        _running = [.. Loops.Select(loop => OwnThread.Run(() => loop.Run(end, _stop.Token)))];
        _calling = OwnThread.Run(CallNodes);
        _beats = lane.Platform.CreateTimer(_ => PostAll((_, node) => node.Beat()), null, s_beat, s_beat);
    }

    public IReadOnlyCollection<HostedLoop> Loops => _loops.Values;

    public Action<string> Notice { get; }

    /// <summary>Whether the loops are to end now, with the final mean.</summary>
    public bool IsFinishing
    {
        get => _isFinishing;
        set => _isFinishing = value;
    }

    /// <summary>Whether all loops have ended. Throws what has ended one of them, or their nodes.</summary>
    public bool HaveEnded()
    {
        _running.Append(_calling).FirstOrDefault(task => task.IsFaulted)?.GetAwaiter().GetResult();
        return _running.All(task => task.IsCompleted);
    }

    /// <summary>Tells the nodes who is there, the own ones too, and at which lanes.</summary>
    public void See(IReadOnlyDictionary<int, PeerAddress> lanes)
    {
        foreach ((int node, PeerAddress lane) in lanes)
            _lanes[node] = lane;
        PostAll(
            (loop, node) =>
            {
                foreach (int other in lanes.Keys.Where(other => other != loop.Number))
                    node.Meet(PeerSettings.AddressOf(other));
                (node.Expected, node.IsAdmitted) = (lanes.Count, true);
                node.Beat();
            }
        );
    }

    /// <summary>Calls the node of a loop soon, on the group's thread.</summary>
    public void Post(HostedLoop loop, Action<PeerNode> call)
    {
        if (!_stop.IsCancellationRequested)
            _calls.Add((loop, call));
    }

    public bool TrySend(int from, int to, in PeerMessage message, ReadOnlySpan<byte> bytes)
    {
        if (_loops.TryGetValue(to, out HostedLoop? own))
        {
            Deliver(from, own, message, bytes);
            return true;
        }
        EdgeHeader header = new(
            EdgeMessageKind.Message,
            from,
            to,
            (ulong)message.Fragment,
            (ulong)message.Kind,
            message.Id,
            message.Clock,
            0
        );
        return _lanes.TryGetValue(to, out PeerAddress lane) && _lane.TrySend(lane, header, MemoryMarshal.Cast<byte, double>(bytes));
    }

    /// <summary>The bytes that have arrived from the process of a node.</summary>
    public long BytesFrom(int node) => _lane.Peers.FirstOrDefault(each => each.Peer == _lanes.GetValueOrDefault(node)).BytesReceived;

    /// <summary>Returns when no thread touches the models any more.</summary>
    public void Dispose()
    {
        _beats.Dispose();
        _stop.Cancel();
        Task.WhenAll([.. _running, _calling]).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
        foreach (HostedLoop loop in Loops)
            loop.Dispose();
    }

    private void PostAll(Action<HostedLoop, PeerNode> call)
    {
        foreach (HostedLoop loop in Loops)
            Post(loop, node => call(loop, node));
    }

    private void CallNodes()
    {
        while (!_stop.IsCancellationRequested)
        {
            if (_calls.TryTake(out (HostedLoop Loop, Action<PeerNode> Call) next, s_beat))
                next.Loop.Call(next.Call, _lane.Platform.GetElapsedTime(_began).TotalSeconds);
        }
    }

    private void Receive(PeerAddress from, in EdgeHeader header, ReadOnlySpan<double> vector)
    {
        if (header.Kind != EdgeMessageKind.Message || !_loops.TryGetValue(header.To, out HostedLoop? loop))
            return;
        _lanes[header.From] = from;
        Deliver(
            header.From,
            loop,
            new((PeerMessageKind)header.Era, (int)header.Epoch, header.Sequence, header.Time),
            MemoryMarshal.AsBytes(vector)
        );
    }

    private void Deliver(int from, HostedLoop to, PeerMessage message, ReadOnlySpan<byte> bytes)
    {
        (byte[] rented, int length) = (ArrayPool<byte>.Shared.Rent(bytes.Length), bytes.Length);
        bytes.CopyTo(rented);
        Post(to, node =>
        {
            node.Receive(PeerSettings.AddressOf(from), message, rented.AsSpan(0, length));
            ArrayPool<byte>.Shared.Return(rented);
        });
    }
}
