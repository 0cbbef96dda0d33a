using System.Diagnostics;
using Akka.Actor;
using Gossip.Core;
using Gossip.Nodes.Cluster.Pacing;

namespace Gossip.Nodes.Live;

/// <summary>
/// The Poisson clocks of a process: one thread that sleeps until the next tick, and tells the nodes what is due. Times are
/// absolute (next += gap), so nothing is lost when it wakes late. Nodes also get a <see cref="CheckTimeouts"/> every few
/// milliseconds, to repeat offers that have waited too long. While time stands still it looks seldom, until it is woken.
/// </summary>
internal sealed class ClockThread : IDisposable
{
    private const double Asleep = 2;

    /// <summary>Milliseconds between two looks while time stands still.</summary>
    private const int Idle = 250;

    /// <summary>Ticks that follow each other closely are told together: the thread sleeps for at least this share of a unit, or a millisecond.</summary>
    private const double LeastShare = 0.125, Millisecond = 1e-3;
    private readonly double _checkSeconds;
    private readonly Lock _gate = new();
    private readonly MethodClock _time;
    private readonly PriorityQueue<PoissonClock, double> _due = new();
    private readonly Thread _thread;
    private readonly AutoResetEvent _wake = new(false);
    private volatile bool _isStopped;
    private int _jumps;
    private double _overslept;
    private long _lookedAt = Stopwatch.GetTimestamp();
    private CheckTimeouts[] _checks = [];

    /// <summary>Starts the thread, without clocks; nodes are checked on every <paramref name="checkSeconds"/>.</summary>
    public ClockThread(MethodClock time, double checkSeconds = 0.01)
    {
        (_time, _checkSeconds) = (time, checkSeconds);
        _thread = new Thread(Loop) { IsBackground = true, Name = "clocks", Priority = ThreadPriority.AboveNormal };
        _thread.Start();
    }

    /// <summary>Whether there are Poisson clocks. Without them, nodes act when they are checked on.</summary>
    public bool HasClocks { get; private set; }

    /// <summary>How late ticks are, in seconds: how long the thread oversleeps, smoothed over the last hundreds of looks.</summary>
    public double Lateness => _overslept + (HasClocks ? 0 : _checkSeconds / 2);

    /// <summary>How long ago it looked last, in seconds.</summary>
    public double SinceLook => Stopwatch.GetElapsedTime(Volatile.Read(ref _lookedAt)).TotalSeconds;

    /// <summary>How long the longest of the nodes' mailboxes is, in seconds, as far as can be seen from outside.</summary>
    public double Waiting
    {
        get
        {
            CheckTimeouts[] checks = Volatile.Read(ref _checks);
            double longest = 0;
            foreach (CheckTimeouts check in checks) longest = Math.Max(longest, check.Waiting);
            return longest;
        }
    }

    /// <summary>Replaces all clocks; <paramref name="nodes"/> are the actors to be checked on.</summary>
    public void Set(IEnumerable<PoissonClock> clocks, IEnumerable<IActorRef> nodes)
    {
        lock (_gate)
        {
            _due.Clear();
            double now = _time.Now;
            foreach (PoissonClock clock in clocks) _due.Enqueue(clock, clock.After(now));
            HasClocks = _due.Count > 0;
            _checks = [.. nodes.Select(node => new CheckTimeouts(node))];
        }
    }

    /// <summary>Time goes on: it looks at once.</summary>
    public void Wake() => _wake.Set();

    /// <inheritdoc/>
    public void Dispose()
    {
        _isStopped = true;
        Wake();
        _thread.Join();
        _wake.Dispose();
    }

    private void Loop()
    {
        long checkedAt = Stopwatch.GetTimestamp(), awake = checkedAt;
        while (!_isStopped)
        {
            bool wasRunning = _time.IsRunning;
            double planned = UntilDue(_checkSeconds - Stopwatch.GetElapsedTime(checkedAt).TotalSeconds);
            if (wasRunning) FineSleep.For(planned);
            else _wake.WaitOne(Idle);
            long ticks = Stopwatch.GetTimestamp();
            Volatile.Write(ref _lookedAt, ticks);
            // a process that was stopped for seconds has not lived through them
            double slept = Stopwatch.GetElapsedTime(awake, ticks).TotalSeconds;
            if (slept > Asleep && _time.IsRunning) _time.Forget(slept);
            else if (wasRunning) _overslept += (Math.Min(slept - planned, 4 * _overslept + Millisecond) - _overslept) / 128;
            awake = ticks;
            lock (_gate)
            {
                if (_time.IsRunning) TellDue();
                if (Stopwatch.GetElapsedTime(checkedAt, ticks).TotalSeconds < _checkSeconds) continue;
                checkedAt = ticks;
                foreach (CheckTimeouts check in _checks) check.Send();
            }
        }
    }

    /// <summary>Seconds until the next tick, or the next check.</summary>
    private double UntilDue(double untilCheck)
    {
        lock (_gate)
        {
            double unit = _time.Unit, untilTick = _due.TryPeek(out _, out double time) ? (time - _time.Now) * unit : untilCheck;
            return Math.Max(Math.Min(untilTick, untilCheck), Math.Min(LeastShare * unit, Millisecond));
        }
    }

    private void TellDue()
    {
        double now = _time.Now;
        if (_time.Jumps != _jumps)
        {
            // what would have ticked in the time that was jumped over is not made up for
            _jumps = _time.Jumps;
            PoissonClock[] clocks = [.. _due.UnorderedItems.Select(item => item.Element)];
            _due.Clear();
            foreach (PoissonClock clock in clocks) _due.Enqueue(clock, clock.After(now));
        }
        while (_due.TryPeek(out PoissonClock? due, out double time) && time <= now)
        {
            due.Node.Tell(due.Tick, ActorRefs.NoSender);
            _due.DequeueEnqueue(due, due.After(time));
        }
    }
}
