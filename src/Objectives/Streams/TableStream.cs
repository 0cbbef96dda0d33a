using Gossip.Core;
using Gossip.Objectives.Contracts;

namespace Gossip.Objectives.Streams;

/// <summary>
/// The rows of a table in their order, or in a random one, or drawn with class shares that move (label shift), or with features that
/// turn (drift). Which rows a round has is fixed beforehand: rounds can be returned to.
/// </summary>
internal sealed class TableStream : RowStream, IClippedRows
{
    private const double Sharpness = 2;
    private readonly Table _table;
    private readonly TableOptions _options;
    private readonly int[] _rows, _starts;

    /// <summary>Room for the rows of a round.</summary>
    private readonly double[] _turned;

    /// <summary>The compressed row that each place of a batch has a copy of.</summary>
    private readonly int[] _copied;
    private double[]? _uses;

    /// <summary>A stream of the table's rows before its first round.</summary>
    public TableStream(Table table, RowLoss loss, TableOptions options) : base(loss, table.Width)
    {
        (_table, _options) = (table, options);
        long size = options.Batches.Sum(m => (long)m);
        Rounds = options.Rounds ?? Math.Max(1, (long)table.Rows * options.Passes * options.Batches.Count / size);
        Capacity.Require((Rounds + options.Batches.Count - 1) / options.Batches.Count, size, "the rows of all rounds");
        _starts = new int[Rounds + 1];
        for (int t = 0; t < Rounds; t++) _starts[t + 1] = checked(_starts[t] + options.Batches[t % options.Batches.Count]);
        _rows = options.LabelPeriods > 0 ? Shifted() : Ordered();
        _turned = new double[checked(options.Batches.Max() * table.Width)];
        _copied = new int[options.Batches.Max()];
    }

    private TableStream(TableStream other) : base(other.Loss, other._table.Width)
    {
        (_table, _options, Rounds, _starts, _rows) = (other._table, other._options, other.Rounds, other._starts, other._rows);
        _turned = new double[other._turned.Length];
        _copied = new int[other._copied.Length];
    }

    /// <inheritdoc/>
    public override long? Length => Rounds;

    private long Rounds { get; }

    /// <summary>Whether a round's rows are copies: turned, or with the zeros that compression leaves out.</summary>
    private bool IsCopied => _options.Turns > 0 || _table.Sparse is not null;

    /// <inheritdoc/>
    public override int Batch => _starts[Round] - _starts[Round - 1];

    /// <inheritdoc/>
    public override ReadOnlySpan<double> Row(int k)
    {
        Span<double> room = _turned.AsSpan(k * Features, Features);
        return IsCopied ? room : _table.Row(Index(k), room);
    }

    /// <inheritdoc/>
    public override ReadOnlySpan<double> Target(int k) => _table.Target(Index(k));

    /// <inheritdoc/>
    public override double Observe(ReadOnlySpan<double> x, Span<double> gradient)
    {
        if (_options.Device is not { } device || Privacy is not null) return base.Observe(x, gradient);
        gradient.Clear();
        return device.AddGradients(x, _rows.AsSpan(_starts[Round - 1], Batch), 1.0 / Batch, gradient, new(WantsLoss: true)) / Batch;
    }

    void IClippedRows.AddClipped(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double clip, Span<double> sum)
    {
        if (_options.Device is not { } device || rows.IsEmpty) AddClipped(x, rows, clip, sum);
        else device.AddGradients(x, [.. rows.ToArray().Select(Index)], 1, sum, new(Clip: clip));
    }

    /// <inheritdoc/>
    public override bool Next()
    {
        if (Round >= Rounds) return false;
        Round++;
        Turn();
        return true;
    }

    /// <inheritdoc/>
    public override bool TryReturn(long round)
    {
        Round = round;
        if (round > 0) Turn();
        return true;
    }

    /// <inheritdoc/>
    public override TableStream Reader() => new(this);

    /// <inheritdoc/>
    public override double Uses(long rounds) => (_uses ??= CountUses())[Math.Min(rounds, Rounds)];

    /// <summary>The compressed rows; null where the rows are dense, or where a rotation fills them.</summary>
    internal Data.Tables.SparseRows? Sparse => _options.Turns > 0 ? null : _table.Sparse;

