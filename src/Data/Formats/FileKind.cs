using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>The kinds of data files, told apart by their names, or else by how they begin.</summary>
internal static partial class FileKind
{
    public const string Csv = ".csv", Arff = ".arff", Excel = ".xlsx", JsonLines = ".jsonl", Libsvm = ".libsvm", Numpy = ".npy", Zipped = ".npz", Parquet = ".parquet", Arrow = ".arrow", Idx = ".idx";
    public const string Tensors = Safetensors.Ending;

    /// <summary>What a name says; null where it says nothing.</summary>
    public static string? OfName(string path)
    {
        string name = Unpacking.NameOf(Path.GetFileName(path));
        if (name.EndsWith("-ubyte", StringComparison.OrdinalIgnoreCase)) return Idx;
        return Path.GetExtension(name).ToLowerInvariant() switch
        {
            ".csv" or ".tsv" => Csv,
            ".libsvm" or ".svm" or ".svmlight" => Libsvm,
            ".jsonl" or ".ndjson" => JsonLines,
            ".arrow" or ".feather" => Arrow,
            Arff or Excel or Numpy or Zipped or Parquet or Idx or Tensors => Path.GetExtension(name).ToLowerInvariant(),
            _ => null,
        };
    }

    /// <summary>The kind of a file that can be opened; null where it is none of these.</summary>
    public static string? Of(string path) =>
        LentTable.At(path) is { } lent ? (lent.Sparse is null ? Arrow : Zipped)
        : Directory.Exists(path) || GivenRows.IsName(path) ? null
        : OfName(path) ?? OfContent(path);

    /// <summary>Whether files of a kind are text, which has an encoding.</summary>
    public static bool IsText(string? kind) => kind is Csv or Arff or JsonLines or Libsvm;

    private static string? OfContent(string path)
    {
        byte[] start = new byte[1 << 12];
        using (Stream file = DataFile.Open(path, null)) start = start[..file.ReadAtLeast(start, start.Length, throwOnEndOfStream: false)];
        switch (start)
        {
            case [(byte)'P', (byte)'A', (byte)'R', (byte)'1', ..]: return Parquet;
            case [(byte)'A', (byte)'R', (byte)'R', (byte)'O', (byte)'W', (byte)'1', ..] or [0xFF, 0xFF, 0xFF, 0xFF, ..]: return Arrow;
            case var _ when NumpyHeader.IsAt(start): return Numpy;
            case [(byte)'P', (byte)'K', 3, 4, ..]: return start.AsSpan().IndexOf("[Content_Types].xml"u8) >= 0 || start.AsSpan().IndexOf("xl/"u8) >= 0 ? Excel : Zipped;
            case [0, 0, >= 8 and <= 14, > 0 and < 9, ..]: return Idx;
            case [0xD0, 0xCF, 0x11, 0xE0, ..]: throw InputException.At(path, "a file of an old version of Excel", "an .xlsx or .csv file");
            case [(byte)'B', (byte)'Z', (byte)'h', ..] or [0xFD, (byte)'7', (byte)'z', ..] or [0x28, 0xB5, 0x2F, 0xFD, ..] or [0x1F, 0x8B, ..]:
                throw InputException.At(path, "a compressed file", $"a name that ends in {Unpacking.Endings}, or the unpacked file");
        }
        using StreamReader reader = new(new MemoryStream(start));
        string text = reader.ReadToEnd();
        if (text.AsSpan().ContainsAnyInRange('\0', '\b')) return null;
        string? line = text.Split('\n').FirstOrDefault(each => !string.IsNullOrWhiteSpace(each) && each[0] is not ('#' or '%'));
        return line is null ? null : line.TrimStart()[0] is '{' or '[' ? JsonLines : line.StartsWith("@relation", StringComparison.OrdinalIgnoreCase) ? Arff : SparseRow().IsMatch(line) ? Libsvm : Csv;
    }

    [GeneratedRegex(@"^[-+.,\d\w]+(\s+qid:\d+)?\s+\d+:[-+.\d]")]
    private static partial Regex SparseRow();
}
