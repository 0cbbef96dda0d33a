using Gossip.Data.Tables;
using Gossip.Objectives.Contracts;
using TorchSharp;

namespace Gossip.Torch.Devices;

/// <summary>
/// The cards of some nodes of a cluster's process. Each node takes the card that has the fewest nodes of the whole process, and gives it
/// back when its rows are freed. So nodes that come later fill the gaps. Among equals, node k takes card k, since processes
/// that were started by hand may share the cards.
/// </summary>
internal sealed class CardLeases
{
    private static readonly Lock s_gate = new();
    private static readonly Dictionary<string, int> s_nodesByCard = [];

    private readonly Dictionary<int, Lease> _leases = [];
    private readonly KeptParts _kept;
    private readonly torch.Device _first;

    /// <param name="cards">The cards of the process.</param>
    /// <param name="nodes">The nodes.</param>
    /// <param name="kept">Has the cards of the nodes that stay with a member of a pool.</param>
    public CardLeases(IReadOnlyList<torch.Device> cards, IReadOnlyList<int> nodes, KeptParts kept)
    {
        _kept = kept;
        foreach (int node in nodes)
            _leases[node] = kept.Of("card", node, () => new Lease(cards, node), lease => [lease]);
        _first = _leases[nodes[0]].Card;
    }

    /// <summary>Which card computes for which nodes, in a sentence.</summary>
    public string Note => "this process computes on " + string.Join("; ", _leases.Keys.GroupBy(node => Of(node).ToString()).Select(Words));

    /// <summary>The card of a node. Rows of other processes' nodes would go to the first own card.</summary>
    public torch.Device Of(int node) => _leases.GetValueOrDefault(node)?.Card ?? _first;

    /// <summary>Gives the card of a node back, unless it has none or stays.</summary>
    public void Return(int node) => _kept.FreeOthers(_leases.TryGetValue(node, out Lease? lease) ? [lease] : []);

    public void ReturnAll() => _kept.FreeOthers(_leases.Values);

    private static int NodesOn(torch.Device card) => s_nodesByCard.GetValueOrDefault(card.ToString());

    private static string Words(IGrouping<string, int> card) =>
        $"{card.Key} for {(card.Count() == 1 ? "node" : "nodes")} {string.Join(", ", card)}";

    /// <summary>The place of one node on a card.</summary>
    private sealed class Lease : IFreesRows
    {
        private bool _isReturned;

        public Lease(IReadOnlyList<torch.Device> cards, int node)
        {
            lock (s_gate)
            {
                Card = Enumerable.Range(node, cards.Count).Select(k => cards[k % cards.Count]).MinBy(NodesOn)!;
                s_nodesByCard[Card.ToString()] = NodesOn(Card) + 1;
            }
        }

        public torch.Device Card { get; }

        public void FreeRows()
        {
            lock (s_gate)
            {
                if (!_isReturned)
                    s_nodesByCard[Card.ToString()]--;
                _isReturned = true;
            }
        }
    }
}
