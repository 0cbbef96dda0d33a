using System.IO.Compression;
using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>
/// NumPy's <c>.npz</c>: features and targets are <see cref="NamedArrays"/>. An archive
/// of one array is as the array alone. A <see cref="SparseArchive"/> has its targets in such an array, in a file beside it, or in a column.
/// </summary>
internal static class NumpyArchive
{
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
        if (SparseArchive.IsIn(archive))
        {
            RawData matrix = SparseArchive.Read(archive, path);
            if (NamedArrays.Targets.FirstOrDefault(arrays.ContainsKey) is { } targets) return matrix.With(Array(arrays[targets]));
            RawData read = LabelFileLocator.AddTo(matrix, Path.ChangeExtension(path, ".npy"), options, reading);
            const string LastColumn =
                "the last column of the sparse matrix is the target; an array y in the archive, or y.npy beside X.npz, gives another";
            return options.Target is null && read is { Labels: null, Notes: [] } ? read with { Notes = [LastColumn] } : read;
        }
        return NamedArrays.Read(path, arrays.Keys, options, name => Array(arrays[name]));

        RawData Array(ZipArchiveEntry entry)
        {
            using Stream from = entry.Open();
            string place = $"{path}, {entry.Name}";
            return entry.Name[..^4] == options.ListsInFile ? NumpyLists.StandIn(from, place, options) : NumpyFile.Read(from, place);
        }
    }
}
