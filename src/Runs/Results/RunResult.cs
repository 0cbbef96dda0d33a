using Gossip.Experiments.Measures;

namespace Gossip.Experiments.Running;

/// <summary>What a run leaves: its summary and all that was measured.</summary>
public sealed record RunResult(Summary Summary, IReadOnlyList<Row> Points)
{
    /// <summary>Says whose rows the model of a cluster lacks although nobody has excluded them, and what to do; else null.</summary>
    internal string? Lack { get; init; }
}
