using System.Globalization;
using Gossip.Core;
using Gossip.Core.Kernels;
using Gossip.Core.Tables;
using Gossip.Core.Texts;
using Gossip.Objectives;

namespace Gossip.Data.Tables;

/// <summary>A file's numbers before it is said which column is the target.</summary>
/// <param name="Source">The file.</param>
/// <param name="Names">Column names, or null.</param>
/// <param name="Width">Number of columns.</param>
/// <param name="Content">All numbers, row after row; NaN for gaps.</param>
/// <param name="Lines">The line of each row, or null for binary files.</param>
internal sealed record RawData(string Source, string[]? Names, int Width, Numbers Content, int[]? Lines)
{
    public int Rows => Width == 0 ? 0 : (int)(Content.Length / Width);

    /// <summary>All numbers as 64-bit ones: made anew at every call where the file has others.</summary>
    public double[] Values => Content.Wide();

    /// <summary>The texts of columns that have them, in ordinal order; their cells hold the texts' places in it.</summary>
    public IReadOnlyDictionary<int, string[]> Words { get; init; } = new Dictionary<int, string[]>();

    /// <summary>The same of columns that have numbers too; see <see cref="Cells.TextOf"/>.</summary>
    public IReadOnlyDictionary<int, string[]> Mixed { get; init; } = new Dictionary<int, string[]>();

    /// <summary>Where the first text of a column stands, as a message begins.</summary>
    public IReadOnlyDictionary<int, string> Found { get; init; } = new Dictionary<int, string>();

    /// <summary>What was found in the columns that could not be read, such as maps. They are refused only where they are used.</summary>
    public IReadOnlyDictionary<int, string> Unreadable { get; init; } = new Dictionary<int, string>();

    /// <summary>The lists that became several columns.</summary>
    public IReadOnlyList<ListColumn> Lists { get; init; } = [];

    /// <summary>Whether the <see cref="Labels"/> are the array that <see cref="ColumnOptions.Target"/> names.</summary>
    public bool HasNamedTarget { get; init; }

    /// <summary>Whether the file is an archive with further arrays of test rows.</summary>
    public bool HasTestArrays { get; init; }

    /// <summary>The columns in which some number was written with leading zeros, or in quotes that others lack.</summary>
    public IReadOnlyCollection<int> Padded { get; init; } = [];

    /// <summary>The columns whose 0 and 1 stand for false and true. Other columns may have these as <see cref="Words"/>.</summary>
    public IReadOnlyCollection<int> Truths { get; init; } = [];

    /// <summary>What the file says of its columns, where it says anything.</summary>
    public IReadOnlyDictionary<int, ColumnType> Types { get; init; } = new Dictionary<int, ColumnType>();

    /// <summary>For some columns, how the file writes values that have got another spelling: 01 for the key 1.</summary>
    public IReadOnlyDictionary<int, Dictionary<string, string>> Spellings { get; init; } =
        new Dictionary<int, Dictionary<string, string>>();

    /// <summary>Whether the first column has the names of the rows, as R's <c>write.table</c> writes them.</summary>
    public bool HasRowNames { get; init; }

    /// <summary>The cells of the outcome's column before a formula compared them with something; null where none has.</summary>
    public double[]? OutcomeCodes { get; init; }

    /// <summary>Whether some cells have no value.</summary>
    public bool HasGaps { get; init; }

    /// <summary>The words that were taken for gaps; see <see cref="Data.Tables.GapWords"/>.</summary>
    public IReadOnlyList<string> GapWords { get; init; } = [];

    /// <summary>The column whose <see cref="Words"/> are the names of clients, in the order of <see cref="ClientNames"/>; −1 for none.</summary>
    public int Client { get; init; } = -1;

    /// <summary>Which sheet of a workbook this is, and which others there are; null where there is no choice.</summary>
    public string? SheetChoice { get; init; }

    /// <summary>Whether some dates became numbers of days.</summary>
    public bool HasDates => Types.Values.Any(type => type.HasFlag(ColumnType.Days));

    /// <summary>Whether its numbers have decimal commas.</summary>
    public bool HasComma { get; init; }

    /// <summary>The targets, where they stand apart from the columns; null where they are some of these.</summary>
    public RawData? Labels { get; init; }

