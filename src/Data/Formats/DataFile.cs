using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Tables;

namespace Gossip.Objectives;

/// <summary>Data files of every kind; each may be compressed (<see cref="Unpacking"/>).</summary>
public static class DataFile
{
    /// <summary>The kinds of files, for messages.</summary>
    public const string Kinds =
        ".csv, .tsv, .xlsx, .parquet, .arrow, .feather, .jsonl, .arff, .libsvm, .svm, .npy, .npz, .safetensors, or …-idx3-ubyte";

    /// <summary>
    /// Reads one file. The targets are the columns of <paramref name="target"/>, or else one called y, label or target, or else the
    /// last; LIBSVM has it in front, IDX and a NumPy file X.npy have it in a second file beside them.
    /// </summary>
    public static Table Read(string path, ColumnNames? target = null, ReadOptions? reading = null) => TableSet.Read(path, new() { Target = target }, reading).Tables[0];

    /// <summary>The rows of a table that has only numbers, at least one; mistakes are <see cref="InputException"/>s.</summary>
    public static IReadOnlyList<NumberRow> ReadNumbers(string path)
    {
        RawData data = ReadRaw(path, new() { EncodingKey = null });
        if (data.Rows == 0 || data.Labels is not null) throw InputException.At(path, "no rows of a table", "numbers in rows and columns");
        for (int k = 0; k < data.Width; k++) data.RequireNumbers(k);
        return [.. data.Values.Chunk(data.Width).Select((values, row) => new NumberRow(data.Place(row), data.Names, values))];
    }

    /// <summary>All cells of a file.</summary>
    internal static RawData ReadRaw(string path, ColumnOptions options, ReadOptions? reading = null)
    {
        try
        {
            if (options.GivenAs(path) is { } given) return TextValues.Of(given.Read(), options);
            if (Directory.Exists(path)) return TextValues.Of(TableParts.Read(path, options, reading), options);
            string? kind = FileKind.Of(path);
            string name = Path.GetFileName(path);
            // Python hands its frames over as Arrow files, and may say what is true of them anyway.
            bool isText = kind is FileKind.Csv or FileKind.Excel, isFrame = kind is FileKind.Arrow;
            if (options.Header is { } header && !isText && !(isFrame && header))
                throw InputException.At("problem.header", $"{header}", $"no header: {name} is not a text file or a sheet");
            if (options.Decimal != DecimalMark.Auto && !isText && !(isFrame && options.Decimal == DecimalMark.Point))
                throw InputException.At("problem.decimal", $"{options.Decimal}", $"no decimal: {name} is not a text file");
            if (LentTable.At(path) is { } lent) return lent.Read(options);
            RawData data = TextValues.Of(kind switch
            {
                FileKind.Csv => CsvFile.Read(path, options, reading),
                FileKind.Arff => ArffFile.Read(path, options, reading),
                FileKind.Excel => ExcelFile.Read(path, options, reading),
                FileKind.JsonLines => JsonLinesFile.Read(path, options, reading),
                FileKind.Libsvm => LibsvmFile.Read(path, options, reading),
                FileKind.Idx => IdxFile.Read(path, reading),
                FileKind.Numpy => LabelFileLocator.AddTo(NumpyFile.Read(path, options, reading), path, options, reading),
                FileKind.Zipped => NumpyArchive.Read(path, options, reading),
                FileKind.Tensors => SafetensorsFile.Read(path, options, reading),
                FileKind.Parquet => ParquetFile.Read(path, options, reading),
                FileKind.Arrow => ArrowFile.Read(path, options, reading),
                _ => throw InputException.At(path, "a file of unknown kind", $"{Kinds}; docs/how-to/plug-ins.md shows how to add one"),
            }, options);
            bool isSpelt = kind is FileKind.Csv or FileKind.Arff or FileKind.Excel;
            return isSpelt ? RareTexts.WithMixedAsTexts(Codes.InCategories(data, options, reading), options, reading) : data;
        }
        catch (InputException mistake) when (mistake.IsOfEncoding && options is { Encoding: null, StoredEncoding: { } stored })
        {
            RawData data = ReadRaw(path, options with { Encoding = stored }, reading);
            string note = $"the file is not UTF-8, and this model of an earlier release reads it as {stored}";
            return data with { Notes = [.. data.Notes, note] };
        }
        catch (Exception error) when (error is InvalidDataException or EndOfStreamException)
        {
            throw InputException.At(path, "a broken file", "readable data");
        }
        catch (Exception error) when (error is OverflowException || error is OutOfMemoryException && reading?.Admit is null)
        {
            throw InputException.At(path, "more numbers than fit in memory", "a smaller file");
        }
    }

    /// <summary>The SHA-256 of a table.</summary>
    internal static byte[] Hash(string path, ColumnOptions options, FileHashes hashes) => options.GivenAs(path)?.Hash() ?? Convert.FromHexString(hashes.Of(path) ?? "");

    /// <summary>Whether a file holds samples by its name, and is not the labels to another file's samples.</summary>
    /// <remarks>A safetensors file does not, since it may be a model.</remarks>
    internal static bool IsFeatureFile(string path) =>
        FileKind.OfName(path) is not (null or FileKind.Tensors) && !LabelFileLocator.IsLabels(path);

    internal static bool IsSparse(string path) =>
        FileKind.Of(path) switch
        {
            FileKind.Zipped => LentTable.At(path) is not null || NumpyArchive.IsSparse(path),
            var kind => kind == FileKind.Libsvm,
        };

    internal static Stream Open(string path, ReadOptions? reading) => InputFile.Open(path, "data", reading);

    internal static StreamReader OpenText(string path, ColumnOptions options, ReadOptions? reading) =>
        InputFile.OpenText(path, "data", reading, options.Encoding, options.EncodingKey);

    /// <summary>The file, from any place: what is compressed is unpacked first.</summary>
    internal static Stream OpenSeekable(string path, ReadOptions? reading)
    {
        Stream file = Open(path, reading);
        if (file.CanSeek) return file;
        using (file)
        {
            MemoryStream whole = new();
            file.CopyTo(whole);
            whole.Position = 0;
            return whole;
        }
    }
}
