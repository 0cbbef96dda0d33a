using System.Collections.Concurrent;

namespace Gossip.Nodes.Actors;

/// <summary>
/// Knows since when a process has been at each of its present tasks, and how long tasks of each kind usually take. Work that waits for
/// its turn does not count. For several threads.
/// </summary>
internal sealed class WorkWatch(TimeProvider wall)
{
    private readonly ConcurrentDictionary<Watched, long> _began = [];
    private readonly Dictionary<WorkKind, Durations> _ended = [];

    /// <summary>Times the tasks that are gradients.</summary>
    public SpeedMeter Meter { get; } = new(wall);

    /// <summary>The plan of an actor whose work is watched.</summary>
    public ActorPlan Around(ActorPlan plan) =>
        plan with
        {
            Behave = compute =>
                plan.Behave(work => compute(work with { Watch = () => BeginGradients(work.Kind, work.Gradients, work.Node) })),
        };

    /// <summary>Watches a task of some size, such as its number of gradients or of nodes, until the result is disposed of.</summary>
    public Watched Begin(WorkKind kind, int size = 1, int? node = null)
    {
        Watched task = new(this, kind, size, node);
        task.Resume();
        return task;
    }

    /// <summary>Watches so many gradients, one after another, which also show the machine's speed.</summary>
    public Watched BeginGradients(WorkKind kind, int gradients, int? node = null)
    {
        Watched task = Begin(kind, gradients, node);
        task.Served = Meter.Begin();
        return task;
    }

    /// <summary>Whether a task of some kind has taken more than so many seconds, and so many times as long as usual.</summary>
    public bool IsLate(WorkKind kind, double seconds, double factor) =>
        Running()
            .Any(work => work.Kind == kind && work.Seconds > Math.Max(seconds, factor * work.Size * Usual().GetValueOrDefault(kind.Name)));

    /// <summary>The work of nodes that has taken more than so many seconds for each of its gradients, a sentence each.</summary>
    public IEnumerable<string> Overdue(double timeout) =>
        from each in _began
        let task = each.Key
        let seconds = wall.GetElapsedTime(each.Value).TotalSeconds
        where task.Node is not null && seconds > timeout * task.Size
        select FormattableString.Invariant(
            $"a {task.Kind.Name} of {task.Kind.Owner} {task.Node} has run for {seconds:0} s, beyond problem.timeout"
        );

    /// <summary>The oldest task under way of each kind and size.</summary>
    public Underway[] Running() =>
        [
            .. from each in _began
            group each.Value by (each.Key.Kind, each.Key.Size) into alike
            select new Underway(alike.Key.Kind, alike.Key.Size, wall.GetElapsedTime(alike.Min()).TotalSeconds),
        ];

    /// <summary>The seconds that a task of size 1 usually takes at most, by the name of its kind.</summary>
    public Dictionary<string, double> Usual()
    {
        lock (_ended)
            return _ended.ToDictionary(
                kind => kind.Key.Name,
                kind => kind.Key.Varies ? 2 * kind.Value.Longest : kind.Value.Twice ?? kind.Value.Longest
            );
    }

    private void End(Watched task)
    {
        if (!_began.TryRemove(task, out long began))
            return;
        long now = wall.GetTimestamp();
        double seconds = wall.GetElapsedTime(began, now).TotalSeconds / task.Size;
        lock (_ended)
        {
            if (!_ended.TryGetValue(task.Kind, out Durations before))
                _ended[task.Kind] = new(seconds, now, Twice: null);
            else
                _ended[task.Kind] = before.After(seconds, began, now);
        }
    }

    /// <summary>A task that is watched.</summary>
    public sealed class Watched(WorkWatch watch, WorkKind kind, int size, int? node) : IDisposable
    {
        private volatile bool _isOver;

        public WorkKind Kind => kind;

        public int Size => size;

        public int? Node => node;

        /// <summary>What the meter has said at its beginning; null for a task that is not timed.</summary>
        public double? Served { get; set; }

        /// <summary>It waits for other processes, which is no fault of this one.</summary>
        public void Pause() => watch.End(this);

        /// <summary>Ends it without a record, since it has only waited.</summary>
        public void Drop() => watch._began.TryRemove(this, out _);

        public void Resume()
        {
            if (!_isOver)
                watch._began[this] = watch.Now;
        }

        public void Dispose()
        {
            _isOver = true;
            Pause();
            if (Served is { } served)
                watch.Meter.End(served, size);
        }
    }

    private long Now => wall.GetTimestamp();

    /// <summary>A duration counts as usual once it has happened on two occasions, so that one accident is not taken for a habit.</summary>
    private readonly record struct Durations(double Longest, long LongestEnded, double? Twice)
    {
        /// <summary>Even then, it at most doubles and grows by so many seconds.</summary>
        private const double Leap = 4;

        public Durations After(double seconds, long began, long ended)
        {
            double most = Math.Min(Longest, 2 * (Twice ?? Longest) + Leap);
            double? twice = began >= LongestEnded ? Math.Max(Twice ?? 0, Math.Min(seconds, most)) : Twice;
            return seconds > Longest ? new(seconds, ended, twice) : this with { Twice = twice };
        }
    }
}

/// <summary>A task of some size that has run for so many seconds.</summary>
internal sealed record Underway(WorkKind Kind, int Size, double Seconds);
