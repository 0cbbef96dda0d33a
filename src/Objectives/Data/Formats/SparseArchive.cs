using System.IO.Compression;
using System.Text;
using Gossip.Core;
using Gossip.Objectives.Data.Tables;

namespace Gossip.Objectives.Data.Formats;

/// <summary>A matrix that <c>scipy.sparse.save_npz</c> wrote, as CSR, CSC or COO. Entries may come in any order, and duplicates are added.</summary>
internal static class SparseArchive
{
    /// <summary>The array that names the format has one short word.</summary>
    private const int MostFormatBytes = 1024;

    public static bool IsIn(ZipArchive archive) => archive.GetEntry("format.npy") is not null && archive.GetEntry("shape.npy") is not null;

    public static RawData Read(ZipArchive archive, string path)
    {
        string format = FormatOf(archive);
        if (format is not ("csr" or "csc" or "coo"))
            throw InputException.At(path, "a sparse matrix in another format", "csr, csc or coo; save matrix.tocsr()");
        if (Indices("shape", int.MaxValue) is not [> 0 and var height, > 0 and var width])
            throw InputException.At(path, "another shape", "rows and columns");
        Capacity.Require(height, 1, path);
        SparseFiles.CheckedWidth(height, width, path);
        double[] values = Array("data");
        if (System.Array.Exists(values, double.IsNaN))
            throw InputException.At(path, "NaN among the entries", "finite numbers");
        (int[] rows, int[] columns) = format switch
        {
            "csr" => (Expanded(height), Indices("indices", width)),
            "csc" => (Indices("indices", height), Expanded(width)),
            _ => (Indices("row", height), Indices("col", width)),
        };
        if (rows.Length != values.Length || columns.Length != values.Length)
            throw InputException.At(path, $"{values.Length} entries in data", "as many as there are indices");
        return new(path, null, width, Compressed(height, width, rows, columns, values), null);

        double[] Array(string name)
        {
            ZipArchiveEntry entry = archive.GetEntry($"{name}.npy")
                ?? throw InputException.At(path, $"no array {name}", $"a {format} matrix");
            using Stream from = entry.Open();
            return NumpyFile.Read(from, $"{path}, {entry.Name}").Values;
        }

        int[] Indices(string name, int limit) =>
            System.Array.ConvertAll(Array(name), index =>
                double.IsInteger(index) && index >= 0 && index < limit
                    ? (int)index
                    : throw InputException.At($"{path}, {name}", $"{index}", $"a whole number from 0 to {limit - 1}")
            );

        // The row of each entry of CSR, or the column of each entry of CSC.
        int[] Expanded(int count)
        {
            int[] starts = Indices("indptr", values.Length + 1);
            if (starts.Length != count + 1 || starts[0] != 0 || starts[^1] != values.Length || !starts.SequenceEqual(starts.Order()))
                throw InputException.At($"{path}, indptr", "other numbers", $"{count + 1} that rise from 0 to {values.Length}");
            int[] each = new int[values.Length];
            for (int k = 0; k < count; k++)
                each.AsSpan(starts[k]..starts[k + 1]).Fill(k);
            return each;
        }
    }

    /// <summary>The word that ends the array of the format, as bytes or as UTF-32.</summary>
    private static string FormatOf(ZipArchive archive)
    {
        using Stream from = archive.GetEntry("format.npy")!.Open();
        byte[] bytes = new byte[MostFormatBytes];
        int length = from.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
        string text = Encoding.Latin1.GetString(bytes, 0, length).Replace("\0", "", StringComparison.Ordinal);
        return text[(text.LastIndexOf('\n') + 1)..];
    }

    private static SparseRows Compressed(int height, int width, int[] rows, int[] columns, double[] values)
    {
        long[] places = new long[values.Length];
        for (int e = 0; e < places.Length; e++)
            places[e] = (long)rows[e] * width + columns[e];
        if (!IsAscending(places))
            Array.Sort(places, values);
        SparseBuilder matrix = new(values.Length);
        for (int r = 0, e = 0; r < height; r++)
        {
            while (e < places.Length && places[e] / width == r)
            {
                long place = places[e];
                double sum = 0;
                while (e < places.Length && places[e] == place)
                    sum += values[e++];
                matrix.Add((int)(place % width), sum);
            }
            matrix.EndRow();
        }
        return matrix.Build(width);
    }

    private static bool IsAscending(long[] places) => Enumerable.Range(1, places.Length - 1).All(e => places[e - 1] <= places[e]);
}
