using Gossip.Core;
using Gossip.Data.Tables;

namespace Gossip.Objectives;

/// <summary>Means and deviations of features that are known without the rows. Each has its feature's name, or none and stands at its feature's place.</summary>
/// <param name="Means">What is subtracted; 0 for other features.</param>
/// <param name="Deviations">What is divided by then, above 0; 1 for other features.</param>
public sealed record GivenMoments(IReadOnlyList<KeyValuePair<string?, double>> Means, IReadOnlyList<KeyValuePair<string?, double>> Deviations)
{
    /// <summary>Moments are equal where their numbers are, so that the cells of a sweep share one problem.</summary>
    public bool Equals(GivenMoments? other) => other is not null && Means.SequenceEqual(other.Means) && Deviations.SequenceEqual(other.Deviations);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Means.Count, Deviations.Count);

    internal Standardisation For(IReadOnlyList<string> features) =>
        new(Of(Means, "means", 0, features), [.. Of(Deviations, "deviations", 1, features).Select(deviation => 1 / deviation)]);

    private static double[] Of(IReadOnlyList<KeyValuePair<string?, double>> given, string key, double otherwise, IReadOnlyList<string> features)
    {
        if (given is [{ Key: null }, ..] && given.Count != features.Count) throw InputException.At($"problem.{key}", $"{given.Count} numbers", $"{features.Count}, one for each feature, or numbers by name");
        (double[] all, List<string> names) = ([.. features.Select(_ => otherwise)], [.. features]);
        foreach ((int k, (string? name, double value)) in given.Index())
            all[name is null ? k : names.IndexOf(name) is >= 0 and var at ? at : throw InputException.At($"problem.{key}", $"'{name}'", $"a feature: {WordList.Of(features, 5)}{Nearest.Hint(name, features)}")] = value;
        return all;
    }
}
