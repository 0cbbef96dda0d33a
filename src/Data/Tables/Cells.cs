using System.Globalization;
using System.Runtime.CompilerServices;
using Gossip.Core;
using Gossip.Core.Tables;
using Gossip.Core.Texts;
using Gossip.Objectives;

namespace Gossip.Data.Tables;

/// <summary>
/// The cells of a table as they are read, row after row: numbers, gaps, and texts, each of which becomes the number that it has among the
/// texts of its column. A column with numbers and texts is refused only where it is used.
/// </summary>
/// <param name="path">The file.</param>
/// <param name="header">The names of the columns, or the fields of a first line that may turn out to be a row.</param>
/// <param name="options">The client column, whose cells are names whatever they look like, and the rules of reading.</param>
/// <param name="unit">What a row is called in messages: a line, or a <see cref="Record"/> of a file without lines.</param>
internal sealed class Cells(string path, IReadOnlyList<string> header, ColumnOptions options, string unit = "line")
{
    /// <summary>A row of a binary file.</summary>
    public const string Record = "record";

    /// <summary>What cells may be, for messages.</summary>
    public const string Expected = "numbers, text, dates, or true and false";

    /// <summary>Texts are NaN until all rows are read, with their number in the low bits; a gap has 0 there.</summary>
    private const long OfText = 0x7FF8_0000_0000_0000;

    /// <summary>So many spellings of a column are kept. More belong to ids, and not to labels.</summary>
    private const int MostSpellings = 10_000;

    private readonly int _width = header.Count;
    private readonly int _client = ClientOf(header, options.ClientColumn);
    private readonly bool _keepsSpelling = options.KeepsSpelling || options.TakesTextsAsWritten;
    private readonly List<string> _gapWords = [];
    private readonly List<int> _lines = [];
    private readonly Dictionary<int, Dictionary<string, int>> _texts = [];
    private readonly Dictionary<int, string> _found = [];
    private readonly Dictionary<int, string> _unreadable = [];

    /// <summary>The cells that a column's first fields have become, since most texts come again.</summary>
    private readonly Dictionary<int, Dictionary<string, double>> _seen = [];
    private readonly HashSet<int> _padded = [], _truths = [];
    private readonly Dictionary<int, ColumnType> _types = [];
    private readonly Dictionary<int, Dictionary<string, string>> _spellings = [];

    /// <summary>The sums of some columns over their first rows, since each of the last rows is held against them.</summary>
    private readonly Dictionary<int, (int Rows, double Sum)> _sums = [];
    private readonly GrowingRows _values = new(header.Count);
    private readonly Lock _gate = new();
    private int _row, _column;
    private bool _hasGaps;

    public int Rows => _values.Count;

    public int Width => _width;

    /// <summary>Whether the cells of a column are texts even where they look like numbers: those of clients and of codes.</summary>
    public bool HasNames(int column) => column == _client || options.Codes.Contains(column);

    /// <summary>Whether the next cell names a client.</summary>
    private bool IsAtClient => _column == _client;

    /// <summary>Whether the numbers of a column keep all their digits, as ids must.</summary>
    public bool IsVerbatim(int column) => column == _client || (options.KeepsSpelling && options.Codes.Contains(column));

    /// <summary>The same of the next cell.</summary>
    public bool IsAtVerbatim => IsVerbatim(_column);

    /// <summary>Begins a row, which stands on this line.</summary>
    public void Begin(int line)
    {
        _lines.Add(line);
        (_row, _column) = (AddRows(1), 0);
    }

    /// <summary>
    /// Adds records, each of whose cells must then be set, and returns the first. If all of a file's are added at once, their numbers
    /// are never moved. Several threads may call <see cref="SetNumbers"/> and <see cref="SetText"/> for different cells.
    /// </summary>
    public int AddRows(long count)
    {
        Capacity.RequireOnce(Rows + count, _width, path);
        _values.Add(checked((int)count));
        return Rows - (int)count;
    }

    /// <summary>Sets the cells of a column from a row on; NaN is a gap. It is fastest if all columns of some hundred rows are set in turn.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void SetNumbers(int row, int column, ReadOnlySpan<double> numbers)
    {
        Span<double> rows = [];
        for (int k = 0, at = 0; k < numbers.Length; k++, at += _width)
        {
            if (at >= rows.Length)
            {
                rows = _values.From(row + k);
                at = column;
            }
            if (double.IsFinite(numbers[k]) && column != _client) rows[at] = numbers[k];
            else if (double.IsNaN(numbers[k])) (rows[at], _hasGaps) = (double.NaN, true);
            else SetOther(row + k, column, numbers[k]);
        }
    }

