using System.Collections.Concurrent;
using Gossip.Core;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Engines.State;
using Gossip.Topology;

namespace Gossip.Serving;

/// <summary>How the nodes of a service work together.</summary>
/// <param name="Nodes">The number of nodes that are expected.</param>
/// <param name="Graph">The edges on which they exchange. Null for replicas, which are all neighbours, and whose number may change.</param>
internal sealed record ServiceTopology(int Nodes, Graph? Graph)
{
    public static ServiceTopology Alone { get; } = new(1, null) { SharesIds = false };

    public bool IsOfReplicas => Graph is null;

    /// <summary>Whether a prediction's features may go to another node. Sites of different organisations keep theirs.</summary>
    public bool SharesIds { get; init; } = true;

    /// <summary>The least seconds between two rounds of weights on a link.</summary>
    public double LeastPause { get; init; }

    /// <summary>The Poisson clocks of the links; null where changes are sent at once.</summary>
    public LinkClocks? Clocks { get; init; }

    /// <summary>The neighbours of a node among those that are present. The neighbours of an absent node take its place, and a node of a larger graph is one too.</summary>
    public HashSet<int> NeighboursOf(int node, int[] present)
    {
        if (Graph is null)
            return [.. present];
        HashSet<int> reached = [node];
        for (Stack<int> open = new([node]); open.TryPop(out int next); )
            foreach (int neighbour in Graph.NeighboursOf(next).ToArray().Select(each => each.Node))
                if (reached.Add(neighbour) && !present.Contains(neighbour))
                    open.Push(neighbour);
        return [.. present.Where(other => reached.Contains(other) || other >= Graph.Nodes)];
    }
}

/// <summary>
/// A node of a service among the others, as a state machine without a thread, a clock or a socket. It sends the features that have changed
/// to its neighbours, finds ids at other nodes, and decides when it may serve and when it may leave. Nodes that agree send only heartbeats.
/// </summary>
internal sealed class ServiceNode
{
    /// <summary>A node is heard from at least once a second.</summary>
    private const double BetweenHeartbeats = 0.7;

    /// <summary>On a graph, what was heard is passed on after so many seconds.</summary>
    private const double RelayDelay = 0.1;

    /// <summary>The bytes of weights that a node sends in a second at most, on all its links together.</summary>
    private const double BytesPerSecond = 8e6;

    private readonly ServiceTopology _topology;
    private readonly Action<int, ReadOnlySpan<byte>> _send;
    private readonly ConcurrentQueue<Action> _inbox = new();
    private readonly Dictionary<int, ServiceLink> _links = [];
    private readonly ConcurrentDictionary<long, IdSearch> _searches = [];
    private readonly List<IdRecord> _bequest = [];
    private readonly long _life;
    private IReadOnlyCollection<int> _members = [];
    private int[] _present = [];
    private HashSet<int> _neighbours = [];
    private volatile ServiceStage _stage;
    private volatile ServiceStanding _standing;
    private double _now;
    private double _heartbeatAt;
    private double _leavesAt;
    private long _lastSearch;
    private bool _hasHeardModel;

    /// <param name="service">Its learner, with its checkpoint loaded.</param>
    /// <param name="topology">The other nodes.</param>
    /// <param name="life">A number that no other start of this node has.</param>
    /// <param name="send">Hands a message to the wire, for a node.</param>
    public ServiceNode(LearnerService service, ServiceTopology topology, long life, Action<int, ReadOnlySpan<byte>> send)
    {
        (Service, _topology, _life, _send) = (service, topology, life, send);
        _standing = new(life, _stage, ServiceStanding.NoModel);
        service.Learned = Spread;
        service.Search = topology.SharesIds ? Search : null;
        service.Labels.SearchesOpenIds = topology.IsOfReplicas;
        foreach (int node in Enumerable.Range(0, topology.Nodes).Except([service.Node]))
            LinkTo(node);
    }

    public LearnerService Service { get; }

    public ServiceStage Stage => _stage;

    /// <summary>Whether it is to send no weights for the time being.</summary>
    public bool IsPaused { get; set; }

    /// <summary>Judges the weights that it hears; null outside a cluster.</summary>
    public Screen? Screen { get; set; }

    /// <summary>The batches that it has sent again.</summary>
    public long Resends { get; private set; }

    public IEnumerable<ServiceLink> Present => _present.Select(node => _links[node]);

    public IEnumerable<ServiceLink> Neighbours => _neighbours.Select(node => _links[node]);

    /// <summary>The nodes that have left for good.</summary>
    public IEnumerable<int> Gone => _links.Values.Where(link => link.Standing?.Stage == ServiceStage.HandedOver).Select(link => link.Node);

    /// <summary>The seconds at which it has weights to send, unless something happens before.</summary>
    public double DueAt => Neighbours.Select(WeightsDueAt).Append(double.PositiveInfinity).Min();

