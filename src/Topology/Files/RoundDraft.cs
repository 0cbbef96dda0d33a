using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>The weights of rounds as a file tells them, between the nodes of its <see cref="GraphDraft"/>.</summary>
internal sealed class RoundDraft
{
    private readonly List<(int Round, Share Share)> _shares = [];

    public bool IsEmpty => _shares.Count == 0;

    public void Add(int round, Share share) => _shares.Add((round, share));

    /// <summary>The union with its rounds, from the lowest number to the highest. A round that is not mentioned has no messages.</summary>
    public GraphFile Apply(GraphDraft draft, GraphReading reading)
    {
        if (reading != GraphReading.Usual)
            throw InputException.At(draft.Name, "weights of rounds", "a plain graph, as parallel, part, weight and files of rates need");
        foreach (Edge edge in _shares.Where(each => each.Share.From != each.Share.To && each.Share.Weight != 0).Select(each => Edge.Between(each.Share.From, each.Share.To)).Distinct()) draft.Link(edge.I, edge.J);
        GraphFile file = new DraftRules(draft, reading).Apply();
        Connectivity.Require(file.Graph, draft.Name, "rounds that connect all nodes");
        int[] nodes = [.. draft.Names.Select(file.Graph.Find)];
        if (nodes.Contains(-1)) throw InputException.At(draft.Name, $"node {draft.Names[Array.IndexOf(nodes, -1)]} without a message", "rounds that connect all nodes");
        ILookup<int, Share> rounds = _shares.ToLookup(each => each.Round, each => each.Share with { From = nodes[each.Share.From], To = nodes[each.Share.To] });
        (int first, int last) = (rounds.Min(round => round.Key), rounds.Max(round => round.Key));
        Capacity.Require(last + 1L - first, GraphFile.NumbersEach * (nodes.Length + 8L), draft.Name);
        return file.With(new(file.Graph.Nodes, Enumerable.Range(first, last - first + 1).Select(round => rounds[round]), draft.Name, file.Graph.NameOf));
    }
}
