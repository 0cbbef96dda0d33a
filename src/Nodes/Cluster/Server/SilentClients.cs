using Gossip.Methods.Federated;
using Gossip.Nodes.Federated.Live;
using Gossip.Nodes.Live;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>Finds clients whose process lives, but whose update does not come. Their old entries hold a mean of latest models back.</summary>
internal sealed class SilentClients(ServerState state, Action<string> notice)
{
    /// <summary>A shorter silence may be a pause of the machine.</summary>
    private const double LeastSeconds = 10;

    /// <summary>The local round that each client was last seen at, and since when.</summary>
    private readonly (long? Round, double Since)[] _seen = new (long?, double)[state.Clients];

    /// <summary>The clients that were silent at the last look.</summary>
    public int[] Found { get; private set; } = [];

    /// <summary>Looks at the clients at a time in seconds, and names those that have newly fallen silent.</summary>
    public void ReportNewlySilent(ClientEntry[] clients, double now)
    {
        for (int i = 0; i < clients.Length; i++)
            if (clients[i].Phase != ClientPhase.Out || clients[i].Assigned != _seen[i].Round)
                _seen[i] = (clients[i].Assigned, now);
        int[] silent = [.. Enumerable.Range(0, clients.Length).Where(i => now > _seen[i].Since + LeastSeconds && IsOverdue(i))];
        if (ServerReport.OfSilence([.. silent.Except(Found)]) is { } line)
            notice(line);
        Found = silent;
    }

    /// <summary>During a refill, the other clients wait, so no rounds pass by which to judge.</summary>
    private bool IsOverdue(int client) => state.Latest!.IsRefilling || state.IsOverdue(client);
}
