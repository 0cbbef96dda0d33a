using Akka.Actor;

namespace Gossip.Nodes.Actors;

/// <summary>The gradient actor of every method in real time: it does one <see cref="Work"/> after another, and says how long each took.</summary>
internal sealed class GradientActor(TimeProvider wall) : UntypedActor
{
    protected override void OnReceive(object message) => Sender.Tell(Do((Work)message, wall), Self);

    /// <exception cref="WorkFailedException">The work has thrown.</exception>
    public static WorkDone Do(Work work, TimeProvider wall)
    {
        long began = wall.GetTimestamp();
        try
        {
            using (work.Watch?.Invoke())
                work.Run();
        }
        catch (Exception cause)
        {
            throw new WorkFailedException($"{work.Kind.Owner} {work.Node}: its {work.Kind.Name} failed", cause);
        }
        double seconds = wall.GetElapsedTime(began).TotalSeconds;
        if (work.Speed < 1)
            FineSleep.For(seconds / work.Speed - seconds);
        return new(work.Node, seconds / Math.Min(1, work.Speed));
    }
}

/// <summary>What a worker computes for a node. The result is left in memory that the node has lent.</summary>
internal sealed record Work(WorkKind Kind, int Node, Action Run)
{
    /// <summary>A speed below one makes the work take as many times longer.</summary>
    public double Speed { get; init; } = 1;

    /// <summary>How many gradients it takes, one after another.</summary>
    public int Gradients { get; init; } = 1;

    /// <summary>Called when the worker begins. The result is disposed of when it has ended.</summary>
    public Func<IDisposable>? Watch { get; init; }
}

/// <summary>What people call some work, and the node that it is for.</summary>
internal sealed record WorkKind(string Name, string Owner)
{
    public static WorkKind Gradient { get; } = new("gradient", "node");

    public static WorkKind LocalRound { get; } = new("local round", "client");

    /// <summary>Whether its duration depends on caches and networks, so that only other processes tell what is usual.</summary>
    public bool Varies { get; init; }

    /// <summary>The work of a process for all its nodes, such as a measurement.</summary>
    public static WorkKind OfProcess(string name) => new(name, "process");
}

/// <summary>A node's <see cref="Work"/> is done, after so many seconds.</summary>
internal sealed record WorkDone(int Node, double Seconds);
