using Akka.Actor;
using Akka.Dispatch;
using Akka.Event;
using Gossip.Nodes.Actors;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>Hands Akka's errors to the process's notices; its warnings are about what the cluster mends by itself.</summary>
internal sealed class NoticeLogger : UntypedActor, IRequiresMessageQueue<ILoggerMessageQueueSemantics>
{
    /// <inheritdoc/>
    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case InitializeLogger:
                Sender.Tell(new LoggerInitialized());
                break;
            // The membership tells of a lost process itself, and by its name.
            case Error error when error.Cause?.GetType().Name != "EndpointDisassociatedException":
                Supervision.Of(Context.System)?.Log(error);
                break;
        }
    }
}

/// <summary>Takes the place of Akka's logger for the console, which would print the errors that come while an actor system ends.</summary>
internal sealed class SilentLogger : MinimalLogger
{
    protected override void Log(object message) { }
}
