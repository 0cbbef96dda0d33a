using Akka.Actor;
using Gossip.Nodes.Actors;

namespace Gossip.Nodes.Cluster.Pacing;

/// <summary>
/// The timers of a process. Its owner sleeps for <see cref="UntilDue"/>, and then calls <see cref="TellDue"/>. Nodes get the alarms that they
/// have set, and every few milliseconds a <see cref="CheckTimeouts"/>, to ask again for what has not come.
/// </summary>
/// <param name="time">The clock of the process.</param>
/// <param name="checkSeconds">The seconds between two checks on a node.</param>
internal sealed class Ticker(MethodClock time, double checkSeconds = 0.01)
{
    /// <summary>The seconds between two checks while time stands still.</summary>
    public const double Idle = 0.25;

    /// <summary>A process that has overslept by so many seconds was stopped, and has not lived through them.</summary>
    private const double Asleep = 2;

    private const double Millisecond = 1e-3;

    private readonly Lock _gate = new();
    private readonly PriorityQueue<ICanTell, double> _alarms = new();
    private CheckTimeouts[] _checks = [];
    private double _overslept;
    private double _lookedAt = time.Wall.Seconds();
    private double _checkedAt = time.Wall.Seconds();
    private double _dueAt;
    private (double Time, double Skipped) _read;

    /// <summary>Called when the owner is to look before its sleep is over.</summary>
    public Action Wake { get; set; } = () => { };

    public double CheckSeconds { get; set; } = checkSeconds;

    /// <summary>How long the owner oversleeps, in seconds, smoothed over the last hundreds of looks.</summary>
    public double Lateness => _overslept;

    /// <summary>How long ago it looked last, in seconds.</summary>
    public double SinceLook => time.Wall.Seconds() - Volatile.Read(ref _lookedAt);

    /// <summary>How long the longest of the nodes' mailboxes is, in seconds, as far as can be seen from outside.</summary>
    public double Waiting => Volatile.Read(ref _checks).Aggregate(0.0, (longest, check) => Math.Max(longest, check.Waiting));

    private double CheckAt => _checkedAt + (time.IsRunning ? CheckSeconds : Idle);

    /// <summary>For how many seconds the actor at a place among those of <see cref="Set"/> has not taken its check.</summary>
    public double WaitingAt(int place) => Volatile.Read(ref _checks).ElementAtOrDefault(place)?.Waiting ?? 0;

    /// <summary>Names the actors to be checked on. The same actors keep their checks, which tell for how long one is blocked.</summary>
    public void Set(IEnumerable<ICanTell> nodes)
    {
        ICanTell[] actors = [.. nodes];
        if (!actors.SequenceEqual(Volatile.Read(ref _checks).Select(check => check.Node)))
            Volatile.Write(ref _checks, [.. actors.Select(node => new CheckTimeouts(node, time.Wall))]);
        CheckNow();
    }

    /// <summary>Checks on all nodes without delay, as when time goes on after a pause.</summary>
    public void CheckNow()
    {
        Array.ForEach(Volatile.Read(ref _checks), check => check.Send());
        Wake();
    }

    /// <summary>Sends a node an <see cref="Alarm"/> at some seconds of the wall clock.</summary>
    public void SetAlarm(ICanTell node, double at)
    {
        lock (_gate)
        {
            _alarms.Enqueue(node, at);
            if (at >= _dueAt - Millisecond)
                return;
            _dueAt = at;
        }
        Wake();
    }

    /// <summary>The seconds until the next alarm or check, and at least a millisecond.</summary>
    public double UntilDue()
    {
        lock (_gate)
        {
            double now = time.Wall.Seconds();
            _dueAt = Math.Max(now + Millisecond, _alarms.TryPeek(out _, out double alarm) ? Math.Min(alarm, CheckAt) : CheckAt);
            return _dueAt - now;
        }
    }

    /// <summary>Sends the alarms and the checks that are due.</summary>
    public void TellDue()
    {
        double now = time.Wall.Seconds();
        if (SinceLook > Asleep && time.IsRunning)
            time.Forget(_read);
        else if (time.IsRunning)
            _overslept += (Math.Clamp(now - _dueAt, 0, 4 * _overslept + Millisecond) - _overslept) / 128;
        Volatile.Write(ref _lookedAt, now);
        lock (_gate)
        {
            while (_alarms.TryPeek(out _, out double alarm) && alarm <= now)
                _alarms.Dequeue().Tell(Alarm.Ring, ActorRefs.NoSender);
        }
        if (now >= CheckAt)
        {
            _checkedAt = now;
            Array.ForEach(Volatile.Read(ref _checks), check => check.Send());
        }
        _read = time.Read();
    }
}
