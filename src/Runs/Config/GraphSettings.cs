using Gossip.Core;
using Gossip.Topology;

namespace Gossip.Experiments.Settings;

/// <summary>The section <c>graph</c>: who may exchange with whom.</summary>
public sealed record GraphSettings(
    [Key("(required, or schedule) a generator, or a graph file such as an edge list of lines `i j [rate] [cost]`, GraphML, GML or a matrix (docs/how-to/graphs-and-rates.md): ring:16 path:16 star:16 complete:16 grid:4x4 torus:4x4 hypercube:4 barbell:16 lollipop:16 tree:15 exponential:16 petersen erdos-renyi:64,p=0.1 geometric:64,r=0.25 small-world:64,k=4,p=0.1 regular:64,d=3 designed:64,4, or rounds with given weights such as base:64,1 (`gossip list graphs` shows all). It determines the number of nodes")] string? Spec = null,
    [Key("alternating graphs, such as [ring:16, star:16]", Without = "spec")] IReadOnlyList<string>? Schedule = null,
    [Key("the duration of each graph, in units of time (1 = one expected gradient per node)", Above = 0, Beside = "schedule")] double? Every = null,
    [Key("how files are read", IsFlat = true)] GraphReading? Reading = null) : IChecked
{
    private const int UsualDrawsOfFailures = 50;

    /// <summary>How often the graph, or each graph of the schedule, is drawn anew.</summary>
    [Key("so many draws of a random graph, or of the schedule, take turns; default 1, with link-failure 50", Least = 1, Below = 10_001, Most = 10_000)]
    public int? Draws { get; init; }

    /// <summary>The probability that a link is down during a draw.</summary>
    [Key("the probability that a link is down for the duration of a draw", Least = 0, Below = 1)]
    public double? LinkFailure { get; init; }

    /// <summary><see cref="Every"/>, as the key of one graph that is drawn anew.</summary>
    [Key("the duration of each draw, in units of time", Name = "every", Above = 0, Beside = "draws | link-failure", Without = "schedule")]
    public double? EveryDraw
    {
        get => Every;
        init => Every = value;
    }

    /// <summary>One generator or file, or several that take turns, once for each draw; none where the method has one server, or one learner.</summary>
    public IReadOnlyList<string> Specs => Repeats == 1 ? Named : [.. Enumerable.Repeat(Named, Repeats).SelectMany(specs => specs)];

    /// <summary>The generators or files as the experiment names them.</summary>
    internal IReadOnlyList<string> Named => Schedule ?? (Spec is null ? [] : [Spec]);

    /// <summary>The key that makes the graph change over time; null for a fixed graph.</summary>
    internal string? KeyOfChange => Schedule is not null ? "graph.schedule" : LinkFailure is not null ? "graph.link-failure" : Draws is not null ? "graph.draws" : null;

    private int Repeats => Draws ?? (LinkFailure is null ? 1 : UsualDrawsOfFailures);

    /// <inheritdoc/>
    public IEnumerable<Mistake> Mistakes()
    {
        if (Schedule is { Count: 0 }) yield return new("schedule", "at least one graph");
        if (KeyOfChange is not null && Every is null) yield return new("every", "the duration of each graph");
        if (LinkFailure is not null && Draws == 1) yield return new("draws", "at least 2 with link-failure, so that links come back");
    }
}
