using Gossip.Core.Messages;
using Gossip.Methods.Linear;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Engines.State;
using Gossip.Objectives;
using Gossip.Topology;
using Gossip.Wire;

namespace Gossip.Experiments.Doctor;

/// <summary>
/// The nodes of a cluster without a network. Their rows live where a cluster would keep them, and they exchange the same messages.
/// The calling thread does the work of their gossip actors. The order of events depends on no clock.
/// </summary>
internal sealed class LiveRehearsal : IMessageSender, IDisposable
{
    private readonly Queue<Arrival> _messages = new();

    /// <summary>The gradients under way, each with the era of its point.</summary>
    private readonly Dictionary<LiveNode, (Task Work, ulong Era)> _begun = [];

    /// <summary>Nodes that all start cold, at one point; an empty point is zero.</summary>
    public LiveRehearsal(LinearMethod method, IReadOnlyList<IObjective> objectives, RatedGraph rated, double[] start)
    {
        MembershipView epoch = new(1, [.. objectives.Select(_ => 1u)], rated, method, objectives[0].Dimension);
        Nodes = [.. objectives.Select((objective, id) => new LiveNode(id, objective, epoch, this))];
        foreach (LiveNode node in Nodes)
        {
            node.Rows.Start(new StartPoint(method, start, IsWarm: false));
            node.Switch(epoch);
        }
        Deliver();
    }

    public IReadOnlyList<LiveNode> Nodes { get; }

    /// <summary>
    /// Whether other threads do the work of the gradient actors. Exchanges then go on during a gradient, which is applied at the node's
    /// next tick of that clock. Otherwise it is applied at once.
    /// </summary>
    public bool Overlaps { get; init; }

    /// <summary>Lets all nodes take their ticks before a logical time.</summary>
    public void Advance(double until, CancellationToken stop = default)
    {
        while (Nodes.Where(node => node.Awaited is null).MinBy(node => node.NextTick.Time) is { } node && node.NextTick.Time < until)
        {
            stop.ThrowIfCancellationRequested();
            if (node.TakeTick(now: 0))
                FollowTick(node);
            Deliver();
        }
        foreach (LiveNode node in Nodes)
            FinishGradient(node);
        Deliver();
    }

    void IMessageSender.Send(in EdgeHeader header, ReadOnlySpan<double> vector) => _messages.Enqueue(new(header, vector));

    void IMessageSender.Share(in EdgeHeader header, MessageBuffer numbers) => _messages.Enqueue(new(header, numbers.Retain()));

    void IMessageSender.Round(Span<double> vector) { }

    public void Dispose()
    {
        foreach (LiveNode node in Nodes)
            node.Dispose();
    }

    private static void TakeGradient(LiveNode node)
    {
        node.NextGradient().Invoke();
        node.ApplyGradient(node.Era);
    }

    private void FollowTick(LiveNode node)
    {
        FinishGradient(node);
        // That gradient may have ended a stage.
        if (!node.IsTicking)
            return;
        node.Rows.AimAt(node.Time);
        if (Overlaps)
            _begun[node] = (Task.Run(node.NextGradient()), node.Era);
        else
            TakeGradient(node);
    }

    /// <summary>Waits for a node's gradient and applies it, if one is under way.</summary>
    private void FinishGradient(LiveNode node)
    {
        if (!_begun.Remove(node, out (Task Work, ulong Era) begun))
            return;
        begun.Work.GetAwaiter().GetResult();
        node.ApplyGradient(begun.Era);
    }

    /// <summary>Delivers all messages, and takes the gradients that the start of an era asks for.</summary>
    private void Deliver()
    {
        while (true)
        {
            if (_messages.TryDequeue(out Arrival? arrival))
            {
                Nodes[arrival.Header.To].Receive(arrival, now: 0);
                arrival.Return();
            }
            else if (Nodes.FirstOrDefault(node => !node.AskedPoint.IsEmpty) is { } asked)
            {
                FinishGradient(asked);
                asked.Rows.Store.Write(WorkVector.Point, asked.AskedPoint);
                TakeGradient(asked);
            }
            else
            {
                return;
            }
        }
    }
}