    /// <summary>The index of the first feature in files that leave out what is 0, so that another may have more features; null for others.</summary>
    public int? FirstIndex { get; init; }

    /// <summary>What could have been meant otherwise, a sentence each.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Whether others read the same cells. A step that changes cells first asks for <see cref="Owned"/> ones.</summary>
    public bool IsLent { get; init; }

    /// <summary>The same with cells that may be changed. Only lent ones are copied.</summary>
    public RawData Owned() => IsLent ? Copy() : this;

    /// <summary>The same with a copy of the cells.</summary>
    public RawData Copy()
    {
        if (Content is not Numbers<double>)
            return this with { Content = Content.Take([.. Enumerable.Range(0, Rows)], Width), IsLent = false };
        Capacity.Require(Rows, Width, Source);
        double[] copy = LargeArray.Of(Values.Length);
        Values.CopyTo(copy, 0);
        return this with { Content = new Numbers<double>(copy), IsLent = false };
    }

    /// <summary>The same with targets of another file.</summary>
    public RawData With(RawData labels)
    {
        if (labels.Rows != Rows) throw InputException.At(labels.Source, $"{labels.Rows} rows", $"{Rows} as in {Path.GetFileName(Source)}");
        for (int k = 0; k < labels.Width; k++) labels.RequireValues(k);
        return this with { Labels = labels };
    }

    /// <summary>The same with a column whose cells are places among some texts.</summary>
    public RawData WithWords(int column, string[] words) => this with
    {
        Words = new Dictionary<int, string[]>(Words) { [column] = words },
        Found = new Dictionary<int, string>(Found) { [column] = Found.GetValueOrDefault(column, $"{Source}: found a factor") },
    };

    /// <summary>Whether the file says that a column has a type.</summary>
    public bool Is(int column, ColumnType type) => Types.GetValueOrDefault(column).HasFlag(type);

    /// <summary>Whether a column has only true and false, as texts or by its type.</summary>
    public bool HasTruths(int column) =>
        Words.TryGetValue(column, out string[]? words) ? Array.TrueForAll(words, word => SameText.Truth(word) is not null) : Truths.Contains(column);

    /// <summary>The cells of a column.</summary>
    public IEnumerable<double> CellsOf(int column)
    {
        for (int row = 0, rows = Rows; row < rows; row++)
            yield return Content.At(row, column, Width);
    }

    /// <summary>The first columns of dense cells, without a copy where they have 64 bits or are lent.</summary>
    public RowView View(int columns) => Content is LentCells lent ? new(lent, columns) : new(Values, Rows, Width, columns);

    /// <summary>Copies the cells of a column to every <paramref name="step"/>-th place of an array, from <paramref name="start"/> on.</summary>
    public void CopyColumn(int column, double[] to, int start, int step)
    {
        Cores.ForRanges(Rows, Content is Numbers<double> ? Content.Length : 0, (first, end) =>
        {
            for (int row = first; row < end; row++) to[start + row * step] = Content.At(row, column, Width);
        });
    }

    /// <summary>The text or the word for a gap that a cell of a column stands for; null for numbers and empty cells.</summary>
    public string? TextOf(int column, double cell) =>
        Cells.TextOf(cell) is { } text ? Mixed[column][text] : double.IsNaN(cell) ? Data.Tables.GapWords.WordOf(this, cell) : Words.GetValueOrDefault(column)?[(int)cell];

    /// <summary>The name of a column, for messages.</summary>
    public string NameOf(int column) => Names?[column] is { Length: > 0 } name ? name : $"{column + 1}";

    /// <summary>What a feature of a column is called: where the file has no name x1, x2, … by the column's number.</summary>
    public string FeatureOf(int column) => Names?[column] is { Length: > 0 } name ? name : $"x{column + 1}";

    /// <summary>Where a row stands, for messages.</summary>
    public string Place(int row) => Lines is null ? $"{Source}, record {row + 1}" : $"{Source}, line {Lines[row]}";

