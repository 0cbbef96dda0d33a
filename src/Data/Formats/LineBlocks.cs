using System.Runtime.CompilerServices;
using Gossip.Data.Tables;

namespace Gossip.Data.Formats;

/// <summary>
/// The lines of a text, read in blocks. Once the format of the rows is known, the blocks ahead are parsed on all cores, and their plain
/// rows can be taken without a string for each. Lines are always taken in their order.
/// </summary>
internal sealed class LineBlocks(TextReader reader)
{
    /// <summary>The letters of the first block. Later ones grow until they fill a core's cache.</summary>
    private const int FewLetters = 1 << 12,
        ManyLetters = 1 << 18;

    /// <summary>Blocks of long lines grow until they have so many lines, or so many letters.</summary>
    private const int FewLines = 16,
        MostLetters = 1 << 22;

    /// <summary>One thread reads and stores the rows, and it cannot keep more blocks busy.</summary>
    private static readonly int s_mostAhead = Math.Min(4 * Environment.ProcessorCount, 16);

    private readonly Queue<(LineBlock Block, Task Scan)> _ahead = [];
    private LineBlock _block = new();
    private LineBlock? _spare;
    private RowFormat? _format;
    private ReadOnlyMemory<char> _rest;
    private int _letters = FewLetters;
    private int _line;
    private int _number;
    private bool _isAtEnd;

    /// <summary>The lines that <see cref="AddPlainRows"/> does not take, with their numbers.</summary>
    public IEnumerable<(int Number, string Text)> Lines()
    {
        while (HasLine())
            yield return (++_number, _block.TextOf(_line++));
    }

    /// <summary>Has the blocks that are read from now on parsed as rows of a format.</summary>
    public void Expect(RowFormat format) => _format = format;

    /// <summary>Whether the next line is a plain row, with at least so many others below it.</summary>
    public bool IsAtPlainRow(int below)
    {
        if (!HasLine() || !_block.IsPlain(_line))
            return false;
        int rows = _block.PlainRowsFrom(_line);
        if (rows <= below && _ahead.TryPeek(out (LineBlock Block, Task Scan) next))
            rows += Scanned(next).PlainRows;
        return rows > below;
    }

    /// <summary>Adds rows for as long as <see cref="IsAtPlainRow"/> holds.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void AddPlainRows(Cells cells, int below)
    {
        while (IsAtPlainRow(below))
        {
            int added = _block.AddRows(_line, most: _block.PlainRowsFrom(_line) - below, _number + 1, cells, _format!.Dialect.HasComma);
            _line += added;
            _number += added;
        }
    }

    private static LineBlock Scanned((LineBlock Block, Task Scan) ahead)
    {
        ahead.Scan.GetAwaiter().GetResult();
        return ahead.Block;
    }

    private bool HasLine() => _line < _block.Lines || NextBlock();

    private bool NextBlock()
    {
        while (!_isAtEnd && _ahead.Count < (_format is null ? 1 : s_mostAhead))
            ReadAhead();
        if (!_ahead.TryDequeue(out (LineBlock Block, Task Scan) next))
            return false;
        (_spare, _block, _line) = (_block, Scanned(next), 0);
        if (_letters < ManyLetters || _block.Lines < FewLines && _letters < MostLetters)
            _letters *= 2;
        return HasLine();
    }

    private void ReadAhead()
    {
        LineBlock block = _spare ?? new();
        RowFormat? format = _format;
        _spare = null;
        Fill(block);
        Task scan = new(() => block.Scan(format));
        if (format is null || Environment.ProcessorCount == 1)
            scan.RunSynchronously(TaskScheduler.Default);
        else
            scan.Start(TaskScheduler.Default);
        _ahead.Enqueue((block, scan));
    }

    /// <summary>Reads whole lines, after the letters that the block before has left over.</summary>
    private void Fill(LineBlock block)
    {
        for (int size = Math.Max(_letters, 2 * _rest.Length); ; size = 2 * _rest.Length)
        {
            char[] text = block.Text = block.Text.Length >= size ? block.Text : GC.AllocateUninitializedArray<char>(size);
            _rest.CopyTo(text);
            int length = _rest.Length + reader.ReadBlock(text, _rest.Length, text.Length - _rest.Length);
            _isAtEnd = length < text.Length;
            // A last \r may be the first half of \r\n.
            int sure = !_isAtEnd && text[^1] == '\r' ? length - 1 : length;
            block.Length = _isAtEnd ? length : text.AsSpan(0, sure).LastIndexOfAny('\n', '\r') + 1;
            _rest = text.AsMemory(block.Length..length);
            if (_isAtEnd || block.Length > 0)
                return;
        }
    }
}
