using System.Globalization;
using System.IO.Enumeration;
using Apache.Arrow;
using Gossip.Core.Texts;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>
/// Places the fields of an Arrow or Parquet file in a table. A list of numbers <c>e</c> becomes the columns e1, e2, …, as in JSON.
/// A list that the options leave out stays one unreadable column, so it takes no memory and may hold anything.
/// </summary>
internal sealed class ArrowTable
{
    private const int MostLength = 1_000_000;

    private readonly List<string> _names = [];
    private readonly int[] _columns;
    private readonly Dictionary<int, ListColumn> _lists = [];
    private readonly Dictionary<int, string> _unreadable = [];

    /// <param name="path">The file.</param>
    /// <param name="fields">The names of the file's fields.</param>
    /// <param name="options">The options that select columns.</param>
    /// <param name="lengthOf">Finds the <see cref="FirstLength"/> of a field.</param>
    public ArrowTable(string path, string[] fields, ColumnOptions options, Func<int, int> lengthOf)
    {
        _columns = new int[fields.Length];
        HashSet<string> taken = [.. fields.Select(field => SameText.Normalise(field))];
        foreach ((int field, string name) in fields.Index())
        {
            _columns[field] = _names.Count;
            string plain = SameText.Normalise(name);
            int length = IsUsed(plain, options, taken) ? lengthOf(field) : 0;
            string[] parts = [.. Enumerable.Range(1, Math.Min(length, MostLength)).Select(k => $"{plain}{k}")];
            if (length > 0 && Obstacle(length, parts, options, taken) is { } obstacle)
                _unreadable[_names.Count] = obstacle;
            if (length == 0 || _unreadable.ContainsKey(_names.Count))
            {
                _names.Add(name);
                continue;
            }
            _lists[field] = new(plain, _names.Count, length);
            _names.AddRange(parts);
            taken.UnionWith(parts);
        }
        Cells = new(path, _names, options, Cells.Record);
        foreach ((int column, string found) in _unreadable)
            Cells.GiveUp(column, found);
    }

    public Cells Cells { get; }

    /// <summary>The first column of a field.</summary>
    public int ColumnOf(int field) => _columns[field];

    /// <summary>The columns that a field's lists become; null for a field that stays one column.</summary>
    public ListColumn? ListOf(int field) => _lists.GetValueOrDefault(field);

    /// <summary>Says what a list has instead of equally many numbers. It is refused only where it is used.</summary>
    public void GiveUp(ListColumn list, string found)
    {
        foreach (int column in list.Columns)
            Cells.GiveUp(column, found);
    }

    public RawData Done() => Cells.Done() with { Lists = [.. _lists.Values] };

    /// <summary>Copies a batch of a field's lists to the rows from <paramref name="first"/> on. A missing list is a row of gaps.</summary>
    public void Copy(IArrowArray lists, ListColumn list, int first)
    {
        ArrowColumns.Numbers read = ArrowColumns.NumbersOf(ItemsOf(lists)!)!;
        double[] numbers = new double[list.Length];
        for (int row = 0; row < lists.Length; row++)
        {
            if (lists.IsNull(row))
                numbers.AsSpan().Fill(double.NaN);
            else if (RangeOf(lists, row) is var (start, length) && length == list.Length)
                read(start, numbers);
            else
            {
                GiveUp(list, $"lists of the lengths {list.Length} and {length} (record {first + row + 1})");
                return;
            }
            Cells.SetRow(first + row, list.First, numbers);
        }
    }

    private static bool IsUsed(string name, ColumnOptions options, HashSet<string> taken)
    {
        if (options.Needed is { } needed)
            return needed.Any(IsPart);
        if (options.Formula is not null)
            return false;
        if (options.Target?.Names.Any(each => each == name || IsPart(each)) == true)
            return true;
        return options.Drop?.Names.Any(Matches) != true && options.Columns?.Names.Any(each => Matches(each) || IsPart(each)) != false;

        bool Matches(string pattern) =>
            pattern == name || !taken.Contains(pattern) && FileSystemName.MatchesSimpleExpression(pattern, name, ignoreCase: false);

        bool IsPart(string column) =>
            column.StartsWith(name, StringComparison.Ordinal) && IsNumber(column[name.Length..]) && !taken.Contains(column);
    }

    /// <summary>Why a list cannot become columns, or null. A column's number might count a list once or many times.</summary>
    private static string? Obstacle(int length, string[] parts, ColumnOptions options, HashSet<string> taken)
    {
        if (length > MostLength)
            return $"lists of more than {MostLength} numbers";
        if (parts.FirstOrDefault(taken.Contains) is { } twin)
            return $"lists that would make a second column {twin}";
        string?[] keys =
        [
            .. options.Target?.Names ?? [],
            .. options.Columns?.Names ?? [],
            .. options.Drop?.Names ?? [],
            options.ClientColumn,
            options.Cluster,
        ];
        string? number = keys.FirstOrDefault(key => key is not null && !taken.Contains(key) && key.Split('-').All(IsNumber));
        return number is null ? null : $"lists (which need a column's name instead of the number {number})";
    }

    private static bool IsNumber(string text) => int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out _);

    /// <summary>The length of the first list that is not empty; 0 where there is none, or the values are no lists of numbers.</summary>
    public static int FirstLength(IEnumerable<IArrowArray> batches)
    {
        foreach (IArrowArray lists in batches)
        {
            if (ItemsOf(lists) is not { } items || ArrowColumns.NumbersOf(items) is null)
                return 0;
            for (int row = 0; row < lists.Length; row++)
                if (!lists.IsNull(row) && RangeOf(lists, row).Length is > 0 and var length)
                    return length;
        }
        return 0;
    }

    public static IArrowArray? ItemsOf(IArrowArray lists) =>
        lists switch
        {
            ListArray all => all.Values,
            LargeListArray all => all.Values,
            FixedSizeListArray all => all.Values,
            _ => null,
        };

    public static (int Start, int Length) RangeOf(IArrowArray lists, int row)
    {
        if (lists is ListArray list)
            return (list.ValueOffsets[row], list.ValueOffsets[row + 1] - list.ValueOffsets[row]);
        if (lists is LargeListArray large)
            return checked(((int)large.ValueOffsets[row], (int)(large.ValueOffsets[row + 1] - large.ValueOffsets[row])));
        int size = ((Apache.Arrow.Types.FixedSizeListType)lists.Data.DataType).ListSize;
        return (checked((lists.Offset + row) * size), size);
    }
}