    /// <summary>Whether the rounds before the present one had as many rows as the table.</summary>
    internal bool IsPastFirstPass => _starts[Round - 1] >= _table.Rows;

    /// <summary>The columns in which the present round's k-th row has entries, if it is <see cref="Sparse"/>.</summary>
    internal ReadOnlySpan<int> ColumnsOf(int k) => Sparse!.ColumnsOf(Index(k));

    /// <summary>The values of each target in the table's rows.</summary>
    internal IEnumerable<IEnumerable<double>> TargetColumns() =>
        Enumerable.Range(0, _table.Outputs).Select(output => Enumerable.Range(0, _table.Rows).Select(row => _table.Target(row)[output]));

    private double[] CountUses()
    {
        double[] each = new double[_table.Rows], most = new double[Rounds + 1];
        for (int t = 0; t < Rounds; t++)
            most[t + 1] = Math.Max(most[t], _rows[_starts[t].._starts[t + 1]].CountBy(row => row).Max(row => each[row.Key] += (double)row.Value * row.Value));
        return most;
    }

    private int Index(int k) => _rows[_starts[Round - 1] + k];

    /// <summary>Rotates features 1 and 2, 3 and 4, … of the present rows by the round's angle.</summary>
    private void Turn()
    {
        if (!IsCopied) return;
        (double sin, double cos) = Math.SinCos(2 * Math.PI * _options.Turns * (Round - 1) / Rounds);
        for (int b = 0; b < Batch; b++)
        {
            Span<double> to = _turned.AsSpan(b * Features, Features);
            if (Sparse is { } compressed) Replace(compressed, ref _copied[b], Index(b), to);
            else _table.CopyRow(Index(b), to);
            for (int k = 0; k + 1 < Features && _options.Turns > 0; k += 2) (to[k], to[k + 1]) = (cos * to[k] - sin * to[k + 1], sin * to[k] + cos * to[k + 1]);
        }
    }

    /// <summary>Turns the copy of one compressed row into that of another, at the cost of their entries.</summary>
    private static void Replace(Data.Tables.SparseRows rows, ref int copied, int row, Span<double> to)
    {
        foreach (int column in rows.ColumnsOf(copied)) to[column] = 0;
        ReadOnlySpan<int> columns = rows.ColumnsOf(row);
        ReadOnlySpan<double> values = rows.ValuesOf(row);
        for (int e = 0; e < columns.Length; e++) to[columns[e]] = values[e];
        copied = row;
    }

    private int[] Ordered()
    {
        int[] rows = new int[_starts[^1]], order = [.. Enumerable.Range(0, _table.Rows)];
        Draws draws = new CounterStream(_options.Seed, RandomStreamId.Stream, _options.Node).From();
        for (int k = 0; k < rows.Length; k++)
        {
            int at = k % order.Length;
            if (at == 0 && _options.IsShuffled) draws.Shuffle<int>(order);
            rows[k] = order[at];
        }
        return rows;
    }

    /// <summary>Class c of C is drawn ∝ exp(2 cos 2π(periods·t/T − c/C)); its rows come in the order of the file, again and again.</summary>
    private int[] Shifted()
    {
        double[] classes = [.. Enumerable.Range(0, _table.Rows).Select(r => _table.Target(r)[0]).Distinct().Order()], shares = new double[classes.Length];
        int[][] members = [.. classes.Select(label => Enumerable.Range(0, _table.Rows).Where(r => _table.Target(r)[0] == label).ToArray())];
        int[] rows = new int[_starts[^1]], next = new int[classes.Length];
        Draws draws = new CounterStream(_options.Seed, RandomStreamId.Stream, _options.Node).From();
        for (int t = 0; t < Rounds; t++)
        {
            for (int c = 0; c < shares.Length; c++)
                shares[c] = Math.Exp(Sharpness * Math.Cos(2 * Math.PI * (_options.LabelPeriods * t / Rounds - (double)c / shares.Length)));
            double total = shares.Sum();
            for (int k = _starts[t]; k < _starts[t + 1]; k++)
            {
                double left = draws.Uniform() * total;
                int c = 0;
                while (c + 1 < shares.Length && (left -= shares[c]) > 0) c++;
                rows[k] = members[c][next[c]++ % members[c].Length];
            }
        }
        return rows;
    }
}
