using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Wire;

namespace Gossip.Cluster.Tests.Simulated;

/// <summary>The platform of one simulated process. All that the process does follows an event here, so without events it is dead or stopped.</summary>
internal sealed class Machine(World world, string name) : Platform
{
    private static readonly DateTimeOffset s_start = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private TimeSpan _stoppedUntil;

    /// <summary>Raised when the process ends, for its sockets.</summary>
    public event Action? Ending;

    /// <summary>The second at which its processor has done all its work, where it has only one.</summary>
    public double FreeAt;

    public World World => world;

    public string Name => name;

    public bool HasEnded { get; private set; }

    public bool IsRunning => !HasEnded && world.Agenda.Now >= _stoppedUntil;

    public override TaskScheduler Threads => world.Agenda;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    /// <summary>No real clock shows 0, which often stands for "never".</summary>
    public override long GetTimestamp() => TimeSpan.TicksPerHour + world.Agenda.Now.Ticks;

    public override DateTimeOffset GetUtcNow() => s_start + world.Agenda.Now + world.ClockErrors.GetValueOrDefault(name);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        Alarm alarm = new(this, () => callback(state));
        alarm.Change(dueTime, period);
        return alarm;
    }

    public override IPort Open(TransportOptions options) => new Port(this, options);

    public override SharedFolder FolderAt(string path) => world.Storage.Mount(this, path);

    public override IDisposable Drive(Ticker ticker)
    {
        Alarm? alarm = null;
        alarm = new(this, () =>
        {
            ticker.TellDue();
            alarm!.Change(TimeSpan.FromSeconds(ticker.UntilDue()) + TimeSpan.FromMicroseconds(1), Timeout.InfiniteTimeSpan);
        });
        ticker.Wake = () => alarm.Change(TimeSpan.Zero, Timeout.InfiniteTimeSpan);
        ticker.Wake();
        return alarm;
    }

    public override void Wait(Task task)
    {
        Agenda.Block(task);
        base.Wait(task);
    }

    public override Task<T> Compute<T>(Func<T> work) => world.ChargesPasses ? OnOwnThread(work) : base.Compute(work);

    public override void Charge(int node)
    {
        if (!world.ChargesPasses)
            return;
        FreeAt = Math.Max(FreeAt, world.Now) + SecondsOf(node);
        Wait(Task.Delay(TimeSpan.FromSeconds(FreeAt - world.Now), this));
    }

    /// <summary>The seconds of a node's next gradient here.</summary>
    public double SecondsOf(int node) => world.WorkSeconds(node) * world.Slowness(name);

    /// <summary>Does something later, or as soon after that as the process runs.</summary>
    public void After(double seconds, Action action) => At(world.Agenda.Now + TimeSpan.FromSeconds(seconds), action);

    /// <summary>Stops the process for a while, as SIGSTOP does.</summary>
    public void Stop(double seconds) => _stoppedUntil = world.Agenda.Now + TimeSpan.FromSeconds(seconds);

    public void End()
    {
        if (HasEnded)
            return;
        HasEnded = true;
        Ending?.Invoke();
    }

    private void At(TimeSpan time, Action action) => world.Agenda.At(time, () =>
        {
            if (IsRunning)
                action();
            else if (!HasEnded)
                At(_stoppedUntil, action);
        });

    private sealed class Alarm(Machine machine, Action ring) : ITimer
    {
        private long _changes;
        private bool _isDisposed;

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            long change = ++_changes;
            if (dueTime != Timeout.InfiniteTimeSpan && !_isDisposed)
                machine.At(machine.World.Agenda.Now + dueTime, () => Ring(change, period));
            return !_isDisposed;
        }

        public void Dispose() => _isDisposed = true;

        public ValueTask DisposeAsync()
        {
            Dispose();
            return default;
        }

        private void Ring(long change, TimeSpan period)
        {
            if (change != _changes || _isDisposed)
                return;
            if (period > TimeSpan.Zero)
                Change(period, period);
            ring();
        }
    }
}
