using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Engines.Federated;
using Gossip.Nodes.Engines.State;
using Gossip.Topology;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>
/// A server on a graph in real time, as a state machine without thread, clock or socket. An update counts W_ij ωⱼ at node i, so a round
/// xᵢ ← Σⱼ W_ij xⱼ + η_g Σⱼ W_ij ωⱼδⱼ needs one vector of each neighbour: yⱼ = xⱼ + η_g ωⱼδⱼ. While all nodes live, the models are those of a simulation.
/// <para>
/// A node sends y at the end of its round, and waits for that of each neighbour that is a member. It asks again for what is missing.
/// Neighbours are at most one round apart, so the last two y suffice to answer. A node that is further behind, as after a restart,
/// is answered with the neighbour's round and model, and goes on from these.
/// </para>
/// </summary>
internal sealed class NeighbourhoodServer : IDisposable
{
    /// <summary>A node asks again after the least wait, or the time that its vector takes at this speed, and then waits twice as long each time.</summary>
    private const double LeastWait = 0.05,
        NumbersPerSecond = 1e7,
        MostDoublings = 5;

    private readonly Federation _federation;
    private readonly IMessageSender _post;
    private readonly double _interval;
    private readonly double[] _x;
    private readonly Dictionary<(int Peer, long Round), double[]> _heard = [];
    private (int[] Nodes, double[] Weights) _row = ([], []);
    private (long Round, double[] Y) _sent;
    private (long Round, double[] Y) _sentBefore;
    private double _askedAt;
    private int _asked;

    /// <summary>A node that knows of no member yet.</summary>
    /// <param name="node">Its number.</param>
    /// <param name="federation">The method, with a graph.</param>
    /// <param name="start">Its model, of length d or empty for the origin, with the time and the gradients behind it.</param>
    /// <param name="post">Takes its messages away.</param>
    /// <param name="compute">Does a local round, and then tells the <see cref="Client"/>.</param>
    public NeighbourhoodServer(int node, Federation federation, NodeCheckpoint start, IMessageSender post, Action<RoundTask> compute)
    {
        (Node, _federation, _post) = (node, federation, post);
        _interval = ((TimerTrigger)federation.Method.Trigger).Interval;
        _x = new double[Padding.Of(federation.Dimension)];
        // the last number of y is its share of the proximal step
        (_sent, _sentBefore) = ((-1, new double[_x.Length + 1]), (-1, new double[_x.Length + 1]));
        Client = new(node, federation, start.Gradients / GradientsEach, compute);
        Adopt((long)Math.Round(start.Time / _interval), start.X);
    }

    public int Node { get; }

    public OwnClient Client { get; }

    /// <summary>What judges the vectors of neighbours; null for nothing.</summary>
    public Screen? Screen { get; init; }

    /// <summary>The rounds that have ended.</summary>
    public long Rounds { get; private set; }

    /// <summary>The time at which the last round ended.</summary>
    public double Time => Rounds * _interval;

    /// <summary>The time at which the open round ends.</summary>
    public double Tick => (Rounds + 1) * _interval;

    /// <summary>The gradients behind the updates that have counted.</summary>
    public long Gradients => Client.Updates * GradientsEach;

    /// <summary>Vectors that were sent again.</summary>
    public long Resends { get; private set; }

    /// <summary>Whether the node takes part.</summary>
    public bool IsMember => _row.Nodes.Length > 0;

    /// <summary>x, of length d.</summary>
    public ReadOnlySpan<double> Model => _x.AsSpan(0, _federation.Dimension);

    private int GradientsEach => _federation.Method.Local.StepsOf(Node) * _federation.Method.Local.GradientsEach;

    /// <summary>The members have changed to those of a graph; null where this node is none of them.</summary>
    public void See(Graph? members) => _row = members is null ? ([], []) : MixingWeights.Row(members, Node);

