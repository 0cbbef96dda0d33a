using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>
/// Reads files whose features are one Parquet column of lists or one NumPy matrix, and leaves those in the files (<see cref="RowFile"/>).
/// The rest is read as usual, beside a short stand-in for the features. Whatever is irregular is left to the usual reading of whole files.
/// </summary>
internal static class EmbeddingFiles
{
    /// <summary>The length of the stand-in. One number would be a plain column.</summary>
    public const int StandInLength = 2;

    /// <summary>Fewer numbers are read whole.</summary>
    public const long LeastNumbers = 1 << 19;

    /// <summary>A row of the stand-in. It equals no other of its file, and no test row seems to be a copy.</summary>
    public static double[] StandInOf(int row, ColumnOptions options) => [row, options.IsOfTest ? 1 : 0];

    /// <summary>The tables of training and test files, without a pass over the lists; null where they must be read whole.</summary>
    public static TableSet? TryRead(DataSource source, DataSource? test, ColumnOptions options, ReadOptions? reading)
    {
        if (options.Given is not null || Find(source) is not { } lists || (long)lists.Rows * lists.Width < LeastNumbers)
            return null;
        JoinedLists? ofTest = test is null ? null : Find(test);
        if (NamesPart(lists, options) || (test is not null && ofTest?.IsLike(lists) != true))
            return null;
        if (TryReadRest(source, test, options with { ListsInFile = lists.Name }, reading) is not { } read)
            return null;
        Table[]? tables = WithLists(read.Tables, lists, reading);
        Table[]? tests = ofTest is null ? [] : WithLists([read.Test!], ofTest, reading);
        return tables is null || tests is null ? null : read with { Tables = tables, Test = tests.SingleOrDefault() };
    }

    /// <summary>The name and the length of the lists that may stay in some files; null for none.</summary>
    public static (string Name, int Width)? ListsIn(DataSource source, ColumnOptions options) =>
        Find(source) is { } lists && (long)lists.Rows * lists.Width >= LeastNumbers && !NamesPart(lists, options)
            ? (lists.Name, lists.Width)
            : null;

    /// <summary>Makes the first pass over the files. Returns the warnings on test rows; null where some row is irregular.</summary>
    /// <param name="training">The training rows, which get their sums.</param>
    /// <param name="test">The test rows, if any.</param>
    /// <param name="kept">The tables whose rows this process will use.</param>
    /// <param name="grams">The Gram matrices to sum in the same pass; null for none.</param>
    /// <param name="options">The rules of reading.</param>
    public static IEnumerable<string>? Survey(
        IReadOnlyList<Table> training,
        Table? test,
        IReadOnlyList<Table> kept,
        FileGrams? grams,
        ColumnOptions options
    )
    {
        RowsInFile first = training[0].InFile!;
        if (!(grams?.TrySum(Pass) ?? Pass(null)))
            return null;
        if (test?.InFile!.File is not { } other || other == first.File)
            return [];
        if (other.Survey([], PlacesIn(other, kept)) is null)
            return null;
        // The usual reading has warned of a test file that is a training file.
        return training.Any(table => Path.GetFullPath(table.Source) == Path.GetFullPath(test.Source))
            ? []
            : SeenRows.Warnings([.. training.Select(Marked)], [Marked(test)]);

        bool Pass(RowVisitor? visit)
        {
            first.Sums = first.File.Survey(PlacesIn(first.File, training), PlacesIn(first.File, kept), visit);
            return first.Sums is not null;
        }

        static Table Marked(Table table) =>
            table.With(["mark"], new Numbers<double>(Array.ConvertAll(table.InFile!.Places, row => table.InFile.File.Marks[row])));
    }

    /// <summary>Loads the rows that are added to those of the own nodes, in one pass over each of their files.</summary>
    public static void Load(IReadOnlyList<Table> own, IReadOnlyList<Table> added, ReadOptions? reading)
    {
        foreach (RowFile file in own.Select(table => table.InFile!.File).Distinct())
            file.Load(PlacesIn(file, own), PlacesIn(file, added), reading);
    }

    private static int[] PlacesIn(RowFile file, IEnumerable<Table> tables) =>
        [.. tables.Select(table => table.InFile!).Where(rows => rows.File == file).SelectMany(rows => rows.Places)];

