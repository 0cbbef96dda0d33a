using Gossip.Core;

namespace Gossip.Objectives.Data.Formats;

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
        string[] others = [.. names.Where(name => name != targets)];
        string? features = others is [var only] ? only : Array.Find(s_features, others.Contains);
        if (features is not null && targets is not null)
        {
            RawData data = read(features).With(read(targets));
            string? rival = s_features.Intersect(others).FirstOrDefault(name => name != features);
            string[] notes = rival is null ? [] : [$"the array '{features}' gives the features, and '{rival}' is not read"];
            return data with { HasNamedTarget = named is not null, Notes = [.. data.Notes, .. notes] };
        }
        throw InputException.At(
            path,
            names.Count == 0 ? "no arrays" : $"arrays {string.Join(", ", names.Take(8))}",
            features is null && targets is not null
                ? "the features in an array X, features or embeddings"
                : "X and y, or embeddings and labels; problem.target names another array of targets"
        );
    }
}
