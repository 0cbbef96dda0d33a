using Gossip.Core;
using Gossip.Core.Tables;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>
/// Labels in a file of their own, found by name: X becomes y, features, images and embeddings become labels, idx3 becomes idx1
/// (<c>X.npy</c> and <c>y.npy</c>, <c>train-images-idx3-ubyte.gz</c> and <c>train-labels-idx1-ubyte.gz</c>).
/// </summary>
internal static class LabelFileLocator
{
    private static readonly (string Samples, string Labels)[] Names =
    [
        ("images-idx3", "labels-idx1"), ("images", "labels"), ("features", "labels"), ("X", "y"), ("X", "labels"), ("embeddings", "labels"),
    ];

    /// <summary>The file of labels beside a file of samples; or null.</summary>
    public static string? Of(string path) => Swapped(path, toLabels: true).FirstOrDefault(File.Exists);

    /// <summary>Whether samples to which this file holds the labels stand beside it.</summary>
    public static bool IsLabels(string path) => Swapped(path, toLabels: false).Any(other => File.Exists(other) && Of(other) is not null);

    /// <summary>The samples of a NumPy file with the labels beside it.</summary>
    public static RawData AddTo(RawData samples, string path, ColumnOptions options, ReadOptions? reading) =>
        options.Target is null && Of(path) is { } labels ? samples.With(NumpyFile.Read(labels, reading)) : samples;

    /// <summary>
    /// Refuses a file whose last feature would become the target, although a file beside it seems to have the labels.
    /// Only a NumPy file that <paramref name="isAlone"/> may have labels of any name.
    /// </summary>
    public static void RefuseUnread(RawData samples, ColumnOptions options, bool isAlone)
    {
        string path = samples.Source;
        if (options.Target is not null || samples is not { Labels: null, Width: > 1 } || !File.Exists(path))
            return;
        bool isNumpy = FileKind.OfName(path) == FileKind.Numpy;
        string? labels =
            isNumpy && isAlone && samples.Notes is [] ? Beside(path).FirstOrDefault(other => SeemsLabels(other, samples.Rows))
            : isNumpy || samples.Names?.Any(TargetNames.Contains) == true ? null
            : Of(path);
        if (labels is null)
            return;
        string name = Path.GetFileName(labels);
        string cure = isNumpy ? "the features as X.npy and the labels as y.npy" : "the labels as a column y of this file";
        throw InputException.At(
            path,
            $"no target, and {name} beside it",
            $"{cure}; problem.target: {samples.Width} takes the last column instead"
        );
    }

    private static IEnumerable<string> Beside(string path)
    {
        try
        {
            string folder = Path.GetDirectoryName(Path.GetFullPath(path))!;
            return SiteFiles.List(folder, "*", Directory.GetFiles).Except([Path.GetFullPath(path)]).Order(StringComparer.Ordinal);
        }
        catch (InputException)
        {
            // A file may be readable in a folder that cannot be listed.
            return [];
        }
    }

    /// <summary>Whether a data file that labels no other is named like targets, or has one number for each row.</summary>
    private static bool SeemsLabels(string path, int rows) =>
        FileKind.OfName(path) is { } kind
        && !IsLabels(path)
        && (
            NamedArrays.Targets.Contains(Path.GetFileName(path).Split('.')[0]) || (kind == FileKind.Numpy && NumpyFile.IsVector(path, rows))
        );

    private static IEnumerable<string> Swapped(string path, bool toLabels)
    {
        string folder = Path.GetDirectoryName(path) ?? "", name = Path.GetFileName(path);
        foreach ((string samples, string labels) in Names)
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