    /// <summary>The column of a name, or of a number from 1 on; <paramref name="what"/> says what it is for.</summary>
    public int Column(string column, string what)
    {
        if (Names is not null && Find(column) is >= 0 and var named) return named;
        if (Number(column) is { } number) return number;
        throw Names is null
            ? InputException.At(Source, "no header", $"a header with the {what} '{column}', or its number from 1 to {Width}")
            : InputException.At(Source, $"no column '{column}'", $"one of its {Width} columns{Nearest.Hint(column, Names)}").In(column);
    }

    /// <summary>The column of a number from 1 on, or null; in files without names x1 is 1 as well.</summary>
    public int? Number(string text) => int.TryParse(Names is null && text.StartsWith('x') ? text.AsSpan(1) : text, NumberStyles.None, CultureInfo.InvariantCulture, out int number) && number > 0 && number <= Width ? number - 1 : null;

    /// <summary>The column of a name, or −1.</summary>
    public int Find(string name)
    {
        int first = Array.IndexOf(Names!, name), last = Array.LastIndexOf(Names!, name);
        if (first < 0 && SameText.Normalise(name) is var plain && plain != name) return Find(plain);
        return first == last ? first : throw InputException.At(Source, $"'{name}' as the name of columns {first + 1} and {last + 1}", "unique column names").In(name);
    }

    /// <summary>Whether all texts of a column are numbers with the decimal mark that the rest of the file does not use.</summary>
    public bool HasOtherMark(int column) =>
        (Words.GetValueOrDefault(column) ?? Mixed.GetValueOrDefault(column)) is { } texts
        && Array.TrueForAll(texts, text => TextNumbers.TryRead(text, !HasComma, out _) && !TextNumbers.TryRead(text, HasComma, out _));

    /// <summary>Refuses texts and gaps in a column that has to have numbers.</summary>
    public void RequireNumbers(int column)
    {
        if (Found.TryGetValue(column, out string? found) && (Mixed.ContainsKey(column) || Words.ContainsKey(column)))
            throw new InputException($"{found} in column {NameOf(column)}, expected a number" + (Words.ContainsKey(column) ? "" : $" as in other rows; problem.drop: {NameOf(column)} removes the column, problem.categories: N accepts up to N values as texts")).In(NameOf(column));
        RequireValues(column);
    }

    /// <summary>Refuses a column that has both texts and numbers, and names the first cell of the rarer kind.</summary>
    public void RefuseMixed(int column)
    {
        (int Row, double Cell)[] numbers = [.. CellsOf(column).Index().Where(cell => !double.IsNaN(cell.Item))];
        if (numbers.Length == 0 || numbers.Length >= CellsOf(column).Count(cell => Cells.TextOf(cell) is not null))
        {
            RequireNumbers(column);
            return;
        }
        string name = NameOf(column);
        string found = FormattableString.Invariant($"the number {numbers[0].Cell} in column {name}");
        string cures = $"problem.drop: {name} removes the column, problem.categories: N accepts up to N values as texts";
        throw InputException.At(Place(numbers[0].Row), found, $"a text as in most rows; {cures}").In(name);
    }

    /// <summary>Refuses the first column that could not be read and is used. It may be dropped only if one of the features stays.</summary>
    public void RequireReadable(Func<int, bool> isUsed, int[]? features = null)
    {
        foreach ((int column, string found) in Unreadable.OrderBy(each => each.Key))
        {
            if (!isUsed(column)) continue;
            string? list = Lists.FirstOrDefault(each => each.Columns.Contains(column))?.Name;
            string name = list ?? NameOf(column);
            string expected = list is null ? Cells.Expected : "equally long lists of numbers";
            bool isOnly = features?.Contains(column) == true && Array.TrueForAll(features, Unreadable.ContainsKey);
            string cure = !isOnly ? $"; problem.drop: {name} removes the column" : list is null ? $"; {ListColumn.Cure}" : "";
            throw InputException.At(Source, $"{found} in column {name}", expected + cure).In(name);
        }
    }

    /// <summary>Refuses gaps in a column.</summary>
    public void RequireValues(int column)
    {
        RequireReadable(other => other == column);
        if (!HasGaps) return;
        double[] values = Values;
        for (int row = 0; row < Rows; row++)
            if (double.IsNaN(values[row * Width + column])) throw InputException.At(Place(row), $"{Data.Tables.GapWords.Describe(this, values[row * Width + column])} in column {NameOf(column)}", "a value").In(NameOf(column));
    }
}
