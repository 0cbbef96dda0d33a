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
    /// <summary>One generator or file, or several that take turns; none where the method has one server, or one learner.</summary>
    public IReadOnlyList<string> Specs => Schedule ?? (Spec is null ? [] : [Spec]);

    /// <inheritdoc/>
    public IEnumerable<Mistake> Mistakes()
    {
        if (Schedule is { Count: 0 }) yield return new("schedule", "at least one graph");
        if (Schedule is not null && Every is null) yield return new("every", "the duration of each graph");
    }
}
