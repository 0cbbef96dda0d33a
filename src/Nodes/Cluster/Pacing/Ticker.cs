using Akka.Actor;
using Gossip.Nodes.Live;

namespace Gossip.Nodes.Cluster.Pacing;

/// <summary>
/// The Poisson clocks of a process. Its owner sleeps for <see cref="UntilDue"/> and then calls <see cref="Look"/>, which tells the nodes
/// what is due. Times are absolute (next += gap), so nothing is lost when it wakes late. Nodes also get a <see cref="CheckTimeouts"/>
/// every few milliseconds, to repeat offers that have waited too long.
/// </summary>
/// <param name="time">The clock of the process.</param>
/// <param name="checkSeconds">The seconds between two checks on a node.</param>
internal sealed class Ticker(MethodClock time, double checkSeconds = 0.01)
{
    /// <summary>A process that has overslept by so many seconds was stopped, and has not lived through them.</summary>
    private const double Asleep = 2;

    /// <summary>Seconds between two looks while time stands still, and between two checks where units are long.</summary>
    private const double Idle = 0.25;

    /// <summary>Ticks that follow each other closely are told together: the owner sleeps for at least this share of a unit, or a millisecond.</summary>
    private const double LeastShare = 0.125;
    private const double Millisecond = 1e-3;

    private readonly Lock _gate = new();
    private readonly PriorityQueue<PoissonClock, double> _due = new();
    private CheckTimeouts[] _checks = [];
    private double _skipped;
    private double _overslept;
    private double _lookedAt = time.Wall.Seconds();
    private double _checkedAt = time.Wall.Seconds();
    private double _planned;
    private double _movedAt;
    private (double Time, double Skipped) _read;
    private bool _wasRunning;

    /// <summary>Called when the owner is to look before its sleep is over.</summary>
    public Action Wake { get; set; } = () => { };

    /// <summary>Called after every look, with the time of the next tick.</summary>
    public Action<double> Looked { get; set; } = _ => { };

    /// <summary>Whether there are Poisson clocks. Without them, nodes act when they are checked on.</summary>
    public bool HasClocks { get; private set; }

    /// <summary>How late ticks are, in seconds: how long the owner oversleeps, smoothed over the last hundreds of looks.</summary>
    public double Lateness => _overslept + (HasClocks ? 0 : checkSeconds / 2);

    /// <summary>How long ago it looked last, in seconds.</summary>
    public double SinceLook => time.Wall.Seconds() - Volatile.Read(ref _lookedAt);

    /// <summary>How long the longest of the nodes' mailboxes is, in seconds, as far as can be seen from outside.</summary>
    public double Waiting => Volatile.Read(ref _checks).Aggregate(0.0, (longest, check) => Math.Max(longest, check.Waiting));

    private double CheckSeconds => HasClocks ? Math.Clamp(LeastShare * time.Unit, checkSeconds, Idle) : checkSeconds;

    /// <summary>Replaces all clocks; <paramref name="nodes"/> are the actors to be checked on.</summary>
    public void Set(IEnumerable<PoissonClock> clocks, IEnumerable<ICanTell> nodes)
    {
        lock (_gate)
        {
            _due.Clear();
            (double now, _skipped) = time.Read();
            foreach (PoissonClock clock in clocks)
                _due.Enqueue(clock, clock.After(now));
            HasClocks = _due.Count > 0;
            _checks = [.. nodes.Select(node => new CheckTimeouts(node, time.Wall))];
        }
        Wake();
    }

    /// <summary>The seconds until the next tick, or the next check.</summary>
    public double UntilDue()
    {
        lock (_gate)
        {
            double unit = time.Unit;
            double untilCheck = _checkedAt + CheckSeconds - time.Wall.Seconds();
            double untilTick = _due.TryPeek(out _, out double next) ? (next - time.Now) * unit : untilCheck;
            // The longer the clock has waited for other processes, the less it matters when exactly it goes on.
            if (time.IsWaiting)
                untilTick = (_lookedAt - _movedAt) / 8;
            _wasRunning = time.IsRunning;
            return _planned = _wasRunning ? Math.Max(Math.Min(untilTick, untilCheck), Math.Min(LeastShare * unit, Millisecond)) : Idle;
        }
    }

    /// <summary>Tells the nodes their ticks, and checks on them if that is due.</summary>
    public void Look()
    {
        double now = time.Wall.Seconds();
        double slept = now - _lookedAt;
        Volatile.Write(ref _lookedAt, now);
        if (slept > Asleep && time.IsRunning)
            time.Forget(_read);
        else if (_wasRunning)
            _overslept += (Math.Clamp(slept - _planned, 0, 4 * _overslept + Millisecond) - _overslept) / 128;
        double next;
        lock (_gate)
        {
            if (time.IsRunning)
                TellDue();
            next = _due.TryPeek(out _, out double due) ? due : double.PositiveInfinity;
            if (now - _checkedAt >= CheckSeconds)
            {
                _checkedAt = now;
                Array.ForEach(_checks, check => check.Send());
            }
        }
        Looked(next);
        _read = time.Read();
        if (!time.IsWaiting)
            _movedAt = now;
    }

    private void TellDue()
    {
        (double now, double skipped) = time.Read();
        if (skipped > _skipped)
            Jump(now);
        _skipped = skipped;
        while (_due.TryPeek(out PoissonClock? due, out double next) && next <= now)
        {
            due.Node.Tell(due.Tick, ActorRefs.NoSender);
            _due.DequeueEnqueue(due, due.After(next));
        }
    }

    /// <summary>What would have ticked in the time that was jumped over is not made up for.</summary>
    private void Jump(double now)
    {
        PoissonClock[] all = [.. _due.UnorderedItems.Select(item => item.Element)];
        _due.Clear();
        foreach (PoissonClock clock in all)
            _due.Enqueue(clock, clock.After(now));
    }
}
