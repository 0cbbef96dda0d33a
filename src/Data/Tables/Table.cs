using Gossip.Core;
using Gossip.Core.Kernels;
using Gossip.Data.Tables;

namespace Gossip.Objectives;

/// <summary>Rows of numbers with a target or several each, and where they came from.</summary>
public sealed class Table : IFreesRows
{
    private Numbers _features;

    /// <summary>
    /// A table whose <paramref name="features"/> stand one row after another, and so do its <paramref name="targets"/>,
    /// <paramref name="outputs"/> a row.
    /// </summary>
    public Table(string source, IReadOnlyList<string> columns, double[] features, double[] targets, int[]? lines = null, int outputs = 1)
        : this(source, columns, new Numbers<double>(features), targets, lines, outputs)
    {
    }

    internal Table(string source, IReadOnlyList<string> columns, Numbers features, double[] targets, int[]? lines = null, int outputs = 1)
    {
        (Source, Columns, _features, Targets, Lines, Outputs) = (source, columns, features, targets, lines, outputs);
        Width = columns.Count;
        if (features.Length != (long)Width * Rows) throw new ArgumentException($"{Rows} rows of {Width} features are not {features.Length} numbers", nameof(features));
    }

    /// <summary>The file's name.</summary>
    public string Source { get; }

    /// <summary>Names of the features.</summary>
    public IReadOnlyList<string> Columns { get; }

    /// <summary>Names of the columns that are to be predicted, or their numbers where they have none; empty where they stand in another file.</summary>
    internal IReadOnlyList<string> TargetNames { get; init; } = [];

    /// <summary>The features, row after row. They may be changed; from the first look on they take 64 bits each, whatever the file had.</summary>
    public double[] Features
    {
        get
        {
            RequireRoomForCopy();
            double[] wide = _features.Wide();
            if (_features is not Numbers<double>) _features = new Numbers<double>(wide);
            return wide;
        }
    }

    /// <summary>The compressed rows; null for dense ones. <see cref="Features"/> and the indexer make them dense.</summary>
    internal SparseRows? Sparse => _features as SparseRows;

    /// <summary>The rows, where they stay in their file until they are copied; else null.</summary>
    internal RowsInFile? InFile => _features as RowsInFile;

    /// <summary>The rows, where they are a part of a pool's file; else null.</summary>
    internal SharedRows? Shared => _features as SharedRows;

    /// <summary>Whether its features are a view of the cells that were read.</summary>
    internal bool IsView => _features is RowView;

    /// <inheritdoc cref="RowView.Sums"/>
    internal FeatureSums? KnownSums => (_features as RowView)?.Sums;

    /// <summary>The features that every row stores. Only these can have gaps.</summary>
    internal IEnumerable<int> FullColumns => Sparse?.FullColumns ?? Enumerable.Range(0, Width);

    /// <summary>What is to be predicted, row after row.</summary>
    public double[] Targets { get; }

    /// <summary>How many numbers of a row are to be predicted.</summary>
    public int Outputs { get; }

    /// <summary>The line of the file on which each row stands, or null where the file has no lines.</summary>
    public int[]? Lines { get; }

    /// <summary>What targets are called that are places in this list; null for numbers.</summary>
    public IReadOnlyList<string>? Texts { get; init; }

    /// <summary>Whose the rows are, where a column says it.</summary>
    public string? Owner { get; init; }

    /// <summary>Whether some numbers may be NaN, for values that a file does not have.</summary>
    internal bool HasGaps { get; init; }

    /// <summary>The clusters, strata and other keys of the rows.</summary>
    internal RowKeys Keys { get; set; } = RowKeys.None;

    /// <summary>Number of rows.</summary>
    public int Rows => Targets.Length / Outputs;

    /// <summary>Number of features.</summary>
    public int Width { get; }

    /// <summary>The features of a row.</summary>
    public Span<double> this[int row] => Features.AsSpan(row * Width, Width);

