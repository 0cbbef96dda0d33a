namespace Gossip.Experiments.Config.Yaml;

/// <summary>A key of an experiment file that has no effect.</summary>
/// <param name="Path">The key, such as <c>problem.split</c>.</param>
/// <param name="Reason">Why the key has no effect, for the note.</param>
internal sealed record IgnoredKey(string Path, string Reason)
{
    /// <summary>The value that the run uses; null for the key's default.</summary>
    public string? Instead { get; init; }

    /// <summary>Further keys that are ignored together with this key.</summary>
    public IReadOnlyList<string> Along { get; init; } = [];
}
