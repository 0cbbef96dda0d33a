namespace Gossip.Core.Tables;

/// <summary>
/// The reader of tables in text, for samples and for links. It finds the dialect and passes on the header and the rows.
/// Titles, units, repeated headers, bare separators and remarks below the rows are skipped, each with a note.
/// </summary>
internal sealed class TableText : IDisposable
{
    /// <summary>How much is looked at to find out how a file is written.</summary>
    private const int FirstLines = 10_000,
        FirstLetters = 1_000_000;

    private const int MostQuoted = 40;

    /// <summary>Files that were joined keep their marks, which then stand in the middle of the text.</summary>
    private const char ByteOrderMark = '\uFEFF';

    private readonly IEnumerator<(int Number, string Text)> _source;
    private readonly List<(int Number, string Text)> _ahead = [];
    private readonly List<int> _empty = [];
    private readonly List<int> _repeated = [];
    private readonly List<string> _notes = [];
    private readonly TableHints _hints;
    private readonly TableShape? _shape;

    /// <summary>Reads the first lines.</summary>
    public TableText(string path, IEnumerable<(int Number, string Text)> lines, TableHints hints)
    {
        _source = lines.GetEnumerator();
        _hints = hints;
        for (int letters = 0; _ahead.Count < FirstLines && letters < FirstLetters && MoveNext(); letters += _source.Current.Text.Length)
            _ahead.Add(_source.Current);
        char? separator = TakeStatedSeparator() ?? hints.Dialect?.Separator;
        if (_ahead.Count == 0)
            throw InputException.At(path, "no rows", "one sample per line");
        if (hints.AdmitsRowNames && RowNames.SeparatorOf(_ahead.Select(line => line.Text)) is { } between)
        {
            (separator, HasRowNames) = (between, true);
            _ahead[0] = (First.Number, $"\"\"{between}{First.Text}");
            _notes.Add("the header has one field less than the rows, so the first column is taken for R's row names, and is skipped");
        }
        // One line alone has nothing above or below it.
        if (!hints.IsBare && _ahead.Count + hints.Comments.Count > 1)
        {
            _shape = new([.. _ahead.Select(line => line.Text)], separator);
            separator = _shape.Separator;
            SkipTop(_shape);
        }
        string? doubt = null;
        Dialect = hints.Dialect ?? CsvDialect.Of([.. _ahead.Select(line => line.Text)], hints.HasComma, [], out doubt, separator);
        if (doubt is not null)
            _notes.Add(doubt);
    }

    /// <summary>The separator and the decimal mark.</summary>
    public CsvDialect Dialect { get; }

    /// <summary>Whether <see cref="First"/> is certainly the header.</summary>
    public bool HasHeader { get; private set; }

    /// <summary>Whether the first column has <see cref="RowNames"/>. The header has got an empty name for it.</summary>
    public bool HasRowNames { get; }

    /// <summary>Whether the header stood behind a #, as NumPy writes it.</summary>
    public bool IsHeaderInComment { get; private set; }

    /// <summary>The header, or else the first row.</summary>
    public (int Number, string Text) First => _ahead[0];

    /// <summary>What was skipped or assumed, a sentence each; complete after <see cref="Rest"/>.</summary>
    public IEnumerable<string> Notes =>
        _notes.Concat(Describe([.. _empty.Except(EmptyRows)], "only separators")).Concat(Describe(_repeated, "the header again"));

    /// <summary>The lines of bare separators that are rows by <see cref="TableHints.KeepsEmptyRows"/>. They are not passed on.</summary>
    public IEnumerable<int> EmptyRows => _hints.KeepsEmptyRows ? _empty.Where(line => !HasHeader || line > First.Number) : [];

    /// <summary>Whether the lines that were read ahead are all passed on, so that the source stands right behind the last one.</summary>
    public bool IsInStep { get; private set; }

