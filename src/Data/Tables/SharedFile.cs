using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Objectives;

namespace Gossip.Data.Tables;

/// <summary>
/// The dense rows of one file that a pool has split over its nodes. A member has them all while it sets up, and then keeps copies of
/// only its own. Whoever asks for other rows later makes it read the file again.
/// </summary>
internal sealed class SharedFile : IFreesRows
{
    private readonly Lock _gate = new();
    private readonly string _source;
    private IReadOnlyList<Table>? _whole;
    private uint? _hash;

    /// <param name="parts">The tables that are views of the file's cells.</param>
    /// <param name="read">The first value of <see cref="Read"/>.</param>
    public SharedFile(IReadOnlyList<Table> parts, Func<IReadOnlyList<Table>> read)
    {
        (_whole, _source, Read) = (parts, parts[0].Source, read);
        Parts = [.. parts.Select((table, k) => table.With(table.Columns, new SharedRows(this, k, table.Rows, table.Width)))];
    }

    /// <summary>The same tables, without a hold on the whole file.</summary>
    public IReadOnlyList<Table> Parts { get; }

    /// <summary>Reads and prepares the parts anew.</summary>
    public Func<IReadOnlyList<Table>> Read { get; set; }

    /// <summary>The parts as views of the whole file, which is read again if it was freed.</summary>
    /// <exception cref="InputException">The file has changed.</exception>
    public IReadOnlyList<Table> Load()
    {
        using Lock.Scope alone = _gate.EnterScope();
        if (_whole is not null)
            return _whole;
        IReadOnlyList<Table> again = Read();
        if (HashOf(again) != _hash)
            throw InputException.At(
                _source,
                "other rows than at the start of this process",
                "a file that stays as it is while its pool runs"
            );
        return _whole = again;
    }

    /// <summary>Gives the memory of the whole file back to the system.</summary>
    public void FreeRows()
    {
        lock (_gate)
        {
            if (_whole is null)
                return;
            _hash ??= HashOf(_whole);
            _whole = null;
        }
        LongVectors.Release(int.MaxValue);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static uint HashOf(IReadOnlyList<Table> parts)
    {
        uint hash = 0;
        foreach (Table table in parts)
        {
            RowView view = table.View();
            for (int row = 0; row < table.Rows; row++)
                hash = Add(Add(hash, view.CellsOf(row)), table.Target(row));
        }
        return hash;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static uint Add(uint hash, ReadOnlySpan<double> numbers)
    {
        foreach (ulong bits in MemoryMarshal.Cast<double, ulong>(numbers))
            hash = BitOperations.Crc32C(hash, bits);
        return hash;
    }
}

/// <summary>One part of a <see cref="SharedFile"/>.</summary>
internal sealed class SharedRows(SharedFile file, int part, int rows, int width) : RowNumbers
{
    private RowView? _own;

    public override int Rows => rows;

    public override int Width => width;

    public override bool HasGaps => View.HasGaps;

    public RowView View => _own ?? file.Load()[part].View();

    /// <summary>Copies the part's cells, so that it needs the whole file no longer.</summary>
    public void Hold() => _own ??= View.Apart();

    public void Free() => _own = null;

    public override void CopyRow(int row, Span<double> to) => View.CopyRow(row, to);

    public override double At(int row, int column, int width) => View.At(row, column, width);

    public override Numbers Take(ReadOnlySpan<int> rows, int width) => View.Take(rows, width);
}
