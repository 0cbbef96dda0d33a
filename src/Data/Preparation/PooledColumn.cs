using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Preparation;

/// <summary>A column in the rows of all files together. Only <see cref="Example"/> depends on the order of the files.</summary>
internal sealed partial class PooledColumn
{
    /// <summary>So few rows may count up by chance.</summary>
    private const int FewRows = 5;

    /// <summary>Among so many rows, whole numbers that lie close together are hardly all different by chance.</summary>
    private const int ManyRows = 30;

    private readonly Part[] _parts;
    private readonly int? _textLimit;

    private PooledColumn(string name, Part[] parts, int? textLimit)
    {
        Name = name;
        _parts = parts;
        _textLimit = textLimit;
        Rows = parts.Sum(part => (long)part.File.Rows);
        Texts = [.. parts.SelectMany(part => part.Texts).Distinct().Order(StringComparer.Ordinal)];
    }

    public string Name { get; }

    public long Rows { get; }

    /// <summary>The rows without a value.</summary>
    public long Gaps { get; private set; }

    /// <summary>The rows with a number.</summary>
    public long Numbers { get; private set; }

    public double Least { get; private set; } = double.PositiveInfinity;

    public double Most { get; private set; } = double.NegativeInfinity;

    public bool HasFractions { get; private set; }

    /// <summary>The different texts, in ordinal order.</summary>
    public string[] Texts { get; }

    /// <summary>Whether some file declares it to be a category.</summary>
    public bool IsCategory => _parts.Any(part => part.File.Is(part.Column, ColumnType.Category));

    /// <summary>Whether it has dates that would be no features as texts, or that their file declares to be dates.</summary>
    public bool NeedsDays =>
        !IsCategory
        && Numbers == 0
        && Texts.Length > 0
        && (Flaw is not null || _parts.Any(part => part.File.Is(part.Column, ColumnType.Date)))
        && _parts.All(part => DateTexts.Days(part.Texts) is not null);

    /// <summary>Whether <c>problem.dates: days</c> would refuse it.</summary>
    public bool HasDoubtfulDates =>
        !IsCategory && Texts.Length > 0 && _parts.Any(part => DateTexts.Days(part.Texts) is null) && DateTexts.Doubt(Texts) is not null;

    /// <summary>Whether some file has no value in it.</summary>
    public bool IsEmptyInSomeFile => Gaps > 0 && _parts.Any(part => part.Cells().All(IsGap));

    /// <summary>The value of a constant column, for messages; null for other columns.</summary>
    public string? OnlyValue =>
        Texts switch
        {
            [] when Least == Most => Key.Text(Least),
            [var text] when Numbers == 0 => $"'{text}'",
            _ => null,
        };

    /// <summary>Whether all texts are numbers with the decimal mark that their files do not use.</summary>
    public bool HasOtherMark => Texts.Length > 0 && _parts.All(part => part.Texts.Length == 0 || part.File.HasOtherMark(part.Column));

    /// <summary>The value of <c>problem.decimal</c> that would read such texts.</summary>
    public string OtherMark => _parts.Any(part => part.Texts.Length > 0 && part.File.HasComma) ? "point" : "comma";

    /// <summary>Why a feature says nothing of new rows, as words that follow its name; null for a usable one.</summary>
    public string? Flaw => field ??= FindFlaw();

    /// <summary>Where the first text stands, or else the first cell, as in "rows.csv, line 2: found 'n/a'".</summary>
    public string Example
    {
        get
        {
            if (Array.Find(_parts, part => part.Texts.Length > 0 && part.File.Found.ContainsKey(part.Column)) is { } withText)
                return withText.File.Found[withText.Column];
            double first = _parts[0].Cells().First();
            string found = double.IsNaN(first) ? "no value" : $"'{first.ToString(CultureInfo.InvariantCulture)}'";
            return $"{_parts[0].File.Place(0)}: found {found}";
        }
    }

    /// <summary>The columns of one file, whose cells are <paramref name="values"/>.</summary>
    public static PooledColumn[] Of(RawData file, double[] values) =>
        Counted([.. Enumerable.Range(0, file.Width).Select(k => new PooledColumn(file.FeatureOf(k), [new(file, k, values)], null))]);

