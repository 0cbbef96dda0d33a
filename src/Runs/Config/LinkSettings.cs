using Gossip.Core;
using Gossip.Methods;

namespace Gossip.Experiments.Settings;

/// <summary>The section <c>links</c>: the network that a simulation imagines, and that rates are planned for.</summary>
public sealed record LinkSettings(
    [Key("the latency of every edge, in gradients on a node of speed 1; default 0", Least = 0)] double? Latency = null,
    [Key("or a file of lines `i j time`, one for each edge | a table or graph file with the measured links of these nodes, such as source,target,rtt_ms | graph: the measurements in the graph's file, or else those of light in a fibre between the places of its nodes", Without = "latency", For = typeof(GossipOptions))] string? Latencies = null,
    [Key("the duration of a gradient on a node of speed 1, in milliseconds; required with timing, else 1 by default. It applies to measured latencies and bandwidth; by itself, to the graph's exchange times with nodes.overlap: false", Above = 0)] double? GradientMs = null,
    [Key("the bandwidth of every link, in Mbit/s; default: unlimited", Least = 1e-6)] double? Bandwidth = null)
{
    /// <summary>The latencies of the graph's file.</summary>
    public const string OfGraph = "graph";

    /// <summary>The timing of a real cluster.</summary>
    public const string OfCluster = "cluster";

    /// <summary><see cref="OfCluster"/>, or null for a rule of thumb.</summary>
    [Key("makes nodes wait for messages and gradients as real ones do, and reports simulated_seconds (docs/how-to/forecast.md). Its only value", Words = OfCluster, Beside = "gradient-ms", For = typeof(GossipOptions))]
    public string? Timing { get; init; }

    /// <summary>Whether a simulation predicts the seconds of a cluster, which accepts the same file.</summary>
    internal bool PredictsSeconds => Timing == OfCluster;

    /// <summary>The seconds of a gradient on a node of speed 1.</summary>
    internal double GradientSeconds => (GradientMs ?? 1) / 1e3;

    /// <summary>The two columns of the table in <see cref="Latencies"/> that have the ends of its links; null finds them by their names.</summary>
    [Key("the two columns of that table that have the ends of its links; default: by their names", Beside = "latencies")]
    public IReadOnlyList<string>? Ends { get; init; }

    /// <summary>The only columns of that table whose numbers count; null for all whose names have a meaning.</summary>
    [Key(
        "the only columns of that table whose numbers count; a time under an unknown name is a round trip. Default: all with known names",
        Beside = "latencies"
    )]
    public IReadOnlyList<string>? Columns { get; init; }

    /// <summary>The decimal mark of that table, <c>point</c> or <c>comma</c>; null tells it by the numbers.</summary>
    [Key("the decimal mark in that table; default: as its numbers show", Words = "point | comma", Beside = "latencies")]
    public string? Decimal { get; init; }

    /// <summary>Whether it says how long messages take.</summary>
    internal bool HasDelays => Latency is not null || Latencies is not null || Bandwidth is not null;

    /// <summary>How long a message takes, in gradients on a node of speed 1; <see cref="Latencies"/> add to it.</summary>
    public double Delay(long bytes) => (Latency ?? 0) + (8e-3 * bytes / Bandwidth ?? 0) / (GradientMs ?? 1);
}