    /// <summary>The nodes that are owed changes, even while they are away.</summary>
    private IEnumerable<ServiceLink> Listeners => _links.Values.Where(link => link.Standing is { Stage: < ServiceStage.Left });

    /// <summary>Takes the nodes that the cluster has. Any thread may call it.</summary>
    public void SetMembers(IReadOnlyCollection<int> members) =>
        Post(() =>
        {
            (_members, _heartbeatAt) = ([.. members.Except([Service.Node])], 0);
            foreach (int node in _members)
                LinkTo(node);
        });

    /// <summary>Takes a message. Any thread may call it. A search is answered at once, so that no request waits for this node's learning.</summary>
    public void Receive(int from, ReadOnlySpan<byte> bytes)
    {
        if (ServiceMessage.Parse(bytes, Service.Weights) is not { } message)
            return;
        if (message.Classes.Zip(Service.ClassHashes).Any(pair => pair.First != pair.Second))
        {
            Post(() => Reject(LinkTo(from)));
            return;
        }
        if (message.Kind != ServiceMessageKind.Search)
        {
            Post(() => Take(LinkTo(from), message));
            return;
        }
        (List<IdRecord> records, List<string> leased) = Service.Labels.Lease(_topology.SharesIds ? message.Ids : [], from);
        Send(from, message.Sender.Life, new(ServiceMessageKind.Found, message.Number) { Records = records, Ids = leased });
    }

    /// <summary>Takes in what has come, learns the rows that wait, and sends what is due. The seconds count from its start.</summary>
    public void Step(double now)
    {
        _now = now;
        for (int left = _inbox.Count; left > 0 && _inbox.TryDequeue(out Action? work); left--)
            work();
        CountPresent();
        // Asked before the queue is emptied, so that no row comes after the last one that is learned.
        bool isClosed = Service.Labels.IsClosed;
        Service.LearnWaiting();
        foreach ((int node, IdRecord record) in Service.Labels.TakeRecordsForHolders())
            _links[node].Records.Enqueue(record);
        AdvanceStage(isClosed);
        SendHeartbeats();
        AdvanceSearches();
        foreach (ServiceLink link in Present)
            SendBatch(link);
    }

    /// <summary>Ends the searches of a service that is closed, after the last step.</summary>
    public void AbandonSearches()
    {
        foreach (IdSearch search in _searches.Values)
            search.End(Service.Node);
    }

    private void Post(Action work)
    {
        if (_stage < ServiceStage.Left)
            _inbox.Enqueue(work);
        Service.Wake();
    }

    private ServiceLink LinkTo(int node) =>
        _links.TryGetValue(node, out ServiceLink? link) ? link : _links[node] = new(node, _now, _topology.Clocks?.Of(Service.Node, node));

    /// <summary>
    /// Of two nodes whose labels contradict each other, one that starts gives up. One that serves goes on without the other.
    /// </summary>
    private void Reject(ServiceLink link)
    {
        const string Cure = "the same labels in the same order; new classes go to the end of the list";
        if (_stage == ServiceStage.Starting)
            throw InputException.At("problem.stream.labels", $"other labels than node {link.Node} has", Cure);
        if (!link.HasOtherClasses)
            Service.Reader.Notice($"warning: node {Service.Node} takes nothing from node {link.Node}, which must have {Cure}");
        link.HasOtherClasses = true;
    }

    private void CountPresent()
    {
        int[] present = [.. _links.Values.Where(link => link.IsPresent(_now)).Select(link => link.Node)];
        if (present.SequenceEqual(_present))
            return;
        (_present, _neighbours) = (present, _topology.NeighboursOf(Service.Node, present));
        Screen?.Forget();
    }

    private void Take(ServiceLink link, ServiceMessage message)
    {
        if (!Hear(link, message) || message.ToLife != _life)
            return;
        if (message.Kind == ServiceMessageKind.Receipt)
            link.TakeReceipt(message.Number, _now);
        else if (message.Kind == ServiceMessageKind.Found)
            _searches.GetValueOrDefault(message.Number)?.TakeAnswer(link.Node, message);
        else if (message.Kind == ServiceMessageKind.Batch)
            TakeBatch(link, message);
    }

    /// <summary>Notes what a message says of its sender. Returns false for one that a message of a later generation has overtaken.</summary>
    private bool Hear(ServiceLink link, ServiceMessage message)
    {
        ServiceStanding sender = message.Sender;
        ServiceStanding? known = link.Standing?.Life == sender.Life ? link.Standing : null;
        if (sender.Generation < known?.Generation)
            return false;
        if (known is null)
        {
            link.QueueModel(Service.Weights);
            _heartbeatAt = 0;
        }
        if (sender.Generation != known?.Generation)
            link.ClearArrived();
        (link.Standing, link.Totals, link.HeardAt) = (sender.Stage < known?.Stage ? known : sender, message.Totals, _now);
        link.Messages++;
        return true;
    }

