namespace Gossip.Nodes.Cluster.Pacing;

/// <summary>
/// The time of the method, in units of one expected gradient per node, as a process reads it from its wall clock. The
/// unit can change and the clock can be stopped; it never runs backwards. For several threads.
/// Nodes that gossip keep logical times of their own, and obey only its stops and its limit.
/// </summary>
internal sealed class MethodClock(double unit, TimeProvider wall)
{
    private const double Apart = 2, Fastest = 1.25;
    private double _behind;
    private readonly Lock _gate = new();
    private Segment _segment = new(wall.Seconds(), 0, unit, 1, IsRunning: false);

    /// <summary>The wall clock that it reads.</summary>
    public TimeProvider Wall => wall;

    /// <summary>The time now.</summary>
    public double Now => Volatile.Read(ref _segment).At(wall.Seconds());

    /// <summary>Seconds per unit of time.</summary>
    public double Unit => Volatile.Read(ref _segment).Unit;

    /// <summary>The seconds for which time has gone on.</summary>
    public double Seconds => Volatile.Read(ref _segment).SecondsAt(wall.Seconds());

    /// <summary>Whether time goes on.</summary>
    public bool IsRunning => Volatile.Read(ref _segment).IsRunning;

    /// <summary>The time at which it waits.</summary>
    public double Limit => Volatile.Read(ref _segment).Limit;

    /// <summary>Changes the unit from now on.</summary>
    public void SetUnit(double unit) => Change(s => s with { Unit = unit });

    /// <summary>Sets the clock on to a time if it is behind, and lets it wait at another.</summary>
    public void KeepWithin(double least, double most) => Change(s => s with { Time = Math.Max(s.Time, least), Limit = most });

    /// <summary>Lets time go on.</summary>
    public void Run() => Change(s => s with { IsRunning = true });

    /// <summary>Stops time.</summary>
    public void Pause() => Change(s => s with { IsRunning = false });

    /// <summary>
    /// Hears another process's time. Who is behind goes faster for a while, see <see cref="CatchUp"/>; who is more than
    /// <see cref="Apart"/> behind, as one that joins, sets its clock on.
    /// </summary>
    public void Hear(double time)
    {
        if (!double.IsFinite(time) || !IsRunning) return;
        if (time - Now <= Apart) AtomicMax.To(ref _behind, time - Now);
        else Change(s => s with { Time = Math.Max(s.Time, time), Skipped = s.Skipped + Math.Max(0, time - s.Time) });
    }

    /// <summary>Sets the speed for the next <paramref name="seconds"/>: half of what others were found ahead is made good, a quarter faster at most.</summary>
    public void CatchUp(double seconds)
    {
        double behind = Interlocked.Exchange(ref _behind, 0);
        Change(s => s with { Speed = Math.Min(Fastest, 1 + 0.5 * behind * s.Unit / seconds) });
    }

    /// <summary>The time now, and the units of it that the clock has jumped over to follow others.</summary>
    public (double Time, double Skipped) Read()
    {
        Segment segment = Volatile.Read(ref _segment);
        return (segment.At(wall.Seconds()), segment.Skipped);
    }

    /// <summary>Takes what has passed since an earlier <see cref="Read"/> as not having happened, because the process was stopped.</summary>
    public void Forget((double Time, double Skipped) since) => Change(s => s.Skipped > since.Skipped ? s : s with { Time = Math.Min(s.Time, since.Time) });

    private void Change(Func<Segment, Segment> change)
    {
        lock (_gate)
        {
            double now = wall.Seconds();
            Volatile.Write(ref _segment, change(_segment with { From = now, Time = _segment.At(now), Seconds = _segment.SecondsAt(now) }));
        }
    }

    private sealed record Segment(double From, double Time, double Unit, double Speed, bool IsRunning)
    {
        public double Limit { get; init; } = double.PositiveInfinity;

        public double Seconds { get; init; }

        public double Skipped { get; init; }

        public double SecondsAt(double now) => IsRunning ? Seconds + (now - From) : Seconds;

        public double At(double now) => Math.Min(Limit, IsRunning ? Time + Speed * Math.Max(0, now - From) / Unit : Time);
    }
}
