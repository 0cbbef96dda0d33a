using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>Finds the features and the targets among the arrays of a NumPy archive or a safetensors file.</summary>
internal static class NamedArrays
{
    private static readonly string[] s_features = ["X", "x", "X_train", "x_train", "features", "images", "data", "embeddings", "embedding"];

    /// <summary>The names of targets, by precedence.</summary>
    public static IReadOnlyList<string> Targets { get; } = ["y", "Y", "y_train", "labels", "target", "targets"];

    /// <summary>The features have a usual name, or are the only array beside the targets. Other arrays are not read.</summary>
    public static RawData Read(string path, IReadOnlyCollection<string> names, ColumnOptions options, Func<string, RawData> read)
    {
        string? named = options.Target?.Names is [var target] && names.Contains(target) ? target : null;
        string? targets = named ?? Targets.Append("label").FirstOrDefault(names.Contains);
        string? ofTest = TestTargets(targets, names);
        if (options.IsOfTest && ofTest is not null)
            targets = ofTest;
        string[] others = [.. names.Where(name => name != targets)];
        string? features = others is [var only] ? only : Partner(targets, others) ?? Array.Find(s_features, others.Contains);
        if (features is not null && targets is not null)
        {
            RawData data = read(features).With(read(targets));
            string? rival = s_features.Contains(features) ? s_features.Intersect(others).FirstOrDefault(name => name != features) : null;
            string[] notes = rival is null ? [] : [$"the array '{features}' gives the features, and '{rival}' is not read"];
            if (options.Needed is not null && named is null && ofTest is not null)
                notes = [.. notes, $"the rows are those of '{features}'; --set problem.target={ofTest} takes the test arrays"];
            return data with { HasNamedTarget = named is not null, HasTestArrays = ofTest is not null, Notes = [.. data.Notes, .. notes] };
        }
        throw InputException.At(
            path,
            names.Count == 0 ? "no arrays" : $"arrays {string.Join(", ", names.Take(8))}",
            features is null && targets is not null
                ? "the features in an array X, features or embeddings"
                : "X and y, or embeddings and labels; problem.target names another array of targets"
        );
    }

    /// <summary>The targets of the test rows that belong to some of the training, as y_test does to y_train; null for none.</summary>
    private static string? TestTargets(string? targets, IReadOnlyCollection<string> names) =>
        ((string?[])[targets?.Replace("train", "test", StringComparison.Ordinal), $"{targets}_test"]).FirstOrDefault(name =>
            name is not null && name != targets && names.Contains(name) && Partner(name, names) is not null
        );

    /// <summary>The features that share a word with some targets, as train_images does with train_labels; null for none.</summary>
    private static string? Partner(string? targets, IReadOnlyCollection<string> names)
    {
        string[] words = targets?.Split('_') ?? [];
        int at = words.Length < 2 ? -1 : Array.FindIndex(words, word => Targets.Contains(word));
        return at < 0
            ? null
            : s_features.Select(name => string.Join('_', [.. words[..at], name, .. words[(at + 1)..]])).FirstOrDefault(names.Contains);
    }
}