    private void TakeBatch(ServiceLink link, ServiceMessage batch)
    {
        // A node that leaves takes no ids of another that leaves, which then turns to a third.
        if (_stage >= ServiceStage.Leaving && batch.Sender.Stage >= ServiceStage.Leaving && batch.Records.Count > 0)
            return;
        Send(link, new(ServiceMessageKind.Receipt, batch.Number));
        Service.Labels.AddIds(_topology.SharesIds ? batch.Records : []);
        int generation = batch.Sender.Generation;
        if (generation < Service.Generation)
            return;
        link.Arrived.AddRange(batch.States);
        if (!batch.EndsRound)
            return;
        if (!Service.HasModel || generation > Service.Generation)
            Adopt(link, generation, batch.KeepsSpelling);
        else if (PassesScreen(link))
            Merge(link, batch.KeepsSpelling);
        link.ClearArrived();
        _hasHeardModel = true;
    }

    /// <summary>Both ends see the same distance, so it is the fault of the one with the longer weights.</summary>
    private bool PassesScreen(ServiceLink link)
    {
        if (Screen is not { } screen)
            return true;
        (double distance, bool areLonger) = Service.Weights.Compare(link.Arrived);
        return !(screen.Suspects(link.Node, distance) && areLonger && screen.Drops(link.Node, distance));
    }

    /// <summary>The sender hears of a change only where this node had rows that it lacks.</summary>
    private void Merge(ServiceLink link, bool keepsSpelling)
    {
        Service.Reader.KeepsSpelling |= keepsSpelling;
        (int[] changed, int[] averaged) = Service.Merge(link.Arrived);
        // A node that went on relaying would never be done with leaving.
        if (_stage >= ServiceStage.Leaving)
            return;
        foreach (ServiceLink each in Listeners)
        {
            int[] keys = each == link ? averaged : changed;
            if (_topology.IsOfReplicas)
                each.Relay(keys, _now);
            else
                each.Queue(keys, _now + RelayDelay);
        }
    }

    private void Adopt(ServiceLink source, int generation, bool keepsSpelling)
    {
        if (generation > Service.Generation)
            Service.Reader.Notice($"node {Service.Node} takes the model of generation {generation} from node {source.Node}");
        Service.Adopt(source.Arrived, generation);
        Service.Reader.KeepsSpelling = keepsSpelling;
        foreach (ServiceLink link in _links.Values)
            link.QueueModel(Service.Weights);
    }

    private void Spread(int[] keys)
    {
        foreach (ServiceLink link in Listeners)
            link.Queue(keys, _now);
    }

    private void AdvanceStage(bool isClosed)
    {
        if (isClosed && _stage < ServiceStage.Leaving)
        {
            (_stage, _leavesAt) = (ServiceStage.Leaving, _now + Timeouts.ServiceLeave.TotalSeconds);
            _bequest.AddRange(_topology.IsOfReplicas ? Service.Labels.CopyIds() : []);
            foreach (ServiceLink link in Listeners)
                link.ReleaseRelayed(_now);
        }
        if (_stage == ServiceStage.Leaving)
            AdvanceLeaving();
        else if (_stage == ServiceStage.Starting && MayServe())
        {
            if (!Service.HasModel && !IsInformed())
                Service.Reader.Notice("warning: no neighbour has given a model yet; this process serves its start until one does");
            (_stage, Service.HasModel) = (ServiceStage.Serving, true);
        }
    }

    private bool IsModelComing() => Present.Any(link => link.Standing!.Generation >= Service.Generation);

    private bool AreAllHeard(IEnumerable<int> nodes) => !nodes.Except(_present).Except(Gone).Any();

    /// <summary>Whether it has the model of a neighbour, or knows that no node has one.</summary>
    private bool IsInformed() => _hasHeardModel || (AreAllHeard(_links.Keys) && !IsModelComing());

    /// <summary>
    /// Other replicas serve meanwhile, so a replica waits until it can reach the ids of all. It serves a mere start without some of them
    /// only together with most, and with the first, which outlives any scaling.
    /// </summary>
    private bool MayServe()
    {
        if (!_topology.IsOfReplicas)
        {
            TimeSpan patience = IsModelComing() ? Timeouts.AbsentService : Timeouts.ServiceAlone;
            return Service.HasModel || IsInformed() || _now > patience.TotalSeconds;
        }
        if (_now < Timeouts.ReplicaAlone.TotalSeconds)
            return IsInformed() && AreAllHeard(_members);
        bool hasQuorum = 2 * (_present.Length + 1) > _topology.Nodes && (Service.Node == 0 || _present.Contains(0));
        return Service.HasModel || IsInformed() || (hasQuorum && !IsModelComing());
    }

