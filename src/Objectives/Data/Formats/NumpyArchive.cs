using System.IO.Compression;
using Gossip.Core;
using Gossip.Objectives.Data.Formats;

namespace Gossip.Objectives;

/// <summary>
/// NumPy's <c>.npz</c>: the features are the array X, x_train, features, images or data, the targets y, y_train, labels or target. An archive
/// of one array is as the array alone. A <see cref="SparseArchive"/> has its targets in such an array, in a file beside it, or in a column.
/// </summary>
internal static class NumpyArchive
{
    private static readonly string[] s_features = ["X", "x", "X_train", "x_train", "features", "images", "data"], s_targets = ["y", "Y", "y_train", "labels", "target", "targets"];

    public static bool IsSparse(string path)
    {
        using Stream file = DataFile.Open(path, null);
        try
        {
            using ZipArchive archive = new(file);
            return SparseArchive.IsIn(archive);
        }
        catch (InvalidDataException)
        {
            // reading the file reports it
            return false;
        }
    }

    public static RawData Read(string path, ColumnOptions options, ReadOptions? reading)
    {
        using Stream file = DataFile.Open(path, reading);
        using ZipArchive archive = new(file);
        Dictionary<string, ZipArchiveEntry> arrays = archive.Entries.Where(entry => entry.Name.EndsWith(".npy", StringComparison.Ordinal)).DistinctBy(entry => entry.Name).ToDictionary(entry => entry.Name[..^4]);
        if (arrays.Count == 1) return Array(arrays.Values.Single());
        string? features = s_features.FirstOrDefault(arrays.ContainsKey), targets = s_targets.FirstOrDefault(arrays.ContainsKey);
        if (SparseArchive.IsIn(archive))
        {
            RawData matrix = SparseArchive.Read(archive, path);
            if (targets is not null) return matrix.With(Array(arrays[targets]));
            return options.Target is null && LabelFileLocator.Of(Path.ChangeExtension(path, ".npy")) is { } labels ? matrix.With(NumpyFile.Read(labels, reading))
                : options.Target is null ? matrix with { Notes = ["the last column of the sparse matrix is the target; an array y in the archive, or y.npy beside X.npz, gives another"] } : matrix;
        }
        return features is not null && targets is not null ? Array(arrays[features]).With(Array(arrays[targets]))
            : throw InputException.At(path, arrays.Count == 0 ? "no arrays" : $"arrays {string.Join(", ", arrays.Keys.Take(8))}", "X and y, or one array");

        RawData Array(ZipArchiveEntry entry)
        {
            using Stream from = entry.Open();
            return NumpyFile.Read(from, $"{path}, {entry.Name}");
        }
    }
}
