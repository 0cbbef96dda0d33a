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

    private readonly Dictionary<int, torch.Device> _cards = [];
    private readonly HashSet<int> _returned = [];
    private readonly torch.Device _first;

    public CardLeases(IReadOnlyList<torch.Device> cards, IReadOnlyList<int> nodes)
    {
        lock (s_gate)
        {
            foreach (int node in nodes)
            {
                _cards[node] = Enumerable.Range(node, cards.Count).Select(k => cards[k % cards.Count]).MinBy(NodesOn)!;
                s_nodesByCard[_cards[node].ToString()] = NodesOn(_cards[node]) + 1;
            }
        }
        _first = _cards[nodes[0]];
    }

    /// <summary>Which card computes for which nodes, in a sentence.</summary>
    public string Note =>
        "this process computes on " + string.Join("; ", _cards.GroupBy(node => node.Value.ToString(), node => node.Key).Select(Words));

    /// <summary>The card of a node. Rows of other processes' nodes would go to the first own card.</summary>
    public torch.Device Of(int node) => _cards.GetValueOrDefault(node, _first);

    /// <summary>Gives the card of a node back, unless it has none.</summary>
    public void Return(int node)
    {
        lock (s_gate)
        {
            if (_cards.TryGetValue(node, out torch.Device? card) && _returned.Add(node))
                s_nodesByCard[card.ToString()]--;
        }
    }

    public void ReturnAll()
    {
        foreach (int node in _cards.Keys)
            Return(node);
    }

    private static int NodesOn(torch.Device card) => s_nodesByCard.GetValueOrDefault(card.ToString());

    private static string Words(IGrouping<string, int> card) =>
        $"{card.Key} for {(card.Count() == 1 ? "node" : "nodes")} {string.Join(", ", card)}";
}
