namespace Gossip.Experiments.Worth;

/// <summary>How the worth of nodes is found.</summary>
/// <param name="Validation">A file with rows to judge by; null takes the run's <c>problem.test</c>.</param>
/// <param name="Retrains">Whether to check each node by training without it, with all rows in one place.</param>
/// <param name="Told">Told what takes long.</param>
/// <param name="Stop">Ends it with an <see cref="OperationCanceledException"/>.</param>
internal sealed record WorthOptions(
    string? Validation = null, bool Retrains = false, Action<string>? Told = null, CancellationToken Stop = default)
{
    /// <summary>For networks, a value that replaces the run's <c>record.curvature</c>, as YAML; null keeps it.</summary>
    public string? Curvature { get; init; }
}
