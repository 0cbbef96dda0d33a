using Akka.Actor;

namespace Gossip.Nodes.Engines.Federated;

/// <summary>Local rounds as a message: to an actor when they begin, and back to the server when they are done. Used again where it is of one client.</summary>
internal sealed class ClientTask(IActorRef actor, (int Client, long Round)[] group)
{
    // several begin as they are made; a client alone has nothing to do at first, or has done it before the run was interrupted
    private volatile bool _isDone = group.Length == 1;

    /// <summary>Who does it.</summary>
    public IActorRef Actor => actor;

    /// <summary>The clients, with the numbers of their local rounds.</summary>
    public ReadOnlySpan<(int Client, long Round)> Group => group;

    /// <summary>What went wrong; null where nothing did.</summary>
    public Exception? Failure { get; private set; }

    /// <summary>Whether the differences are in the clients' slots.</summary>
    public bool IsDone => _isDone;

    /// <summary>The one client's next local round is about to be sent.</summary>
    public void Begin(long round)
    {
        (group[0].Round, _isDone) = (round, false);
    }

    /// <summary>It is done.</summary>
    public void End(Exception? failure)
    {
        Failure = failure;
        _isDone = true;
    }
}
