using Gossip.Core;

namespace Gossip.Objectives;

/// <summary>
/// Labels in a file of their own, found by name: X becomes y, features, images and embeddings become labels, idx3 becomes idx1
/// (<c>X.npy</c> and <c>y.npy</c>, <c>train-images-idx3-ubyte.gz</c> and <c>train-labels-idx1-ubyte.gz</c>).
/// </summary>
internal static class LabelFileLocator
{
    private static readonly (string Samples, string Labels)[] Names =
        [("images-idx3", "labels-idx1"), ("images", "labels"), ("features", "labels"), ("X", "y"), ("X", "labels")];

    private static readonly (string Samples, string Labels)[] s_laterNames = [.. Names, ("embeddings", "labels")];

    /// <summary>The file of labels beside a file of samples, by the rules of an edition; or null.</summary>
    public static string? Of(string path, int edition = Editions.Latest) =>
        Swapped(path, Editions.LabelsOfEmbeddings.HoldsIn(edition) ? s_laterNames : Names, toLabels: true).FirstOrDefault(File.Exists);

    /// <summary>Whether samples to which this file holds the labels stand beside it.</summary>
    public static bool IsLabels(string path) =>
        Swapped(path, s_laterNames, toLabels: false).Any(other => File.Exists(other) && Of(other) is not null);

    /// <summary>The samples of a NumPy file with the labels beside it, and a note where these depend on the edition.</summary>
    public static RawData AddTo(RawData samples, string path, ColumnOptions options, ReadOptions? reading)
    {
        if (options.Target is not null || Of(path) is not { } labels)
            return samples;
        EditionRule rule = Editions.LabelsOfEmbeddings;
        bool isNew = Of(path, rule.Since - 1) is null;
        string name = Path.GetFileName(labels);
        if (isNew && !options.Follows(rule))
            return samples with { Notes = [$"{name} is not read{rule.Warning(options.Edition)}"] };
        RawData labelled = samples.With(NumpyFile.Read(labels, reading));
        return isNew && options.IsEditionOpen ? labelled with { Notes = [$"the targets are in {name}{options.Contrast(rule)}"] } : labelled;
    }

    private static IEnumerable<string> Swapped(string path, (string Samples, string Labels)[] names, bool toLabels)
    {
        string folder = Path.GetDirectoryName(path) ?? "", name = Path.GetFileName(path);
        foreach ((string samples, string labels) in names)
        {
            (string from, string to) = toLabels ? (samples, labels) : (labels, samples);
            for (int at = name.IndexOf(from, StringComparison.Ordinal); at >= 0; at = name.IndexOf(from, at + 1, StringComparison.Ordinal))
            {
                // whole words only: the X of X_train, not that of maX
                if (at > 0 && char.IsLetter(name[at - 1])) continue;
                if (at + from.Length < name.Length && char.IsLetter(name[at + from.Length])) continue;
                foreach (string other in Unpacking.NamesOf(name[..at] + to + name[(at + from.Length)..])) yield return Path.Combine(folder, other);
            }
        }
    }
}