    /// <summary>The columns of some files, which are matched by their names.</summary>
    public static PooledTable Of(DataSource source, ColumnOptions options, ReadOptions? reading)
    {
        List<string> notes = [];
        RawData[] files = FileGroup.View(source.Files, options, reading, notes);
        List<(string Name, Part Part)> targets = [];
        List<(string Name, Part Part)> features = [];
        foreach (RawData file in files)
        {
            ColumnRoles roles = ColumnRoles.Of(file, options, notes);
            // Compressed rows have only numbers, and too many columns to look at each.
            double[]? values = file.Content is SparseRows ? null : file.Values;
            if (file.Labels is { } labels)
                targets.AddRange(
                    Enumerable.Range(0, labels.Width).Select(k => (k == 0 ? "labels" : $"labels {k + 1}", new Part(labels, k, null)))
                );
            targets.AddRange(roles.Targets.Select(k => (file.FeatureOf(k), new Part(file, k, values))));
            features.AddRange(roles.Features.Where(_ => values is not null).Select(k => (file.FeatureOf(k), new Part(file, k, values))));
            notes.AddRange(file.Notes);
        }
        return new(Counted(Pool(targets)), Counted(Pool(features)), [.. notes.Distinct()])
        {
            HasOwnLabels = files.All(file => file.Labels is not null),
            HasTestArrays = files is [{ HasTestArrays: true }],
            HasSparseGaps = files.Any(file => file is { Content: SparseRows, HasGaps: true }),
        };

        PooledColumn[] Pool(List<(string Name, Part Part)> parts) =>
            [
                .. parts
                    .GroupBy(each => each.Name, each => each.Part)
                    .OrderBy(same => same.Key, StringComparer.Ordinal)
                    .Select(same => new PooledColumn(same.Key, [.. same], options.TextLimit)),
            ];
    }

    /// <summary>The rows of each number, in ascending order of the numbers; null where there are too many for classes.</summary>
    public SortedDictionary<double, long>? CountNumbers()
    {
        SortedDictionary<double, long> counts = [];
        foreach (double number in _parts.SelectMany(part => part.Cells()).Where(double.IsFinite))
        {
            counts[number] = counts.GetValueOrDefault(number) + 1;
            if (counts.Count > ClassLabels.MostClasses)
                return null;
        }
        return counts;
    }

    /// <summary>The different values in each file, as labels.</summary>
    public IEnumerable<string[]> ValuesByFile() =>
        _parts.Select(part =>
            part.Texts.Length > 0 ? part.Texts : [.. part.Cells().Where(double.IsFinite).Distinct().Order().Select(cell => Key.Text(cell))]
        );

    /// <summary>The rows with a gap in at least one of some columns.</summary>
    public static long CountIncomplete(IEnumerable<PooledColumn> columns) =>
        columns
            .Where(column => column.Gaps > 0)
            .SelectMany(column => column._parts)
            .GroupBy(part => part.File.Source)
            .Sum(file =>
                file.SelectMany(part => part.Cells().Index().Where(cell => IsGap(cell.Item))).DistinctBy(cell => cell.Index).LongCount()
            );

    [GeneratedRegex(@"(^|[\W_])(?i:id)($|[\W_])|\p{Ll}I[dD]$")]
    private static partial Regex NameOfId();

    [GeneratedRegex(@"(?i)^t$|(^|[\W_])(time|timestamp|date|year|quarter|month|week|day|hour|minute|second|period)s?($|[\W_])")]
    private static partial Regex NameOfTime();

    private static bool IsGap(double cell) => double.IsNaN(cell) && Cells.TextOf(cell) is null;

