using Akka.Actor;

namespace Gossip.Nodes.Engines.Federated;

/// <summary>The server's side of the clients' work: sends local rounds to the clients' actors, in turn, and knows which are under way.</summary>
internal sealed class ClientDispatcher : IClientWork
{
    private readonly ClientTask[] _alone, _last;

    public ClientDispatcher(IActorRef[] actors, int clients)
    {
        _alone = [.. Enumerable.Range(0, clients).Select(client => new ClientTask(actors[client % actors.Length], [(client, 0)]))];
        _last = [.. _alone];
    }

    /// <summary>Who is told of finished rounds.</summary>
    public IActorRef Server { get; set; } = ActorRefs.Nobody;

    /// <summary>Tasks that have been sent and not been told to be done.</summary>
    public int UnderWay { get; private set; }

    public void Begin(ReadOnlySpan<(int Client, long Round)> group)
    {
        ClientTask task = _alone[group[0].Client];
        if (group.Length == 1) task.Begin(group[0].Round);
        else task = new(task.Actor, group.ToArray());
        foreach ((int client, _) in group) _last[client] = task;
        UnderWay++;
        task.Actor.Tell(task, Server);
    }

    public bool IsDone(int client) => _last[client].IsDone;

    /// <summary>The server has been told that a local round is done.</summary>
    public void Returned(ClientTask task)
    {
        UnderWay--;
        if (task.Failure is { } cause) throw cause;
    }
}
