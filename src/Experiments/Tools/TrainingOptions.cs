using Gossip.Experiments.Running;

namespace Gossip.Experiments;

/// <summary>What surrounds a run of the <see cref="Trainer"/>. Nothing here changes its numbers.</summary>
public sealed record TrainingOptions
{
    /// <summary>The folder for model.json, the report, the metrics and checkpoints; null writes no file.</summary>
    public string? Folder { get; init; }

    /// <summary>Receives the time and the error or loss, at most ten times a second.</summary>
    public IProgress<Progress>? Progress { get; init; }
}
