using Gossip.Methods.Federated;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>Finds clients whose process lives, but whose update does not come, and takes their influence on latest models.</summary>
internal sealed class SilentClients(ServerState state, Action<string> notice)
{
    /// <summary>A new leader waits for so many of a client's usual local rounds.</summary>
    private const double Patience = 10;

    /// <summary>The local round that each client was last seen at, and since when.</summary>
    private readonly (long? Round, double Since)[] _seen = new (long?, double)[state.Clients];

    private double? _firstLook;
    private bool _hasNamedSlowest;

    /// <summary>The clients that were silent at the last look.</summary>
    public int[] Found { get; private set; } = [];

    private LatestModels Table => state.Latest!;

    /// <summary>Names the clients that have newly fallen silent, and once the slowest.</summary>
    /// <param name="clients">Where each client stands.</param>
    /// <param name="missing">The clients whose processes the server waits for. They keep their influence.</param>
    /// <param name="now">The time in seconds.</param>
    /// <param name="time">The time of the run.</param>
    public void Look(ClientEntry[] clients, IReadOnlyList<int> missing, double now, double time)
    {
        for (int i = 0; i < clients.Length; i++)
            if (clients[i].Phase != ClientPhase.Out || clients[i].Assigned != _seen[i].Round || missing.Contains(i))
                _seen[i] = (clients[i].Assigned, now);
        IEnumerable<int> awaited = Enumerable
            .Range(0, clients.Length)
            .Where(i => now > _seen[i].Since + Timeouts.SilentClient.TotalSeconds);
        int[] silent = [.. awaited.Where(i => Found.Contains(i) || IsOverdue(i, clients[i].Handed, time))];
        int[] newly = [.. silent.Except(Found)];
        Found = silent;
        Array.ForEach(newly, Table.Silence);
        if (ServerReport.OfSilence(newly) is { } line)
            notice(line);
        NameSlowest(now);
    }

    /// <summary>During a refill, the other clients wait, so no rounds pass by which to judge. The run's time does pass.</summary>
    private bool IsOverdue(int client, double handed, double time)
    {
        if (!Table.IsRefilling)
            return Table.IsOverdue(client) && state.IsOverdue(client);
        return state.Updates[client] == 0 || time - handed > Patience * handed / state.Updates[client];
    }

    private void NameSlowest(double now)
    {
        _firstLook ??= now;
        if (_hasNamedSlowest || now < _firstLook + Timeouts.SilentClient.TotalSeconds || Table.Slowest is not { } client)
            return;
        // The rounds of fast clients vary with the machine's load, so the client must also have fallen behind.
        if (2 * state.Updates[client] * state.Clients > state.AllUpdates)
            return;
        _hasNamedSlowest = true;
        notice(ServerReport.OfSlowness(client, Table.Influences));
    }
}
