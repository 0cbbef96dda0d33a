namespace Gossip.Nodes.Cluster.Churn;

/// <summary>What the others do while a node is missing.</summary>
internal enum AbsenceMode
{
    /// <summary>They set it aside at once, and train on. A result still waits for it.</summary>
    TrainOn,

    /// <summary>
    /// Nothing changes until a majority has expelled its process. A run with a result pauses until it is back or given up.
    /// </summary>
    Majority,
}

/// <summary>When a process that cannot be reached is expelled from the cluster. Until then, no other process is admitted.</summary>
internal enum Expelling
{
    /// <summary>When nobody has come or gone for some seconds.</summary>
    WhenCalm,

    /// <summary>Also as soon as its port is closed, or another process waits to come or to go.</summary>
    WhenInTheWay,

    /// <summary>Without any wait.</summary>
    AtOnce,
}

/// <summary>
/// Who waits for a missing node, and for how long. Nodes and members follow it. All times are in seconds.
/// </summary>
/// <param name="Mode">What the others do meanwhile.</param>
internal sealed record AbsencePolicy(AbsenceMode Mode)
{
    /// <summary>A gradient hangs after <see cref="Timeouts.HungGradient"/>, if it has taken so many times as long as usual.</summary>
    public const double HungFactor = 10;

    /// <summary>A node that is set aside again waits so long to return, and twice as long each further time.</summary>
    public const double FirstBackOff = 2;

    public const double UsualLongestBackOff = 300;

    public const double UsualDoubt = 0.2;

    /// <summary>The policy of a host that no experiment has set up: a node is given up at its expulsion.</summary>
    public static AbsencePolicy Plain { get; } = new(AbsenceMode.Majority) { WaitForReturn = 0 };

    /// <summary>The nodes that are excluded from the start. Nobody waits for them.</summary>
    public IReadOnlyList<int> Excluded { get; init; } = [];

    /// <summary>Whether a server pauses for a missing client, and keeps its latest model, until it is back or given up.</summary>
    public bool AwaitsClients { get; init; }

    /// <summary>Whether the checkpoints from before a node is given up are kept, so that the next start can go on with all rows.</summary>
    public bool KeepsWholeState { get; init; }

    /// <summary>
    /// Whether a sum over rows stays open until each member has been there. Else it is discarded when the members change.
    /// Members see its partial totals, so they must trust each other.
    /// </summary>
    public bool SumsWait { get; init; }

    public Expelling Expels { get; init; }

    /// <summary>For so long, a process must be unreachable before it is expelled without calm.</summary>
    public double Doubt { get; init; } = UsualDoubt;

    /// <summary>The wait for members that have not arrived yet.</summary>
    public double WaitToStart { get; init; } = Timeouts.UsualWaitToStart.TotalSeconds;

    /// <summary>The wait for a node that no reachable process has. Each node has its own.</summary>
    public double WaitForReturn { get; init; } = Timeouts.UsualWaitForReturn.TotalSeconds;

    /// <summary>The wait of a finished member for the others, to see whether one of them trains anew.</summary>
    public double WaitToCompare { get; init; } = Timeouts.UsualWaitToCompare.TotalSeconds;

    /// <summary>The most that a node which is often away waits to return. A run with a result needs that node, and has 0.</summary>
    public double LongestBackOff { get; init; } = UsualLongestBackOff;

    /// <summary>Whether neighbours suspect a node themselves, and need no majority.</summary>
    public bool HasSuspicion => Mode == AbsenceMode.TrainOn;
}
