using Gossip.Core;

namespace Gossip.Experiments.Settings;

/// <summary>The section <c>privacy</c>: differential privacy (docs/how-to/privacy.md).</summary>
public sealed record PrivacySettings(
    [Key("the most that the whole run may spend; the noise follows from it and from stop.time", Least = 0.001, Most = 1000)] double? Epsilon = null,
    [Key("instead of epsilon: the standard deviation of the noise, in clips; the run reports epsilon", Least = 0.001, Most = 1e6, Without = "epsilon")] double? Noise = null,
    [Key("the probability that the bound may fail; below 1 over the number of a node's rows, or of clients", Least = 1e-15, Most = 0.1)] double Delta = 1e-5,
    [Key("rows: each node adds noise to its gradients | clients: a trusted server adds noise to the sum of updates", Words = "rows | clients")] string Protects = PrivacySettings.Rows,
    [Key("the largest length of a row's gradient, or of a client's update; a regression must state it", Above = 0, Most = 1e12)]
    double Clip = 1,
    [Key("for fedavg: the clip follows the median length of the updates", Beside = "protects: clients")] bool AdaptiveClip = false,
    [Key("system: secret noise | seed: noise that can be repeated, the default in sweeps; the model then claims no epsilon",
        Words = "seed | system")]
    string Generator = PrivacySettings.System) : IChecked
{
    internal const string Rows = "rows", Seed = "seed", System = "system";
    internal const string GeneratorKey = "privacy.generator", LevelsFromRowsKey = "privacy.levels-from-rows";

    /// <summary>The public levels of text columns and the labels of the classes, by column; null for none.</summary>
    [Key("the public texts of each text column, and the labels of the target, as { ward: [east, west], y: [well, ill] }")]
    public IReadOnlyDictionary<string, IReadOnlyList<string>>? Levels { get; init; }

    /// <summary>Whether levels and labels are those that the rows have, as in a run without privacy.</summary>
    [Key("true takes these from the rows instead, without noise; the model then claims no epsilon")]
    public bool LevelsFromRows { get; init; }

    /// <summary>Whether rows are protected, and not clients.</summary>
    public bool IsOfRows => Protects == Rows;

    /// <inheritdoc/>
    public IEnumerable<Mistake> Mistakes()
    {
        if (Epsilon is null && Noise is null) yield return new("epsilon", "a number such as 3, or privacy.noise");
        if (Levels?.Values.Any(texts => texts is []) == true) yield return new("levels", "at least one text for each of its columns");
    }
}
