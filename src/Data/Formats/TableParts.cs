using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>A table that is stored as a folder of parts, as Spark, Arrow and LEAF write it. A subfolder such as year=2024 adds a column.</summary>
internal static class TableParts
{
    private const string NoValue = "__HIVE_DEFAULT_PARTITION__";

    /// <summary>A part without rows has at most so many bytes of names and types.</summary>
    private const int MostOfEmptyParquet = 1 << 20,
        MostOfEmptyText = 1 << 16;

    /// <summary>Some files without the parts that have no rows, as Spark writes them; all if no file has rows.</summary>
    public static string[] WithRows(string[] files) => Array.FindAll(files, file => !IsEmptyPart(file)) is [_, ..] others ? others : files;

    /// <summary>Whether the files below a folder are parts of one table, and not a training file beside a test file.</summary>
    public static bool AreParts(string folder, IReadOnlyList<string> files) =>
        files.Count > 0 && (files.All(file => IsPart(folder, file)) || LeafFile.IsAt(files[0]));

    /// <summary>The key and the value in the name of a partition's folder; null for other names.</summary>
    public static (string Key, string Value)? PartitionOf(string name) =>
        name.Split('=', 2) is [{ Length: > 0 } key, var value] ? (key, Uri.UnescapeDataString(value)) : null;

    /// <summary>Reads all parts as one table.</summary>
    public static RawData Read(string folder, ColumnOptions options, ReadOptions? reading)
    {
        Cells? cells = null;
        string[] names = [];
        List<string> notes = [];
        ListColumn[]? lists = null;
        foreach (string file in WithRows(SiteFiles.Below(folder)))
        {
            RawData part = DataFile.ReadRaw(file, options, reading);
            string[] own = [.. Enumerable.Range(0, part.Width).Select(part.FeatureOf)];
            (string Key, string Value)[] partitions =
            [
                .. Partitions(Path.GetRelativePath(folder, file)).Where(each => !own.Contains(each.Key)),
            ];
            string[] all = [.. partitions.Select(each => each.Key), .. own];
            names = cells is null ? all : names;
            if (all.Length != names.Length || all.Except(names).Any())
                throw InputException.At(file, $"the columns {WordList.Of(all)}", $"those of the other parts: {WordList.Of(names)}");
            cells ??= new(folder, names, options, Cells.Record);
            lists ??= [.. part.Lists.Select(list => list with { First = partitions.Length + list.First })];
            Append(cells, part, [.. partitions.Select(each => each.Value)], [.. names.Select(name => Array.IndexOf(all, name))]);
            foreach ((int column, string found) in part.Unreadable)
                cells.GiveUp(Array.IndexOf(names, own[column]), found);
            foreach (int column in part.Truths)
                cells.MarkTruths(Array.IndexOf(names, own[column]));
            foreach ((int column, ColumnType type) in part.Types)
                cells.Mark(Array.IndexOf(names, own[column]), type);
            notes.AddRange(part.Notes);
        }
        return (cells ?? throw InputException.At(folder, "no data files", "the parts of a table")).Done() with
        {
            Notes = [.. notes.Distinct()],
            Lists = lists ?? [],
        };
    }

    private static bool IsEmptyPart(string file)
    {
        if (!IsNamedPart(file) || new FileInfo(file) is not { Exists: true, Length: var bytes })
            return false;
        // The letters of a header do not matter here, and Latin-1 has one for every byte.
        ColumnOptions anyBytes = new() { Encoding = "latin1" };
        try
        {
            return FileKind.OfName(file) switch
            {
                _ when bytes == 0 => true,
                FileKind.Parquet => bytes <= MostOfEmptyParquet && ParquetFile.Shape(file) is (0, > 0),
                FileKind.Csv => bytes <= MostOfEmptyText && HasOneLine(file) && DataFile.ReadRaw(file, anyBytes).Rows == 0,
                _ => false,
            };
        }
        catch (InputException)
        {
            // Whoever reads the file reports it.
            return false;
        }
    }

    private static bool HasOneLine(string file)
    {
        using StreamReader text = InputFile.Skim(file, "data");
        return text.ReadLine() is not null && text.ReadLine() is null;
    }

    private static bool IsNamedPart(string file) => Path.GetFileName(file) is ['p', 'a', 'r', 't', '-' or '.', ..];

    private static bool IsPart(string folder, string file) =>
        IsNamedPart(file)
        || FileKind.OfName(file) is FileKind.Parquet or FileKind.Arrow
            && Partitions(Path.Combine(Path.GetFileName(folder), Path.GetRelativePath(folder, file))).Any();

    private static IEnumerable<(string Key, string Value)> Partitions(string relative) =>
        relative.Split(Path.DirectorySeparatorChar).SkipLast(1).Select(PartitionOf).OfType<(string, string)>();

    private static void Append(Cells cells, RawData part, string[] partitions, int[] order)
    {
        double[] values = part.Values;
        for (int row = 0; row < part.Rows; row++)
        {
            cells.Begin(cells.Rows + 1);
            foreach (int k in order)
            {
                int column = k - partitions.Length;
                if (column < 0)
                    cells.AddField(partitions[k] == NoValue ? "" : partitions[k], hasComma: false);
                else if (part.TextOf(column, values[row * part.Width + column]) is { } text)
                    cells.AddText(text);
                else
                    cells.Add(values[row * part.Width + column]);
            }
        }
    }
}