    /// <summary>Deals the ids of a replica to those that stay, and leaves once they have these and the last weights.</summary>
    private void AdvanceLeaving()
    {
        ServiceLink[] heirs = [.. Present.Where(link => link.Standing!.Stage == ServiceStage.Serving)];
        foreach (ServiceLink link in _links.Values.Except(heirs))
            _bequest.AddRange(link.TakeBackRecords());
        if (heirs.Length > 0)
        {
            foreach ((int k, IdRecord record) in _bequest.Index())
                heirs[k % heirs.Length].Records.Enqueue(record);
            _bequest.Clear();
        }
        bool areIdsTaken = heirs.All(link => link.Records.Count == 0 && link.UnderWay is not { Records.Count: > 0 });
        bool areWeightsTaken = !Service.HasModel || heirs.All(link => !link.HasUnconfirmedWeights || !_neighbours.Contains(link.Node));
        if (!(areIdsTaken && areWeightsTaken) && _now < _leavesAt)
            return;
        if (!(areIdsTaken && areWeightsTaken))
            Service.Reader.Notice(
                $"warning: not all nodes have taken the last weights and ids of node {Service.Node}; its checkpoint keeps them"
            );
        _stage = _topology.IsOfReplicas && heirs.Length > 0 && areIdsTaken ? ServiceStage.HandedOver : ServiceStage.Left;
        if (_stage == ServiceStage.HandedOver)
            Service.MarkHandedOver();
    }

    private void SendHeartbeats()
    {
        ServiceStanding standing = new(_life, _stage, Service.HasModel ? Service.Generation : ServiceStanding.NoModel);
        if (standing == _standing && _now < _heartbeatAt)
            return;
        (_standing, _heartbeatAt) = (standing, _now + BetweenHeartbeats);
        foreach (ServiceLink link in _links.Values)
            Send(link, new(ServiceMessageKind.Heartbeat));
    }

    /// <summary>A search that the node's leaving cuts short finds nothing, and its request is refused.</summary>
    private Task<FoundIds> Search(string[] ids)
    {
        IdSearch search = new(ids, Volatile.Read(ref _now));
        _searches[Interlocked.Increment(ref _lastSearch)] = search;
        if (Service.Labels.IsClosed)
            search.End(Service.Node);
        Service.Wake();
        return search.Done;
    }

    private void AdvanceSearches()
    {
        if (_searches.IsEmpty)
            return;
        IEnumerable<int> expected = _links
            .Values.Where(link => _now - link.HeardAt < Timeouts.AbsentService.TotalSeconds)
            .Select(link => link.Node);
        int? away = expected.Except(_present).Except(Gone).Cast<int?>().FirstOrDefault();
        foreach ((long number, IdSearch search) in _searches)
        {
            search.Advance(_present, away, _now, (node, ids) => Send(_links[node], new(ServiceMessageKind.Search, number) { Ids = ids }));
            if (search.Done.IsCompleted)
                _searches.TryRemove(number, out _);
        }
    }

    /// <summary>A replica that leaves may never return, so no pause holds its weights back.</summary>
    private double WeightsDueAt(ServiceLink link) =>
        !Service.HasModel || link.UnderWay is not null || !_neighbours.Contains(link.Node) ? double.PositiveInfinity
        : _topology.IsOfReplicas && _stage == ServiceStage.Leaving ? link.UrgentAt
        : IsPaused ? double.PositiveInfinity
        : link.DueAt;

    private void SendBatch(ServiceLink link)
    {
        if (link.RelayAt <= _now)
            link.ReleaseRelayed(_now);
        if (link.IsOverdue(_now))
        {
            Resends++;
            Send(link, link.RepeatBatch(_now));
        }
        else if (WeightsDueAt(link) <= _now)
        {
            int bytes = Send(link, link.BeginBatch(Service.Weights, _now));
            link.Charge(bytes / BytesPerSecond * _neighbours.Count, _topology.LeastPause);
        }
        else if (link is { UnderWay: null, Records.Count: > 0 })
            Send(link, link.BeginBatch(model: null, _now));
    }

    private int Send(ServiceLink link, ServiceMessage message) => Send(link.Node, link.Standing?.Life ?? 0, message);

    /// <summary>Returns the bytes of the message.</summary>
    private int Send(int node, long life, ServiceMessage message)
    {
        ServiceMessage signed = message with
        {
            Sender = _standing,
            ToLife = life,
            Totals = Service.Totals,
            Classes = Service.ClassHashes,
            KeepsSpelling = Service.Reader.KeepsSpelling,
        };
        ReadOnlySpan<byte> bytes = signed.ToBytes(Service.Weights);
        _send(node, bytes);
        return bytes.Length;
    }
}