    /// <summary>What is to be predicted of a row.</summary>
    public ReadOnlySpan<double> Target(int row) => Targets.AsSpan(row * Outputs, Outputs);

    /// <summary>"file, line 3" or "file, record 3": where a row stands, for messages.</summary>
    public string Place(int row) => $"{Source}, {(Lines is null ? "record" : "line")} {NumberOf(row)}";

    /// <summary>The line of a row, or its number among the records of its file, from 1.</summary>
    public int NumberOf(int row) => (Lines ?? Records)?[row] ?? row + 1;

    /// <summary>The numbers of the rows in a file without lines; null where they are all there, in order.</summary>
    internal int[]? Records { get; init; }

    /// <summary>The given rows, in the given order.</summary>
    public Table Take(ReadOnlySpan<int> rows)
    {
        RequireRoomForCopy();
        return Of(rows, _features.Take(rows, Width), Owner);
    }

    /// <summary>The given rows, without a copy of their dense features.</summary>
    internal Table Part(int[] rows, string? owner = null) => Of(rows, _features.Share(rows, Width), owner ?? Owner);

    /// <summary>The dense features as a view. Those that are stored otherwise take 64 bits each from now on.</summary>
    internal RowView View() => _features as RowView ?? Shared?.View ?? new(Features, Rows, Width, Width);

    /// <summary>The features of a row, which may be written into some room. Unlike the indexer, it makes no copy of a view.</summary>
    internal ReadOnlySpan<double> Row(int row, Span<double> room) => IsView || Shared is not null ? View().Row(row, room) : this[row];

    /// <summary>The same rows after a further step, which gives them these features.</summary>
    internal Table Then(IReadOnlyList<string> columns, RowStep step) => With(columns, View().Then(step));

    private Table Of(ReadOnlySpan<int> rows, Numbers features, string? owner)
    {
        var targets = new double[rows.Length * Outputs];
        int[] numbers = new int[rows.Length];
        for (int r = 0; r < rows.Length; r++)
        {
            for (int o = 0; o < Outputs; o++)
                targets[r * Outputs + o] = Targets[rows[r] * Outputs + o];
            numbers[r] = NumberOf(rows[r]);
        }
        return new Table(Source, Columns, features, targets, Lines is null ? null : numbers, Outputs) { Records = numbers, TargetNames = TargetNames, Texts = Texts, Owner = owner, HasGaps = HasGaps, Keys = Keys.Take(rows) };
    }

    /// <summary>Copies all features, row after row, rounded to 32 bits.</summary>
    public void CopyTo(Span<float> features) => _features.CopyTo(0, features[..(Rows * Width)]);

    /// <summary>Copies all features, row after row.</summary>
    public void CopyTo(Span<double> features) => _features.CopyTo(0, features[..(Rows * Width)]);

    /// <summary>Copies the rows from one on, as many as there is room for, rounded to 32 bits.</summary>
    internal void CopyRows(int first, Span<float> to) => _features.CopyTo((long)first * Width, to);

    /// <summary>Copies the rows from one on, as many as there is room for.</summary>
    internal void CopyRows(int first, Span<double> to) => _features.CopyTo((long)first * Width, to);

    /// <summary>Frees the memory of rows that their file can give again.</summary>
    internal void Free()
    {
        InFile?.File.Free(InFile.Places);
        Shared?.Free();
    }

    void IFreesRows.FreeRows() => Free();

    /// <summary>The same table with rows that are in memory, and that no other table shares with a file.</summary>
    internal Table Detached() => InFile is { } rows ? With(Columns, new Numbers<double>(rows.Wide())) : this;

    /// <summary>A copy of a row's features. Unlike the indexer, it leaves narrow numbers narrow.</summary>
    internal double[] CopyOf(int row)
    {
        double[] features = new double[Width];
        _features.CopyRow(row, features);
        return features;
    }

