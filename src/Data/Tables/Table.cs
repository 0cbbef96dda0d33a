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
    public int Width => Columns.Count;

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

    /// <summary>The given rows of a table that is not used any more, without a copy of their features.</summary>
    internal Table Part(int[] rows, string? owner = null) => Of(rows, _features.Share(rows, Width), owner ?? Owner);

    /// <summary>The features of a row, to read or change them. Unlike the indexer, it leaves rows where they are.</summary>
    internal Span<double> Row(int row) => _features is SharedRows shared ? shared[row] : this[row];

    /// <summary>Gives the features 64 bits each, after which several threads may use <see cref="Row"/>.</summary>
    internal void Widen()
    {
        if (_features is not SharedRows) _ = Features;
    }

    private Table Of(ReadOnlySpan<int> rows, Numbers features, string? owner)
    {
        var targets = new double[rows.Length * Outputs];
        int[] numbers = new int[rows.Length];
        for (int r = 0; r < rows.Length; r++)
        {
            Target(rows[r]).CopyTo(targets.AsSpan(r * Outputs));
            numbers[r] = NumberOf(rows[r]);
        }
        return new Table(Source, Columns, features, targets, Lines is null ? null : numbers, Outputs) { Records = numbers, TargetNames = TargetNames, Texts = Texts, Owner = owner, HasGaps = HasGaps, Keys = Keys.Take(rows) };
    }

    /// <summary>Copies all features, row after row, rounded to 32 bits.</summary>
    public void CopyTo(Span<float> features) => _features.CopyTo(0, features[..(Rows * Width)]);

    /// <summary>Copies all features, row after row.</summary>
    public void CopyTo(Span<double> features) => _features.CopyTo(0, features[..(Rows * Width)]);

    /// <summary>Copies the rows from one on, as many as there is room for, rounded to 32 bits.</summary>
    internal void CopyRows(int first, Span<float> to)
    {
        if (InFile is { } rows) rows.CopyRows(first, to);
        else _features.CopyTo(first * Width, to);
    }

    /// <summary>Copies the rows from one on, as many as there is room for.</summary>
    internal void CopyRows(int first, Span<double> to)
    {
        if (InFile is { } rows) rows.CopyRows(first, to);
        else _features.CopyTo(first * Width, to);
    }

    /// <summary>Frees the memory of rows that their file can give again.</summary>
    internal void Free() => InFile?.File.Free(InFile.Places);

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
    internal double At(int row, int column) => Sparse is { } sparse ? sparse[row, column] : Row(row)[column];

    /// <summary>The features of a row without those that compression leaves out.</summary>
    internal ReadOnlySpan<double> EntriesOf(int row) => Sparse is { } sparse ? sparse.ValuesOf(row) : Row(row);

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
    internal Table WithTargetsLess(IReadOnlyList<double> shifts) =>
        shifts.Count == 0 ? this : WithTargets([.. Targets.Select((target, k) => target - shifts[k % Outputs])]);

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

    /// <summary>Divides every feature by a number, in place.</summary>
    internal void Divide(double by) => _features = _features.DividedBy(by);

    /// <summary>The table with features x1, x2, … up to <paramref name="width"/>, the new ones zero.</summary>
    internal Table WidenedTo(int width) => With(new NumberedNames(width), 0);

    /// <summary>A table that is not used any more, with more features of one value. They stand behind its rows where these have room.</summary>
    internal Table Extended(IReadOnlyList<string> columns, double value) =>
        InFile is { } rows ? With(columns, rows.Extended(columns.Count, value)) :
        (_features as SharedRows)?.TryExtend(columns.Count, value) is { } wider ? With(columns, wider) : With(columns, value);

    /// <summary>A copy of the table with more features, which are the same in all rows.</summary>
    internal Table With(IReadOnlyList<string> columns, double value)
    {
        int width = columns.Count;
        Capacity.Require(Rows, width, Source);
        var features = new double[Rows * width];
        if (value != 0) Array.Fill(features, value);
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

    private void RequireRoomForCopy() => (_features as SharedRows)?.RequireRoomForCopies(Source);
}
