using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Experiments.Trust;
using Gossip.Runs.Results;

namespace Gossip.Runs.Running;

/// <summary>What a run came to, whatever kind it is of and whatever ran it.</summary>
internal sealed record Outcome
{
    /// <summary>Who has seen it.</summary>
    public required IWitness Witness { get; init; }

    /// <summary>The runtime's name.</summary>
    public required string Runtime { get; init; }

    /// <summary>Why it ended.</summary>
    public required StopReason Reason { get; init; }

    /// <summary>The last measurement of all.</summary>
    public required Row Last { get; init; }

    /// <summary>All measurements on the agenda.</summary>
    public required IReadOnlyList<Row> Points { get; init; }

    /// <summary>What is shown: all measurements up to the last of all, which a run that was interrupted makes off the agenda.</summary>
    public IReadOnlyList<Row> Shown => Last.Equals(Points[^1]) ? Points : [.. Points, Last];

    /// <summary>Seconds it took.</summary>
    public required double Seconds { get; init; }

    /// <summary>Events per second of computing, or in real time of the clock.</summary>
    public required double EventsPerSecond { get; init; }

    /// <summary>Where it ran in several processes.</summary>
    public ClusterFacts? Cluster { get; init; }

    /// <summary>The busiest node at its end, as measured; null where that is not known.</summary>
    public BusiestNode? Busiest { get; init; }

    /// <summary>Bytes that went from process to process, in real time.</summary>
    public long? BytesSent { get; init; }

    /// <summary>The privacy that sites have spent; null where the setup's account knows all nodes.</summary>
    public PrivacyFacts? Privacy { get; init; }

    /// <summary>Why it could not go on; empty where it could.</summary>
    public string Why { get; init; } = "";

    /// <summary>Who was missing at the end; empty where nobody was.</summary>
    public string Missing { get; init; } = "";

    /// <summary>Of adaptive constants: the coordinate that was furthest from its optimum; null for other runs.</summary>
    public Methods.Linear.CoordinateLag? Lag { get; init; }

    /// <summary>Who was away for how long; empty where nobody was.</summary>
    public string Away { get; init; } = "";

    /// <summary>
    /// Of a cluster in real time: the seconds at each of the rows that are <see cref="Shown"/>; NaN where they are not known.
    /// </summary>
    public IReadOnlyList<double> SecondsOfRows { get; init; } = [];

    /// <summary>Of a cluster in real time: when nodes were away, on the scale of <see cref="SecondsOfRows"/>.</summary>
    public IReadOnlyList<Drawing.Interruption> Absences { get; init; } = [];

    /// <summary>Of a cluster in real time: which edge and which node did less than was planned, a sentence each.</summary>
    public IReadOnlyList<string> Laggards { get; init; } = [];

    /// <summary>What the reader should know before trusting the numbers, beside what was known before the run.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>The parameters that processes have agreed on; empty for other runs.</summary>
    public Func<double[]> Model { get; init; } = () => [];

    /// <summary>The outcome of processes that have measured their run themselves.</summary>
    public static Outcome Agreed(IWitness witness, StopReason reason, IReadOnlyList<Row> rows, double seconds) => new()
    {
        Witness = witness,
        Runtime = RuntimeSettings.Cluster,
        Reason = reason,
        Last = rows[^1],
        Points = rows,
        Seconds = seconds,
        EventsPerSecond = rows[^1]["gradients"] / seconds,
    };
}