    /// <summary>Sets the cells of a row from a column on; NaN is a gap.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void SetRow(int row, int first, ReadOnlySpan<double> numbers)
    {
        Span<double> cells = _values[row];
        for (int k = 0; k < numbers.Length; k++)
        {
            if (double.IsFinite(numbers[k]) && first + k != _client) cells[first + k] = numbers[k];
            else SetOther(row, first + k, numbers[k]);
        }
    }

    /// <summary>Sets a cell as <see cref="AddText"/> would.</summary>
    public void SetText(int row, int column, ReadOnlySpan<char> text)
    {
        lock (_gate) At(row, column).AddText(text);
    }

    /// <summary>Sets a cell to the number that a text spells, or else as <see cref="AddText"/> would.</summary>
    public void SetNumberOrText(int row, int column, string text)
    {
        if (!HasNames(column) && double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double number))
            At(row, column).Add(number);
        else
            At(row, column).AddText(text);
    }

    /// <summary>Sets the cells of a column from a row on, given the code of each one's value; NaN is a gap.</summary>
    /// <param name="row">The first row.</param>
    /// <param name="column">The column.</param>
    /// <param name="codes">The codes.</param>
    /// <param name="known">For each code, the cell that its value has become; null before its first row.</param>
    /// <param name="set">Sets the cell of a row to the value of a code.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void SetCodes(int row, int column, ReadOnlySpan<double> codes, double?[] known, Action<int, int> set)
    {
        foreach (double code in codes)
        {
            ref double cell = ref _values.From(row)[column];
            if (double.IsNaN(code))
                (cell, _hasGaps) = (double.NaN, true);
            else if (known[(int)code] is { } same)
                cell = same;
            else
            {
                set(row, (int)code);
                known[(int)code] = cell;
            }
            row++;
        }
    }

    /// <summary>Says what a column has instead of <see cref="Expected"/>. Its cells need not be set, and become 0.</summary>
    public void GiveUp(int column, string found)
    {
        lock (_gate) _unreadable.TryAdd(column, found);
    }

    /// <summary>Notes that the 0 and 1 of a column stand for false and true.</summary>
    public void MarkTruths(int column)
    {
        lock (_gate) _truths.Add(column);
    }

    /// <summary>Notes what the file says of a column.</summary>
    public void Mark(int column, ColumnType type)
    {
        if (type == ColumnType.None) return;
        lock (_gate) _types[column] = _types.GetValueOrDefault(column) | type;
    }

    /// <summary>Adds a text that its file declares to be one.</summary>
    public void AddDeclaredText(string? text)
    {
        Mark(_column, ColumnType.Text);
        AddText(text);
    }

    /// <summary>Adds false as 0, or true as 1.</summary>
    public void AddTruth(bool truth)
    {
        _truths.Add(_column);
        Add(truth ? 1 : 0);
    }

    /// <summary>Adds consecutive lines, some of whose numbers <see cref="SetField"/> may then replace. Returns the first row.</summary>
    public int AddLines(int line, ReadOnlySpan<double> numbers)
    {
        int first = AddRows(numbers.Length / _width);
        _lines.AddRange(Enumerable.Range(line, Rows - first));
        _values.Set(first, numbers);
        return first;
    }

    /// <summary>Sets a cell as <see cref="AddField"/> would.</summary>
    public void SetField(int row, int column, ReadOnlySpan<char> field, bool hasComma)
    {
        if (!_seen.TryGetValue(column, out Dictionary<string, double>? fields)) _seen[column] = fields = new(StringComparer.Ordinal);
        if (fields.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(field, out _values[row][column])) return;
        At(row, column).AddField(field, hasComma);
        if (fields.Count < ColumnOptions.MostTexts) fields[field.ToString()] = _values[row][column];
    }

    public void Add(double number)
    {
        if (double.IsInfinity(number) || HasNames(_column) && !double.IsNaN(number))
        {
            if (IsAtClient) ClientNames.RequireExact(number, path);
            AddText(number.ToString(CultureInfo.InvariantCulture));
            return;
        }
        if (double.IsNaN(number)) _hasGaps = true;
        Put(double.IsNaN(number) ? double.NaN : number);
    }

    /// <summary>Adds a number that may be written as 1.0.</summary>
    public void Add(double number, bool endsWithZeroFraction)
    {
        if (endsWithZeroFraction) Mark(_column, ColumnType.Real);
        Add(number);
    }

    public void AddGap() => Add(double.NaN);

    /// <summary>Adds a field of a text file: a number where it is one, and else a text or a gap.</summary>
    public void AddField(ReadOnlySpan<char> field, bool hasComma)
    {
        bool isName = HasNames(_column);
        if (IsPadded(field.TrimStart(" \""))) _padded.Add(_column);
        if (!isName && !TextNumbers.IsGap(field) && TextNumbers.TryRead(field, hasComma, out double value) && double.IsFinite(value))
            AddWritten(value, field);
        else if (options.TakesTextsAsWritten) AddText(CsvLines.Plain(field));
        else if (!isName && TextNumbers.TryReadTypeset(field, hasComma, out value)) Add(value);
        // a code is the same at sites with decimal commas and with points
        else if (hasComma && !IsAtClient && isName && !field.Contains('.') && TextNumbers.TryRead(field, hasComma, out _)) AddText(CsvLines.Plain(field).ToString().Replace(',', '.'));
        else AddText(FormulaGuard.Remove(CsvLines.Plain(field)));
    }

    /// <summary>Adds a text, or a gap where it stands for one.</summary>
    public void AddText(ReadOnlySpan<char> text)
    {
        ReadOnlySpan<char> written = text;
        text = Unified(text);
        // NA is also North America
        if (TextNumbers.IsGap(text) && !(IsAtClient && text is "NA" or "None"))
        {
            AddGapWord(text);
            return;
        }
        int column = _column;
        if (!_texts.TryGetValue(column, out Dictionary<string, int>? texts))
        {
            _texts[column] = texts = new(StringComparer.Ordinal);
            _found[column] = $"{path}, {unit} {(_row < _lines.Count ? _lines[_row] : _row + 1)}: found '{text}'";
        }
        Dictionary<string, int>.AlternateLookup<ReadOnlySpan<char>> known = texts.GetAlternateLookup<ReadOnlySpan<char>>();
        if (!known.TryGetValue(text, out int number) && !TryFindTruth(texts, text, out number))
        {
            known[text] = number = texts.Count;
            if (!written.SequenceEqual(text)) KeepSpelling(text.ToString(), written);
        }
        Put(CellOfText(number));
    }

    /// <summary>What stands among numbers for the text with some place.</summary>
    public static double CellOfText(int place) => BitConverter.Int64BitsToDouble(OfText + place + 1);

    /// <summary>Notes that the numbers of a column are written as codes are.</summary>
    public void Doubt(int column) => _padded.Add(column);

    public bool HasText(int column, string text) => _texts.TryGetValue(column, out Dictionary<string, int>? texts) && texts.ContainsKey(text);

    public bool HasTexts(int column) => _texts.ContainsKey(column);

    /// <summary>The sum of the numbers in a column so far.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public double Sum(int column)
    {
        (int row, double sum) = _sums.GetValueOrDefault(column);
        for (; row < Rows; row++)
            sum += _values[row][column] is var cell && double.IsFinite(cell) ? cell : 0;
        _sums[column] = (row, sum);
        return sum;
    }

    /// <summary>How many numbers in a column are not 0.</summary>
    public int CountNonzero(int column) => Enumerable.Range(0, Rows).Count(row => Math.Abs(_values[row][column]) > 0);

    /// <summary>The table, with the names of the header.</summary>
    public RawData Done() => Done(header, lastIsFirst: false);

    /// <summary>The table, with the row that was added last in front of all others where <paramref name="lastIsFirst"/>.</summary>
    public RawData Done(IReadOnlyList<string>? given, bool lastIsFirst)
    {
        double[] values = _values.Release();
        int[] lines = [.. _lines];
        if (lastIsFirst && lines.Length > 1)
        {
            Rotate(values, _width);
            Rotate(lines, 1);
        }
        foreach (int column in _unreadable.Keys)
        {
            _texts.Remove(column);
            _found.Remove(column);
            for (int at = column; at < values.Length; at += _width) values[at] = 0;
        }
        Dictionary<int, string[]> words = [], mixed = [];
        foreach ((int column, Dictionary<string, int> texts) in unit == Record ? _texts.OrderBy(each => each.Key) : _texts.AsEnumerable())
        {
            string[] sorted = column == _client ? ClientNames.Sort(texts.Keys) : [.. texts.Keys.Order(StringComparer.Ordinal)];
            int[] place = new int[sorted.Length];
            for (int k = 0; k < sorted.Length; k++) place[texts[sorted[k]]] = k;
            bool hasNumbers = false;
            for (int at = column; at < values.Length && !hasNumbers; at += _width) hasNumbers = !double.IsNaN(values[at]);
            for (int at = column; at < values.Length; at += _width)
                if (TextOf(values[at]) is { } text) values[at] = hasNumbers ? CellOfText(place[text]) : place[text];
            (hasNumbers ? mixed : words)[column] = column == _client ? ClientNames.WithoutFractions(sorted) : sorted;
        }
        string[]? names = given?.Select(field => NameOf(field, options)).ToArray();
        return new RawData(path, names, _width, new Numbers<double>(values), unit == Record ? null : lines)
        {
            Words = words,
            Mixed = mixed,
            Found = _found,
            Unreadable = _unreadable,
            Padded = _padded,
            Truths = _truths,
            Types = _types,
            Spellings = _spellings,
            HasGaps = _hasGaps,
            GapWords = _gapWords,
            Client = _client,
        };
    }

    /// <summary>The name that a field of the header gives its column.</summary>
    public static string NameOf(string field, ColumnOptions options) =>
        options.TakesTextsAsWritten ? field : FormulaGuard.Remove(options.KeepsSpelling ? field : SameText.Normalise(field)).ToString();

    /// <summary>Whether a field begins with a zero that no number needs.</summary>
    public static bool IsPadded(ReadOnlySpan<char> field) => field.Length > 1 && (uint)((field[0] << 16 | field[1]) - ('0' << 16 | '0')) <= 9;

    /// <summary>A time as ISO 8601 has it, without what is 0 at its end.</summary>
    public static string Text(DateTime time) => SheetCells.Iso(time);

    /// <summary>The number of a text that stands among numbers; null for these and for gaps.</summary>
    public static int? TextOf(double cell) => double.IsNaN(cell) && (int)BitConverter.DoubleToInt64Bits(cell) is > 0 and var number ? number - 1 : null;

    /// <summary>The column of a name, or of a number from 1 on, which x1 is too; −1 for none.</summary>
    private static int ClientOf(IReadOnlyList<string> header, string? client)
    {
        if (client is null) return -1;
        int named = header.Select(name => SameText.Normalise(name)).ToList().IndexOf(SameText.Normalise(client));
        if (!int.TryParse(client.TrimStart('x'), NumberStyles.None, CultureInfo.InvariantCulture, out int number) || number > header.Count) return named;
        // a first row may have the same number in another column
        return named >= 0 && !char.IsAsciiDigit(client[0]) ? named : number - 1;
    }

    private Cells At(int row, int column)
    {
        (_row, _column) = (row, column);
        return this;
    }

    private void SetOther(int row, int column, double number)
    {
        lock (_gate) At(row, column).Add(number);
    }

    /// <summary>Adds the number of a field. A whole one may be a label, which is to come back as 01, +1 or 1.0.</summary>
    private void AddWritten(double number, ReadOnlySpan<char> field)
    {
        if (double.IsInteger(number) && (IsPadded(field) || field is ['+', ..]))
            KeepSpelling(number.ToString(CultureInfo.InvariantCulture), field);
        Add(number, endsWithZeroFraction: field is [.., '.' or ',', '0']);
    }

    private void KeepSpelling(string plain, ReadOnlySpan<char> written)
    {
        if (!_spellings.TryGetValue(_column, out Dictionary<string, string>? known)) _spellings[_column] = known = [];
        if (known.Count < MostSpellings && !known.ContainsKey(plain)) known[plain] = written.ToString();
    }

    private void Put(double cell) => _values[_row][_column++] = cell;

    private void AddGapWord(ReadOnlySpan<char> word)
    {
        int index = 0;
        while (index < _gapWords.Count && !word.SequenceEqual(_gapWords[index])) index++;
        if (index == _gapWords.Count && index < GapWords.Most && !word.IsEmpty) _gapWords.Add(word.ToString());
        _hasGaps = true;
        Put(index < _gapWords.Count ? GapWords.Gap(index) : double.NaN);
    }

    private ReadOnlySpan<char> Unified(ReadOnlySpan<char> text) => _keepsSpelling ? text : SameText.Normalise(text);

    /// <summary>Finds another spelling of the same truth value among the texts of a column.</summary>
    private bool TryFindTruth(Dictionary<string, int> texts, ReadOnlySpan<char> text, out int number)
    {
        number = 0;
        if (_keepsSpelling || SameText.Truth(text) is not { } truth) return false;
        return texts.Keys.FirstOrDefault(known => SameText.Truth(known) == truth) is { } same && texts.TryGetValue(same, out number);
    }

    private static void Rotate<T>(T[] all, int by)
    {
        T[] last = all[^by..];
        Array.Copy(all, 0, all, by, all.Length - by);
        last.CopyTo(all, 0);
    }
}
