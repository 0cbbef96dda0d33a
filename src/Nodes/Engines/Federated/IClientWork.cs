namespace Gossip.Nodes.Engines.Federated;

/// <summary>Who does the clients' local rounds: this thread at once, or actors by and by.</summary>
internal interface IClientWork
{
    /// <summary>
    /// Begins local rounds, of one client or of several that are trained at once, from the models in their slots; the differences are put in the
    /// same places.
    /// </summary>
    /// <param name="group">The clients, each with the number of its local round, from 0 on.</param>
    void Begin(ReadOnlySpan<(int Client, long Round)> group);

    /// <summary>Whether the difference is there. If it is not, the engine stops and is to be run again.</summary>
    bool IsDone(int client);
}