    /// <summary>Counts the cells of new columns. All columns of a file meet some rows while these are in the cache.</summary>
    private static PooledColumn[] Counted(PooledColumn[] columns)
    {
        const int CachedRows = 64;
        var parts = columns.SelectMany(column => column._parts, (column, part) => (Column: column, Part: part));
        foreach (var file in parts.GroupBy(each => each.Part.Values))
        {
            if (file.Key is null)
            {
                foreach ((PooledColumn column, Part part) in file)
                foreach (double cell in part.Cells())
                    column.Add(cell, part.HasWords);
                continue;
            }
            int rows = file.First().Part.File.Rows;
            for (int first = 0; first < rows; first += CachedRows)
                foreach ((PooledColumn column, Part part) in file)
                    column.AddRows(part, first, Math.Min(rows, first + CachedRows));
        }
        return columns;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddRows(Part part, int first, int end)
    {
        (double[] values, int width, bool hasWords) = (part.Values!, part.File.Width, part.HasWords);
        int within = 0;
        for (int row = first, at = first * width + part.Column; row < end; row++, at += width)
        {
            // Most numbers lie within the known range, and then only count.
            double cell = values[at];
            if (cell >= Least && cell <= Most && (HasFractions || double.IsInteger(cell)) && !hasWords)
                within++;
            else
                Add(cell, hasWords);
        }
        Numbers += within;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Add(double cell, bool isWord)
    {
        if (IsGap(cell))
            Gaps++;
        if (double.IsNaN(cell) || isWord)
            return;
        Numbers++;
        Least = Math.Min(Least, cell);
        Most = Math.Max(Most, cell);
        HasFractions |= !double.IsInteger(cell);
    }

    private string? FindFlaw()
    {
        if (Gaps == Rows)
            return "is empty";
        if (Texts.Length == 0)
            return CountsRows() ? "counts the rows" : null;
        bool areKinds = _textLimit is { } most ? most == 0 || Texts.Length <= most : TextColumn.AreKinds(Texts.Length, Rows, IsCategory);
        if (Numbers == 0 && areKinds)
            return null;
        if (HasOtherMark)
            return "has another decimal mark: save the file with one mark";
        return Numbers == 0 ? "has too many different texts" : "has texts among its numbers";
    }

    /// <summary>
    /// Whether it numbers all rows, or those of each file, as an id does. A filtered table has holes among these numbers. Times and years
    /// are features all the same.
    /// </summary>
    private bool CountsRows()
    {
        bool isCalledId = NameOfId().IsMatch(Name);
        bool areYears = Least >= 1500 && Most < 2200 && !Name.EndsWith("id", StringComparison.OrdinalIgnoreCase);
        if (HasFractions || Numbers <= FewRows || (!isCalledId && (areYears || Numbers < Rows || NameOfTime().IsMatch(Name))))
            return false;
        return AreIds(_parts) || (Numbers > FewRows * _parts.Length && _parts.All(part => AreIds([part])));

        bool AreIds(Part[] parts)
        {
            HashSet<double> seen = [];
            if (!parts.SelectMany(part => part.Cells()).Where(double.IsFinite).All(seen.Add))
                return false;
            double holes = seen.Count == 0 ? 0 : seen.Max() - seen.Min() + 1 - seen.Count;
            return isCalledId || holes == 0 || (Numbers >= ManyRows && holes <= seen.Count / 2);
        }
    }

    /// <summary>The column in one file. <paramref name="Values"/> are the file's cells, where these are at hand.</summary>
    private sealed record Part(RawData File, int Column, double[]? Values)
    {
        public bool HasWords { get; } = File.Words.ContainsKey(Column);

        public string[] Texts => File.Words.GetValueOrDefault(Column) ?? File.Mixed.GetValueOrDefault(Column) ?? [];

        public IEnumerable<double> Cells() =>
            Values is null ? File.CellsOf(Column) : Enumerable.Range(0, File.Rows).Select(row => Values[row * File.Width + Column]);
    }
}

/// <summary>The columns of all files together, each kind in the ordinal order of its names.</summary>
/// <param name="Targets">The columns that some file takes for its target.</param>
/// <param name="Features">The features of files that are not sparse.</param>
/// <param name="Notes">What the reader has assumed, a sentence each.</param>
internal sealed record PooledTable(PooledColumn[] Targets, PooledColumn[] Features, string[] Notes)
{
    /// <summary>Whether the targets stand apart from the columns, and so have no name.</summary>
    public bool HasOwnLabels { get; init; }

    public bool HasSparseGaps { get; init; }

    /// <summary>Whether the only file is an archive with further arrays of test rows.</summary>
    public bool HasTestArrays { get; init; }
}
