using Gossip.Methods.Trust;

namespace Gossip.Nodes.Engines.Federated;

/// <summary>What servers take of an update where clients lie. A liar sees the honest updates of the open round, and those that are on their way.</summary>
internal sealed class ToldUpdates(Distrust distrust, FederationState state, IClientWork work)
{
    private readonly HonestDifferences _honest = new(state.Server.Dimension);
    private readonly double[] _told = new double[state.Server.Model.Length];

    /// <summary>For the models and updates of neighbours on a graph.</summary>
    public ClippedGossip Gossip { get; } = new(distrust, state.Server.Dimension);

    /// <summary>Lets a client see what it needs to; false while some of that is being computed.</summary>
    public bool TryLook(int client)
    {
        if (!distrust.Lies(client)) return true;
        _honest.Begin(withReceiver: false);
        foreach (int i in state.Around.Clients[state.Around.HomeOf(client)])
        {
            if (distrust.Lies(i) || state.IsLost[i] || state.LocalRounds[i] == 0 || double.IsNaN(state.Arrival[i]) && state.Base[i] < state.Server.Rounds) continue;
            if (!work.IsDone(i)) return false;
            _honest.Add(state.Slot(i));
        }
        return true;
    }

    /// <summary>The update of the client that has looked last, at one server.</summary>
    public ReadOnlySpan<double> At(int server, int client)
    {
        if (state.Servers.Length > 1 && server == client) return state.Slot(client);
        state.Slot(client).CopyTo(_told);
        if (distrust.Lies(client)) distrust.Attack!.Tell(_told.AsSpan(0, state.Server.Dimension), _honest, server);
        Gossip.Clip(_told);
        return _told;
    }
}
