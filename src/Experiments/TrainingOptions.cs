using Gossip.Experiments.Running;
using Gossip.Objectives;

namespace Gossip.Experiments;

/// <summary>What surrounds a run of the <see cref="Trainer"/>. Only <see cref="Objectives"/> change its numbers.</summary>
public sealed record TrainingOptions
{
    /// <summary>The folder for model.json, the report, the metrics and checkpoints; null writes no file.</summary>
    public string? Folder { get; init; }

    /// <inheritdoc cref="RunOptions.Replace"/>
    public bool Replace { get; init; }

    /// <summary>Whether a run without a folder also finds the statistics of its summary. Without them, it ends sooner.</summary>
    internal bool Describes { get; init; } = true;

    /// <summary>Receives the time and the error or loss, at most ten times a second.</summary>
    public IProgress<Progress>? Progress { get; init; }

    /// <summary>The objective of each node, for <c>problem: { loss: process, command: given }</c>; null takes the experiment's.</summary>
    public IReadOnlyList<IObjective>? Objectives { get; init; }
}
