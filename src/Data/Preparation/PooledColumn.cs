using System.Globalization;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Preparation;

/// <summary>A column in the rows of all files together. Only <see cref="Example"/> depends on the order of the files.</summary>
internal sealed class PooledColumn
{
    private readonly Part[] _parts;

    private PooledColumn(string name, Part[] parts)
    {
        Name = name;
        _parts = parts;
        Rows = parts.Sum(part => (long)part.File.Rows);
        Texts = [.. parts.SelectMany(part => part.Texts).Distinct().Order(StringComparer.Ordinal)];
        foreach (Part part in parts)
            Add(part);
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

    /// <summary>Whether its numbers were dates in the files.</summary>
    public bool HasDays => _parts.Any(part => part.File.Is(part.Column, ColumnType.Days));

    /// <summary>Its numbers, file after file.</summary>
    public double[] Values() =>
        Texts is not [] ? []
        : _parts is [{ Step: 1 } only] && Numbers == Rows ? only.Values
        : [.. _parts.SelectMany(part => part.Cells()).Where(double.IsFinite)];

    /// <summary>About how many features it becomes. Of many texts, only those that repeat count.</summary>
    public long Width => Texts is [] ? 1 : Math.Min(Texts.Length, Rows - Gaps - Texts.Length);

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

    /// <summary>Whether a model can learn from it: it is no id, it is not empty, and it has either numbers or texts that repeat.</summary>
    public bool IsUsable =>
        Texts is [] ? Gaps < Rows && !IdColumns.IsId(_parts[0].File, _parts[0].Column) : Numbers == 0 && Width > 0 && !HasOtherMark;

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
    public static PooledColumn[] Of(RawData file, double[] values)
    {
        Func<int, Part> partOf = PartsOf(file, values);
        return [.. Enumerable.Range(0, file.Width).Select(k => new PooledColumn(file.FeatureOf(k), [partOf(k)]))];
    }

    /// <summary>The columns of some files, which are matched by their names.</summary>
    public static PooledTable Of(DataSource source, ColumnOptions options, ReadOptions? reading)
    {
        List<string> notes = [];
        RawData[] files = FileGroup.Read(source.Files, options, reading, notes);
        List<(string Name, Part Part)> targets = [];
        List<(string Name, Part Part)> texts = [];
        HashSet<string> numbers = [];
        List<Part> clients = [];
        foreach (RawData file in files)
        {
            ColumnRoles roles = ColumnRoles.Of(file, options, notes);
            // Compressed rows have only numbers, and too many columns to look at each.
            bool isSparse = file.Content is SparseRows;
            if (file.Labels is { } labels)
            {
                IEnumerable<Part> parts = Enumerable.Range(0, labels.Width).Select(PartsOf(labels, labels.Values));
                targets.AddRange(parts.Select((part, k) => (k == 0 ? "labels" : $"labels {k + 1}", part)));
            }
            targets.AddRange(roles.Targets.Select(k => (file.FeatureOf(k), PartOf(file, k))));
            foreach (int k in isSparse ? [] : roles.Features)
                if (file.Words.ContainsKey(k) || file.Mixed.ContainsKey(k))
                    texts.Add((file.FeatureOf(k), PartOf(file, k)));
                else
                    numbers.Add(file.FeatureOf(k));
            clients.AddRange(roles.Client < 0 ? [] : [PartOf(file, roles.Client)]);
        }
        numbers.ExceptWith(texts.Select(each => each.Name));
        return new(Pool(targets), Pool(texts), files.Sum(file => (long)file.Rows))
        {
            NumberColumns = numbers.Count,
            HasOwnLabels = files.All(file => file.Labels is not null),
            HasTestArrays = files is [{ HasTestArrays: true }],
            Clients = clients is [var client] ? client.Cells().Distinct().Count() : null,
            SparseWidth = files.Max(file => file.Content is SparseRows ? file.Width : 0),
            SparseEntries = files.Sum(file => (long)((file.Content as SparseRows)?.Count ?? 0)),
        };

        PooledColumn[] Pool(List<(string Name, Part Part)> parts) =>
            [
                .. parts
                    .GroupBy(each => each.Name, each => each.Part)
                    .OrderBy(same => same.Key, StringComparer.Ordinal)
                    .Select(same => new PooledColumn(same.Key, [.. same])),
            ];
    }

    /// <summary>The rows of each number, in ascending order of the numbers; null where there are too many for classes.</summary>
    public SortedDictionary<double, long>? CountNumbers()
    {
        SortedDictionary<double, long> counts = [];
        foreach ((double number, long rows) in _parts.SelectMany(part => part.Counts()).Where(each => double.IsFinite(each.Key)))
        {
            counts[number] = counts.GetValueOrDefault(number) + rows;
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

    private static bool IsGap(double cell) => double.IsNaN(cell) && Cells.TextOf(cell) is null;

    /// <summary>Gives the columns of a file that has these cells.</summary>
    private static Func<int, Part> PartsOf(RawData file, double[] cells)
    {
        ColumnRanges ranges = new(cells, file.Width);
        return column => new(file, column, cells, column, file.Width, ranges);
    }

    private static Part PartOf(RawData file, int column)
    {
        double[] cells = new double[file.Rows];
        file.CopyColumn(column, cells, 0, 1);
        return new(file, column, cells, First: 0, Step: 1, new(cells, 1));
    }

    private void Add(Part part)
    {
        (long count, double least, double most, bool hasFractions) = part.Ranges[part.First];
        // The texts among numbers are NaN too.
        Gaps += part.File.Mixed.ContainsKey(part.Column) ? part.Cells().LongCount(IsGap) : part.File.Rows - count;
        if (part.File.Words.ContainsKey(part.Column))
            return;
        Numbers += count;
        Least = Math.Min(Least, least);
        Most = Math.Max(Most, most);
        HasFractions |= hasFractions;
    }

    /// <summary>The column in one file. Its cells stand in an array from a first place on, a step apart.</summary>
    private sealed record Part(RawData File, int Column, double[] Values, int First, int Step, ColumnRanges Ranges)
    {
        public string[] Texts => File.Words.GetValueOrDefault(Column) ?? File.Mixed.GetValueOrDefault(Column) ?? [];

        public IEnumerable<double> Cells() => Enumerable.Range(0, File.Rows).Select(row => Values[First + row * Step]);

        /// <summary>The rows of each value and of the gaps, unless there are too many for classes.</summary>
        public Dictionary<double, long> Counts() =>
            File.Rows == 0 ? [] : ValueCounts.Of(Values.AsSpan(First), Step, ClassLabels.MostClasses + 1);
    }
}

/// <summary>The columns of all files together, each kind in the ordinal order of its names.</summary>
/// <param name="Targets">The columns that some file takes for its target.</param>
/// <param name="TextColumns">The features that have texts.</param>
/// <param name="Rows">The rows of all files.</param>
internal sealed record PooledTable(PooledColumn[] Targets, PooledColumn[] TextColumns, long Rows)
{
    /// <summary>The other features of files that are not sparse.</summary>
    public int NumberColumns { get; init; }

    /// <summary>Whether the targets stand apart from the columns, and so have no name.</summary>
    public bool HasOwnLabels { get; init; }

    /// <summary>The different values of the client column; null without one.</summary>
    public int? Clients { get; init; }

    /// <summary>The columns of sparse files; 0 for others.</summary>
    public int SparseWidth { get; init; }

    /// <summary>The numbers that sparse files hold.</summary>
    public long SparseEntries { get; init; }

    /// <summary>Whether the only file is an archive with further arrays of test rows.</summary>
    public bool HasTestArrays { get; init; }
}