    /// <summary>Takes a message of another node. <see cref="Advance"/> should follow.</summary>
    public void Receive(in EdgeHeader header, ReadOnlySpan<double> vector)
    {
        (int peer, long round) = (header.From, header.Sequence);
        bool isNeighbour = peer != Node && _row.Nodes.Contains(peer);
        switch (header.Kind)
        {
            case EdgeMessageKind.Message when isNeighbour && round - Rounds is 0 or 1 && vector.Length == _x.Length + 1:
                _heard[(peer, round)] = IsAccepted(peer, vector[..^1]) ? LongVectors.Copy(vector) : [];
                break;
            // an answer to a late copy of a question says nothing of the open round
            case EdgeMessageKind.State when isNeighbour && round == Rounds && vector.Length == _x.Length && IsAccepted(peer, vector):
                Adopt((long)header.Era, vector);
                break;
            case EdgeMessageKind.Ready when round >= 0 && (round == _sent.Round || round == _sentBefore.Round):
                Resends++;
                Send(EdgeMessageKind.Message, peer, round, round == _sent.Round ? _sent.Y : _sentBefore.Y);
                break;
            case EdgeMessageKind.Ready when round < Rounds:
                Send(EdgeMessageKind.State, peer, round, _x);
                break;
        }
    }

    /// <summary>Ends all rounds that can be ended, and asks for what is missing. To be called often.</summary>
    /// <param name="time">The time of the method.</param>
    /// <param name="now">The wall clock, in seconds.</param>
    /// <param name="mayWork">Whether local rounds may begin.</param>
    public void Advance(double time, double now, bool mayWork)
    {
        while (IsMember && (_sent.Round == Rounds || TryOffer(time, now, mayWork)))
        {
            if (Array.Exists(_row.Nodes, IsMissing))
            {
                AskAgain(now);
                return;
            }
            Mix();
        }
    }

    /// <inheritdoc/>
    public void Dispose() => Client.Dispose();

    private bool IsMissing(int peer) => peer != Node && !_heard.ContainsKey((peer, Rounds));

    private bool IsAccepted(int peer, ReadOnlySpan<double> vector)
    {
        double length = Vectors.Norm(vector);
        return Screen is null || !(Screen.Suspects(peer, length) && Screen.Drops(peer, length));
    }

    private bool TryOffer(double time, double now, bool mayWork)
    {
        if (!Client.IsReady(_x, Tick, mayWork) || time < Tick)
            return false;
        (_sent, _sentBefore) = ((Rounds, _sentBefore.Y), _sent);
        _x.CopyTo(_sent.Y, 0);
        _sent.Y[^1] = Client.AddTo(_sent.Y.AsSpan(0, _x.Length), Tick);
        foreach (int peer in _row.Nodes.Where(peer => peer != Node))
            Send(EdgeMessageKind.Message, peer, Rounds, _sent.Y);
        (_askedAt, _asked) = (now, 0);
        return true;
    }

    private void AskAgain(double now)
    {
        double wait = Math.Max(LeastWait, _x.Length / NumbersPerSecond) * Math.Pow(2, Math.Min(_asked, MostDoublings));
        if (now < _askedAt + wait)
            return;
        (_askedAt, _asked) = (now, _asked + 1);
        foreach (int peer in _row.Nodes.Where(IsMissing))
            Send(EdgeMessageKind.Ready, peer, Rounds, []);
    }

    /// <summary>x ← prox_tr(Σⱼ W_ij yⱼ). The node's own y stands for one that was dropped.</summary>
    private void Mix()
    {
        double t = 0;
        Array.Clear(_x);
        foreach ((int peer, double w) in _row.Nodes.Zip(_row.Weights))
        {
            double[] y = _heard.GetValueOrDefault((peer, Rounds)) is [_, ..] theirs ? theirs : _sent.Y;
            Vectors.Add(w, y.AsSpan(0, _x.Length), _x);
            t += w * y[^1];
        }
        _federation.Method.Term?.Prox(_x, t);
        Enter(Rounds + 1);
    }

    private void Adopt(long round, ReadOnlySpan<double> model)
    {
        model.CopyTo(_x);
        Enter(round);
        Client.Restart(Time);
    }

    private void Enter(long round)
    {
        Rounds = round;
        foreach ((int Peer, long Round) key in _heard.Keys.Where(key => key.Round < round).ToArray())
            _heard.Remove(key);
    }

    /// <summary>The sequence of a message is the round that it is about, and its era is the open round of its sender.</summary>
    private void Send(EdgeMessageKind kind, int peer, long round, ReadOnlySpan<double> vector) =>
        _post.Send(new(kind, Node, peer, 0, (ulong)Rounds, round, 0, 0), vector);
}
