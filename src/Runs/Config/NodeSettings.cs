using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Methods.Rounds;
using Gossip.Methods.Trust;

namespace Gossip.Experiments.Settings;

/// <summary>The section <c>nodes</c>: machines that a run in virtual time is imagined on. Speeds and overlap also hold on a real cluster.</summary>
public sealed record NodeSettings(
    [Key("slow some nodes down, as { 3: 0.5 }, { London: 0.5 } or a list from node 0 on; 1 is the machine's own speed", Above = 0, Most = 1, For = typeof(IRunsOnNodes), Scope = KeyScope.Member)] IReadOnlyList<KeyValuePair<string?, double>>? Speed = null,
    [Key("the duration of gradients, for methods in rounds; default fixed", IsFlat = true, For = typeof(RoundOptions))]
    DurationDistribution? GradientTimes = null,
    [Key("absences, during which a node does nothing")] DowntimeSettings? Downtime = null)
{
    /// <summary>What some nodes do wrong on purpose; null for nothing.</summary>
    [Key("nodes or clients that lie, to test a defence; results then refer to the others (docs/how-to/lying-nodes.md)", Word = "kind", Scope = KeyScope.Member)]
    public Attack? Attack { get; init; }

    /// <summary>Whether a node exchanges while it computes; null leaves it to the objective of the rates.</summary>
    [Key("true: a node exchanges while it computes | false: it has time for one thing after another, so a unit of time lasts 1 + B gradients (docs/how-to/forecast.md). Default: true, except with edge-rates.objective: time and no links.timing", For = typeof(GossipOptions))]
    public bool? Overlap { get; init; }

    /// <summary>Whether gradients take time in virtual time, as they do on a real cluster; null for not.</summary>
    [Key("true: gradients take time, a busy node drops ticks, and a unit of time lasts 1.25 typical gradients or more (docs/how-to/compare-methods.md); default false", For = typeof(GossipOptions))]
    public bool? TimedGradients { get; init; }

    /// <summary>Whether slow nodes keep the weight of their data; null for true in real time, and false in virtual time.</summary>
    [Key("true: the data of slow nodes count as much as those of fast ones, for learners, a2cid2 and plain ad-psgd (docs/how-to/cluster.md). Default: true in real time, false in virtual time", For = typeof(IRunsOnNodes))]
    public bool? SpeedCorrection { get; init; }

    /// <summary>Whether anything is said that only virtual time has.</summary>
    public bool IsSimulated => GradientTimes is not null || Downtime is not null || TimedGradients == true;
}
