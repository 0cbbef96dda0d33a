using System.IO.Compression;
using System.Text;
using Gossip.Core;
using Gossip.Data.Tables;

namespace Gossip.Data.Formats;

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
        SparseRows matrix = format switch
        {
            "csr" => Canonical(width, Starts(height), OfEntries("indices", width), values),
            "csc" => InRows(height, width, OfEntries("indices", height), Expanded(Starts(width)), values),
            _ => InRows(height, width, OfEntries("row", height), OfEntries("col", width), values),
        };
        return new(path, null, width, matrix, null);

        double[] Array(string name)
        {
            ZipArchiveEntry entry = archive.GetEntry($"{name}.npy")
                ?? throw InputException.At(path, $"no array {name}", $"a {format} matrix");
            using Stream from = entry.Open();
            return NumpyFile.ReadList(from, $"{path}, {entry.Name}");
        }

        int[] Indices(string name, int limit) =>
            System.Array.ConvertAll(Array(name), index =>
                double.IsInteger(index) && index >= 0 && index < limit
                    ? (int)index
                    : throw InputException.At($"{path}, {name}", $"{index}", $"a whole number from 0 to {limit - 1}")
            );

        int[] OfEntries(string name, int limit) =>
            Indices(name, limit) is var indices && indices.Length == values.Length
                ? indices
                : throw InputException.At(path, $"{values.Length} entries in data", "as many as there are indices");

        int[] Starts(int count)
        {
            int[] starts = Indices("indptr", values.Length + 1);
            if (starts.Length != count + 1 || starts[0] != 0 || starts[^1] != values.Length || !starts.SequenceEqual(starts.Order()))
                throw InputException.At($"{path}, indptr", "other numbers", $"{count + 1} that rise from 0 to {values.Length}");
            return starts;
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

    /// <summary>The column of each entry of CSC.</summary>
    private static int[] Expanded(int[] starts)
    {
        int[] columns = new int[starts[^1]];
        for (int k = 0; k + 1 < starts.Length; k++)
            columns.AsSpan(starts[k]..starts[k + 1]).Fill(k);
        return columns;
    }

    /// <summary>Sorts entries by their rows.</summary>
    private static SparseRows InRows(int height, int width, int[] rows, int[] columns, double[] values)
    {
        int[] starts = new int[height + 1];
        foreach (int row in rows)
            starts[row + 1]++;
        for (int r = 0; r < height; r++)
            starts[r + 1] += starts[r];
        int[] next = starts[..height];
        (int[] sorted, double[] moved) = (new int[rows.Length], new double[rows.Length]);
        for (int e = 0; e < rows.Length; e++)
        {
            int place = next[rows[e]]++;
            (sorted[place], moved[place]) = (columns[e], values[e]);
        }
        return Canonical(width, starts, sorted, moved);
    }

    /// <summary>Sorts the entries of each row and adds up duplicates, in place.</summary>
    public static SparseRows Canonical(int width, int[] starts, int[] columns, double[] values)
    {
        int kept = 0;
        for (int r = 0; r + 1 < starts.Length; r++)
        {
            Range row = starts[r]..starts[r + 1];
            if (!IsAscending(columns.AsSpan(row)))
                columns.AsSpan(row).Sort(values.AsSpan(row));
            starts[r] = kept;
            for (int e = row.Start.Value; e < row.End.Value; kept++)
            {
                columns[kept] = columns[e];
                double sum = 0;
                while (e < row.End.Value && columns[e] == columns[kept])
                    sum += values[e++];
                values[kept] = sum;
            }
        }
        starts[^1] = kept;
        return new(width, starts, ((ArrayView<int>)columns).Slice(0, kept), ((ArrayView<double>)values).Slice(0, kept));
    }

    private static bool IsAscending(ReadOnlySpan<int> columns)
    {
        for (int e = 1; e < columns.Length; e++)
        {
            if (columns[e - 1] > columns[e])
                return false;
        }
        return true;
    }
}