    /// <summary>Whether a line is the header again, as in files that were joined.</summary>
    public static bool Repeats(ReadOnlySpan<char> line, string header) => line.TrimStart(ByteOrderMark).SequenceEqual(header);

    /// <summary>The rows below <see cref="First"/>. They can be enumerated once.</summary>
    public IEnumerable<(int Number, string Text)> Rest() => WithoutRemarks([.. Body()]);

    /// <summary>The same with the remarks below them, line by line.</summary>
    public IEnumerable<(int Number, string Text)> Body()
    {
        foreach ((int Number, string Text) line in Remaining())
        {
            if (HasHeader && Repeats(line.Text, First.Text))
                _repeated.Add(line.Number);
            else
                yield return line;
        }
    }

    /// <summary>The last lines of <see cref="Body"/> without the remarks among them.</summary>
    public List<(int Number, string Text)> WithoutRemarks(List<(int Number, string Text)> last)
    {
        int tail = Math.Min(last.Count, TableShape.MostBelow);
        int row = _shape is null ? -1 : last.FindLastIndex(last.Count - 1, tail, line => !_shape.IsProse(_shape.Split(line.Text)));
        // A table of nothing but prose is a mistake to report.
        int rows = row < 0 ? last.Count : row + 1;
        foreach ((int Number, string Text) line in last[rows..])
            Skip(line, "a remark below the rows");
        return last[..rows];
    }

    /// <summary>Notes that a line is no row, and why.</summary>
    public void Skip((int Number, string Text) line, string reason)
    {
        string text = line.Text.Trim(',', ';', '\t', ' ').ReplaceLineEndings(" ").Replace('\t', ' ');
        _notes.Add($"line {line.Number} is skipped as {reason}: '{(text.Length > MostQuoted ? $"{text[..MostQuoted]}…" : text)}'");
    }

    /// <inheritdoc/>
    public void Dispose() => _source.Dispose();

    private static IEnumerable<string> Describe(List<int> lines, string content) =>
        lines.Count == 0
            ? []
            :
            [
                $"lines with {content} are skipped: {WordList.Of([.. lines.Take(3).Select(line => $"{line}")])}{(lines.Count > 3 ? $" and {lines.Count - 3} more" : "")}",
            ];

    private IEnumerable<(int Number, string Text)> Remaining()
    {
        for (int k = 1; k < _ahead.Count; k++)
            yield return _ahead[k];
        IsInStep = true;
        while (MoveNext())
            yield return _source.Current;
    }

    private bool MoveNext()
    {
        while (_source.MoveNext())
        {
            if (_hints.IsBare || _source.Current.Text.AsSpan().TrimStart(",;|\t \"\u00A0").Length > 0)
                return true;
            _empty.Add(_source.Current.Number);
        }
        return false;
    }

    /// <summary>Excel takes its separator from a first line such as <c>sep=;</c>.</summary>
    private char? TakeStatedSeparator()
    {
        if (_ahead is not [{ Text: { Length: 5 } first }, ..] || !first.StartsWith("sep=", StringComparison.OrdinalIgnoreCase))
            return null;
        _ahead.RemoveAt(0);
        return first[4];
    }

    private void SkipTop(TableShape shape)
    {
        TableTop top = TableTop.Of([.. _ahead.Select(line => line.Text)], shape, _hints);
        foreach (int k in top.Skipped)
            Skip(_ahead[k], top.Header >= 0 && k > top.Header ? "units or a second header" : "a title");
        foreach (int k in top.Skipped.Reverse())
            _ahead.RemoveAt(k);
        HasHeader = top.Header >= 0;
        if (HasHeader || _hints.HasHeader == false || _hints.Comments is not [.., var comment] || !shape.IsRow(shape.Split(First.Text)))
            return;
        if (TableTop.HeaderInComment(comment.Text, shape) is not { } header)
            return;
        _ahead.Insert(0, (comment.Number, header));
        HasHeader = IsHeaderInComment = true;
    }
}
