using System.Collections.Immutable;
using Gossip.Methods.Linear;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.OnGraph;
using Gossip.Objectives.Programs;
using Gossip.Topology;
using Gossip.Wire;

namespace Gossip.Nodes.Tests;

/// <summary>Nodes on a path that all begin at 0. The first two learn 1, and the others come later.</summary>
public sealed class Newcomers_adopt : IMessageSender, IDisposable
{
    private const int Nodes = 5;

    private readonly ViewPlanner _planner = new(
        GraphSpec.Parse($"path:{Nodes}", 1),
        (graph, _, _) => UniformRates.Smallest(graph),
        Method,
        1
    );
    private readonly Dictionary<int, LiveNode> _nodes = [];
    private readonly Queue<(EdgeHeader Header, double[] Vector)> _messages = [];
    private readonly uint[] _incarnations = new uint[Nodes];
    private double _now;
    private int _sent;
    private int _numbers;

    [Fact]
    public void What_was_learned_also_through_other_newcomers_and_give_nothing()
    {
        Learn();
        Join(incarnation: 2, adopts: true, 2, 3, 4);
        Mix();
        Estimates().ShouldAllBe(x => x == 1);
    }

    [Fact]
    public void Also_if_their_machine_says_that_they_are_older()
    {
        Learn(incarnation: 5);
        Join(incarnation: 2, adopts: true, 2, 3, 4);
        Mix();
        Estimates().ShouldAllBe(x => x == 1);
    }

    [Fact]
    public void Where_other_nodes_take_back_their_share()
    {
        Learn(adopts: false);
        Join(incarnation: 2, adopts: false, 2, 3, 4);
        Mix();
        Estimates().Average().ShouldBe(0.4, 1e-9);
    }

    [Fact]
    public void No_model_where_all_begin_together()
    {
        Join(incarnation: 1, adopts: true, 0, 1, 2, 3, 4);
        Settle();
        _numbers.ShouldBe(0);
    }

    public void Dispose() => _nodes.Values.ToList().ForEach(node => node.Dispose());

    /// <summary>A fifth of the messages is lost.</summary>
    void IMessageSender.Send(in EdgeHeader header, ReadOnlySpan<double> vector)
    {
        _numbers += Math.Max(0, vector.Length - Cluster.Node.TreeMean.Head);
        if (Core.CounterStream.Mix((ulong)++_sent) % 5 > 0)
            _messages.Enqueue((header, vector.ToArray()));
    }

    void IMessageSender.Round(Span<double> vector) { }

    private static LinearMethod Method(double chi1, double chi2) => GossipSgd.Create(1);

    private IEnumerable<double> Estimates() => _nodes.Values.Select(node => node.Rows[0][0]);

    private void Learn(uint incarnation = 1, bool adopts = true)
    {
        Join(incarnation, adopts, 0, 1);
        Settle();
        foreach (LiveNode node in _nodes.Values)
        {
            node.Rows.Store.Write(WorkVector.Gradient, [-1]);
            node.ApplyGradient(era: 1);
        }
        Estimates().ShouldAllBe(x => x == 1);
    }

    private void Join(uint incarnation, bool adopts, params int[] nodes)
    {
        Array.ForEach(nodes, node => _incarnations[node] = incarnation);
        foreach (int node in nodes)
        {
            ImmutableArray<uint> alone = [.. Enumerable.Range(0, Nodes).Select(each => each == node ? incarnation : 0)];
            _nodes[node] = new(node, new RemoteObjective(1), _planner.Of(alone), this) { SharesModel = adopts };
        }
        MembershipView epoch = _planner.Of([.. _incarnations]);
        foreach (LiveNode node in _nodes.Values)
            node.Switch(epoch);
    }

    private void Settle()
    {
        while (_nodes.Values.Any(node => !node.IsTicking))
            Pass(until: 0);
        _now.ShouldBeLessThan(10);
    }

    private void Mix()
    {
        while (_nodes.Values.Any(node => node.Awaited is not null || node.NextTick.Time < 50))
            Pass(until: 50);
        _nodes.Values.ShouldAllBe(node => node.Exchanges > 10);
    }

    private void Pass(double until)
    {
        (_now += 0.05).ShouldBeLessThan(1000);
        foreach (LiveNode node in _nodes.Values)
        {
            while (node is { IsTicking: true, Awaited: null } && node.NextTick.Time < until)
                node.TakeTick(_now);
            node.Check(_now);
        }
        while (_messages.TryDequeue(out (EdgeHeader Header, double[] Vector) message))
            _nodes[message.Header.To].Receive(new(message.Header, message.Vector), _now);
    }
}
