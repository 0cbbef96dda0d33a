using Gossip.Topology;

namespace Gossip.Nodes.Engines.Federated;

/// <summary>
/// Which servers hear which clients: one server that hears all, or a server at every node of a graph that hears its own client and
/// its neighbours'. A client works on the model of its home, and every server that hears it takes in the difference that it has made.
/// </summary>
internal sealed class ClientRouting
{
    private readonly int _servers;

    private ClientRouting(int[][] clients, int count)
    {
        (Clients, _servers) = (clients, clients.Length);
        List<Ear>[] ears = [.. Enumerable.Range(0, count).Select(_ => new List<Ear>())];
        for (int s = 0; s < clients.Length; s++)
            for (int k = 0; k < clients[s].Length; k++)
                ears[clients[s][k]].Add(new(s, k));
        Ears = [.. ears.Select(each => each.ToArray())];
    }

    /// <summary>The clients that a server hears, ascending: client k of server s is Clients[s][k].</summary>
    public int[][] Clients { get; }

    /// <summary>Who hears a client.</summary>
    public Ear[][] Ears { get; }

    /// <summary>One server and so many clients.</summary>
    private static ClientRouting Central(int clients) => new([[.. Enumerable.Range(0, clients)]], clients);

    /// <summary>A server at every node.</summary>
    private static ClientRouting Of(Graph graph) => new([.. Enumerable.Range(0, graph.Nodes).Select(i => MixingWeights.Row(graph, i).Nodes)], graph.Nodes);

    /// <summary>Those of a graph, or of one server where there is none.</summary>
    public static ClientRouting Of(Graph? graph, int clients) => graph is null ? Central(clients) : Of(graph);

    /// <summary>The server whose model a client works on.</summary>
    public int HomeOf(int client) => _servers == 1 ? 0 : client;

    /// <summary>A client's place among those that its home hears.</summary>
    public int PlaceOf(int client)
    {
        foreach (Ear ear in Ears[client])
            if (ear.Server == HomeOf(client)) return ear.Place;
        throw new InvalidOperationException($"client {client} has no home");
    }

    /// <summary>A server that hears a client.</summary>
    /// <param name="Server">The server.</param>
    /// <param name="Place">The client's place among those that it hears.</param>
    internal readonly record struct Ear(int Server, int Place);
}
