using System.Collections.Immutable;
using Akka.Cluster;

namespace Gossip.Nodes.Cluster.Churn;

/// <summary>
/// A process's one answer to who is present, away or given up. Its nodes, its member, its server and its dealer ask here, and a
/// launcher gets the answer in the reports.
/// Akka.Cluster only feeds it with the processes that can be reached. It holds the records that the processes spread
/// among each other, and for each missing node the one timer of its wait. Timers are local, since the clocks of machines may differ.
/// For several threads.
/// </summary>
/// <param name="now">Seconds since some moment.</param>
internal sealed class AbsenceRegister(Func<double> now)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<int, double> _missedAt = [];
    private ImmutableHashSet<Member> _unreachable = [];

    /// <summary>The processes that are up and can be reached, the oldest first. One of them may still have a node that is away.</summary>
    public IReadOnlyList<Member> Reached { get; private set; } = [];

    /// <summary>The processes that cannot be reached, and are not expelled yet.</summary>
    public IReadOnlyList<Member> Unreached { get; private set; } = [];

    /// <summary>How many processes are not expelled.</summary>
    public int Living { get; private set; }

    /// <summary>Whether a process that can be reached waits to be admitted.</summary>
    public bool HasApplicant { get; private set; }

    /// <summary>The oldest process first.</summary>
    public static Comparer<Member> ByAge { get; } =
        Comparer<Member>.Create(
            (a, b) =>
                a.Equals(b) ? 0
                : a.IsOlderThan(b) ? -1
                : 1
        );

    public Absences Records { get; private set; } = Absences.None;

    public Presence this[int node] => Excluded.Contains(node) ? Presence.Excluded : Records[node]?.State ?? Presence.Present;

    /// <summary>The nodes that the user has excluded.</summary>
    public IReadOnlyList<int> Excluded { get; private set; } = [];

    /// <summary>The nodes whose processes have ended for good, as their launcher says. Nobody waits for them.</summary>
    public IReadOnlyList<int> Lost { get; set; } = [];

    /// <summary>Whether a process can be reached; false for none.</summary>
    public bool Reaches(Member? process) => process is not null && !_unreachable.Contains(process);

    /// <summary>Whether a life of a node takes part. The life 0 stands for none.</summary>
    public bool TakesPart(int node, uint life) =>
        life != 0 && (Records[node] is not { } record || (record.State, record.Life) == (Presence.Present, life));

    /// <summary>
    /// Who takes part, and who is away although its rows still count. The rows of all other nodes do not count.
    /// </summary>
    /// <param name="lives">The incarnation of the process that has each node; 0 where none has it.</param>
    /// <returns>The same with 0 for each node that takes no part, and the nodes that are away.</returns>
    public (ImmutableArray<uint> Incarnations, ImmutableArray<int> Away) Roll(uint[] lives)
    {
        ImmutableArray<uint> present =
        [
            .. lives.Select((life, node) => this[node] != Presence.Excluded && TakesPart(node, life) ? life : 0),
        ];
        IEnumerable<int> missing = Enumerable.Range(0, lives.Length).Where(node => present[node] == 0);
        return (present, [.. missing.Where(node => this[node] is Presence.Away or Presence.Present)]);
    }

    /// <summary>Takes what Akka.Cluster knows of the processes.</summary>
    public void Feed(ClusterEvent.CurrentClusterState state)
    {
        _unreachable = state.Unreachable;
        Member[] living = [.. state.Members.Where(process => process.Status is not (MemberStatus.Down or MemberStatus.Exiting))];
        Living = living.Length;
        Reached = [.. living.Where(process => process.Status == MemberStatus.Up && Reaches(process)).Order(ByAge)];
        Unreached = [.. living.Where(process => !Reaches(process))];
        HasApplicant = living.Any(process => process.Status is MemberStatus.Joining or MemberStatus.WeaklyUp && Reaches(process));
    }

    /// <summary>Writes a record that follows all known ones on its node.</summary>
    public void Write(int node, Absence record)
    {
        lock (_gate)
            Records = Records.After(node, record);
    }

    /// <summary>Takes the records of another process.</summary>
    public void Merge(Absences records)
    {
        lock (_gate)
            Records = Records.Merge(records);
    }

    /// <summary>Takes the nodes that the user has excluded for good.</summary>
    public void Exclude(IReadOnlyList<int> nodes) => Excluded = nodes;

    /// <summary>No reachable process has had a node for so many seconds. Its wait begins then, unless it has begun earlier.</summary>
    public void Miss(int node, double seconds = 0)
    {
        lock (_gate)
            _missedAt[node] = Math.Min(now() - seconds, _missedAt.GetValueOrDefault(node, double.PositiveInfinity));
    }

    /// <summary>A reachable process has a node, which ends the wait for it.</summary>
    public void See(int node)
    {
        lock (_gate)
            _missedAt.Remove(node);
    }

    /// <summary>Nobody is to wait for a node any more, until it has been seen again.</summary>
    public void EndWait(int node)
    {
        lock (_gate)
            _missedAt[node] = double.NegativeInfinity;
    }

    /// <summary>
    /// What is left for a node of a wait of so many seconds: +∞ while it is not missed, and 0 or less once the wait is over.
    /// </summary>
    public double SecondsLeft(int node, double wait)
    {
        if (this[node] is Presence.GivenUp or Presence.Excluded || Lost.Contains(node))
            return 0;
        lock (_gate)
            return _missedAt.TryGetValue(node, out double since) ? since + wait - now() : double.PositiveInfinity;
    }

    /// <summary>A process that was cut off has missed all others, which is no news for them.</summary>
    public void Forget()
    {
        lock (_gate)
        {
            Records = Absences.None;
            _missedAt.Clear();
        }
    }
}
