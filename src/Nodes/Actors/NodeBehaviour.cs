using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Nodes.Actors;

/// <summary>
/// What a <see cref="GossipActor"/> does with its messages. Those that all methods have are sorted here, and each family of methods says
/// what they mean to its nodes. A behaviour has no thread, so tests run it in simulated time.
/// </summary>
/// <param name="inbox">Counts the messages of other nodes that wait.</param>
internal abstract class NodeBehaviour(Inbox inbox)
{
    private readonly Queue<object> _postponed = new();

    /// <summary>Whether a worker is changing what checkpoints and reports hold. These then wait until it is done.</summary>
    protected virtual bool IsInFlux => false;

    public virtual void Receive(object message)
    {
        switch (message)
        {
            case Arrival arrival:
                Hear(arrival);
                arrival.Return();
                inbox.Took();
                break;
            case WorkDone done:
                Finish(done);
                while (_postponed.TryDequeue(out object? request))
                    Answer(request);
                break;
            case CheckTimeouts check:
                Check(check.Take());
                break;
            case Save or Look when IsInFlux:
                _postponed.Enqueue(message);
                break;
            case Save or Look:
                Answer(message);
                break;
            default:
                Handle(message);
                break;
        }
    }

    /// <summary>A message of another node has come. Its vector is valid during the call.</summary>
    protected abstract void Hear(Arrival arrival);

    /// <summary>A worker's result is ready.</summary>
    protected abstract void Finish(WorkDone done);

    /// <summary>Called every few milliseconds, to repeat what has had no answer.</summary>
    /// <param name="lag">The seconds that this call has waited in the mailbox.</param>
    protected abstract void Check(double lag);

    /// <summary>Copies the nodes' states for their checkpoints, which another thread writes.</summary>
    /// <param name="mean">The model to save in the place of each node's own; null for none.</param>
    protected abstract void Write(double[]? mean);

    /// <summary>Says where the nodes are.</summary>
    protected abstract NodesReport Report(Detail detail);

    /// <summary>Takes the messages that only this family has, such as alarms and changes of the members.</summary>
    protected abstract void Handle(object message);

    private void Answer(object request)
    {
        if (request is Look look)
            look.Answer.TrySetResult(Report(look.Detail));
        else
            Write(((Save)request).Mean);
    }
}