    /// <summary>Writes the features of a row, without widening the table's numbers.</summary>
    internal void CopyRow(int row, Span<double> features) => _features.CopyRow(row, features);

    /// <summary>One feature of a row. Compressed rows stay compressed.</summary>
    internal double At(int row, int column) => _features.At(row, column, Width);

    /// <summary>Reads rows without the features that compression leaves out. Each is valid until the next is read.</summary>
    internal Func<int, ReadOnlySpan<double>> EntryReader()
    {
        if (Sparse is { } sparse) return sparse.ValuesOf;
        double[] room = new double[Width];
        return row => Row(row, room);
    }

    /// <summary>Gives compressed rows their zeros, in place.</summary>
    internal void MakeDense()
    {
        if (Sparse is not { } sparse) return;
        Capacity.Require(Rows, Width, Source);
        _features = new Numbers<double>(sparse.Wide());
    }

    /// <summary>The same rows with other features.</summary>
    internal Table With(IReadOnlyList<string> columns, Numbers features) =>
        new(Source, columns, features, Targets, Lines, Outputs) { Records = Records, TargetNames = TargetNames, Texts = Texts, Owner = Owner, HasGaps = HasGaps, Keys = Keys };

    /// <summary>The same rows with a number subtracted from each of their targets.</summary>
    internal Table WithTargetsLess(IReadOnlyList<double> shifts)
    {
        if (shifts.Count == 0)
            return this;
        double[] targets = [.. Targets];
        for (int o = 0; o < Outputs; o++)
        {
            double shift = shifts[o];
            for (int at = o; at < targets.Length; at += Outputs)
                targets[at] -= shift;
        }
        return WithTargets(targets);
    }

    /// <summary>The same rows with other numbers as their targets.</summary>
    internal Table WithTargets(double[] targets) =>
        new(Source, Columns, _features, targets, Lines, Outputs)
        {
            Records = Records,
            TargetNames = TargetNames,
            Owner = Owner,
            HasGaps = HasGaps,
            Keys = Keys,
        };

    /// <summary>The same rows with so many targets each, all of them NaN.</summary>
    internal Table WithUnknownTargets(int outputs) => new(Source, Columns, _features, [.. Enumerable.Repeat(double.NaN, Rows * outputs)], Lines, outputs) { Records = Records };

    /// <summary>The same rows with every feature divided by a number.</summary>
    internal Table DividedBy(double by) =>
        _features.TryDivide(by) is { } divided ? With(Columns, divided) : Then(Columns, new Division(Width, by));

    /// <summary>The table with features x1, x2, … up to <paramref name="width"/>, the new ones zero.</summary>
    internal Table WidenedTo(int width) => WidenedTo(new NumberedNames(width));

    /// <summary>The same rows with a further feature that is always 1.</summary>
    internal Table WithBias()
    {
        NamesWithLast columns = new(Columns, "bias");
        return _features switch
        {
            SparseRows sparse => With(columns, sparse.WithBias()),
            RowsInFile rows => With(columns, rows.WithBias()),
            _ => Then(columns, new Bias(Width)),
        };
    }

    /// <summary>A copy of the table with more features, which are 0.</summary>
    internal Table WidenedTo(IReadOnlyList<string> columns)
    {
        int width = columns.Count;
        Capacity.Require(Rows, width, Source);
        var features = new double[Rows * width];
        for (int r = 0; r < Rows; r++) _features.CopyRow(r, features.AsSpan(r * width, Width));
        return With(columns, new Numbers<double>(features));
    }

    internal AlignedMatrix ToMatrix()
    {
        if (Sparse is not null) Capacity.Require(Rows, Width, Source);
        RequireRoomForCopy();
        var matrix = new AlignedMatrix(Rows, Width);
        for (int r = 0; r < Rows; r++) _features.CopyRow(r, matrix[r][..Width]);
        Free();
        return matrix;
    }

    private void RequireRoomForCopy() => (_features as RowView)?.RequireRoomForCopies(Source);
}