    /// <summary>The lists of all files and their parts; null unless each has some, and all are alike.</summary>
    private static JoinedLists? Find(DataSource source)
    {
        List<IListColumn> found = [];
        foreach (string file in source.Files.SelectMany(PartsOf))
        {
            if (ListsOf(file) is not { } lists)
                return null;
            found.Add(lists);
        }
        if (found is [] || found.Sum(lists => (long)lists.Rows) > Array.MaxLength)
            return null;
        JoinedLists all = new(source.Files is [var only] ? only : source.Folder, found);
        return found.TrueForAll(all.IsLike) ? all : null;

        static string[] PartsOf(string path) => Directory.Exists(path) ? TableParts.WithRows(SiteFiles.Below(path)) : [path];
    }

    private static IListColumn? ListsOf(string path)
    {
        // A pipe can be read only once.
        if (TableSize.LengthOf(path) == 0)
            return null;
        try
        {
            return FileKind.Of(path) switch
            {
                FileKind.Parquet => ParquetFile.LongestLists(path),
                FileKind.Numpy => NumpyLists.InFile(path),
                FileKind.Zipped => NumpyLists.InArchive(path),
                _ => null,
            };
        }
        catch (Exception error) when (error is InputException or InvalidDataException or EndOfStreamException)
        {
            // The usual reading names the mistake.
            return null;
        }
    }

    /// <summary>The tables with the lists in the place of their stand-in; null where they have other features, or gaps.</summary>
    private static Table[]? WithLists(IReadOnlyList<Table> tables, JoinedLists lists, ReadOptions? reading)
    {
        IReadOnlyList<string> standIn = lists.Names(StandInLength);
        bool areRegular = tables.All(table => table.Columns.SequenceEqual(standIn) && !table.HasGaps);
        if (!areRegular || tables.Sum(table => (long)table.Rows) != lists.Rows)
            return null;
        RowFile file = new(lists, reading);
        IReadOnlyList<string> names = lists.Names(lists.Width);
        List<Table> inFile = [];
        int first = 0;
        foreach (Table table in tables)
        {
            inFile.Add(table.With(names, new RowsInFile(file, [.. Enumerable.Range(first, table.Rows)])));
            first += table.Rows;
        }
        return [.. inFile];
    }

    /// <summary>Whether a key names single numbers of the lists.</summary>
    private static bool NamesPart(JoinedLists lists, ColumnOptions options)
    {
        string[] ofFeatures = [.. options.Columns?.Names ?? [], .. options.Drop?.Names ?? []];
        if (lists.AreArrays)
            return ofFeatures.Length > 0 || options.CodeNames.Count > 0;
        ListColumn column = new(lists.Name, 0, lists.Width);
        string[] keys = [.. options.Target?.Names ?? [], .. ofFeatures];
        return options.CodeNames.Any(column.MatchesAnyPart) || keys.Any(key => key != lists.Name && column.MatchesAnyPart(key));
    }

    private static TableSet? TryReadRest(DataSource source, DataSource? test, ColumnOptions options, ReadOptions? reading)
    {
        try
        {
            return TableSet.Read(source, test, options, reading is null ? null : reading with { Cache = null, Admit = null });
        }
        catch (InputException)
        {
            // The usual reading names the mistake, with the true columns.
            return null;
        }
    }

    /// <summary>The lists of several files, one file after another.</summary>
    private sealed class JoinedLists(string path, List<IListColumn> files) : IListColumn
    {
        public string Path => path;

        public string Name => files[0].Name;

        public int Rows { get; } = files.Sum(file => file.Rows);

        public int Width => files[0].Width;

        public bool AreArrays => files[0] is NumpyLists;

        public bool IsLike(IListColumn other) =>
            other.Name == Name && other.Width == Width && AreArrays == (other is NumpyLists or JoinedLists { AreArrays: true });

        /// <summary>The names of the first features.</summary>
        public IReadOnlyList<string> Names(int count) =>
            AreArrays ? new NumberedNames(count) : Enumerable.Range(1, count).Select(k => $"{Name}{k}").ToArray();

        public bool TryVisit(RowVisitor visit, ReadOptions? reading)
        {
            int first = 0;
            foreach (IListColumn file in files)
            {
                if (!file.TryVisit((row, numbers) => visit(first + row, numbers), reading))
                    return false;
                first += file.Rows;
            }
            return true;
        }
    }
}
