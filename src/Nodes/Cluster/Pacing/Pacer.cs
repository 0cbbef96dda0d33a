using Akka.Actor;

namespace Gossip.Nodes.Cluster.Pacing;

/// <summary>Follows how fast the run of a process goes, and shares that with the other processes. It acts several times a second.</summary>
internal abstract class Pacer : IDisposable
{
    private readonly ITimer _timer;
    private readonly Lock _gate = new();

    protected Pacer(MethodClock clock)
    {
        Clock = clock;
        _timer = clock.Wall.CreateTimer(_ => Beat(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    public MethodClock Clock { get; }

    /// <summary>The paces of all processes.</summary>
    public PaceTable Paces { get; } = new();

    /// <summary>The method's time at this process.</summary>
    public virtual double Time => Clock.Now;

    /// <summary>The unit over the shortest that is safe here. Ordered events are safe in any unit, which counts as 1.</summary>
    public double Margin { get; protected set; } = 1;

    /// <summary>What holds the run back now, in words; null where nothing does.</summary>
    public virtual string? Trouble => null;

    /// <summary>The seconds until the next beat.</summary>
    protected virtual double Period => Ticker.Idle;

    protected double Now => Clock.Wall.Seconds();

    /// <summary>Takes the pace of another process.</summary>
    public virtual void Hear(Address member, Pace pace) => Paces.Hear(member, pace, Now);

    /// <summary>Adapts now, and from then on after each <see cref="Period"/>.</summary>
    public void Beat()
    {
        lock (_gate)
        {
            Adapt();
            _timer.Change(TimeSpan.FromSeconds(Period), Timeout.InfiniteTimeSpan);
        }
    }

    public void Dispose() => _timer.Dispose();

    /// <summary>Sets the clock's unit from the latest figures, and offers the own pace to the table.</summary>
    protected abstract void Adapt();
}
