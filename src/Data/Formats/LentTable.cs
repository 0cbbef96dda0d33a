using Apache.Arrow;
using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>
/// A table in the memory of the calling program, which experiments name like a file for as long as it is <see cref="Lend">lent</see>.
/// Its first columns are a <see cref="Matrix"/>, <see cref="Sparse"/> rows or a <see cref="Frame"/>. The <see cref="Columns"/> follow.
/// </summary>
/// <param name="name">What stands for its path.</param>
internal sealed class LentTable(string name)
{
    private static readonly AsyncLocal<IReadOnlyList<LentTable>?> s_lent = new();

    private LentCells? _checked;

    public string Name => name;

    public LentMatrix? Matrix { get; init; }

    /// <summary>The names of the matrix's columns.</summary>
    public IReadOnlyList<string> Names { get; init; } = [];

    /// <summary>Compressed rows, whose <see cref="Columns"/> are their targets.</summary>
    public SparseRows? Sparse { get; init; }

    /// <summary>The batches of a frame.</summary>
    public IReadOnlyList<RecordBatch> Frame { get; init; } = [];

    public RecordBatch? Columns { get; init; }

    /// <summary>Lets what is called from here find these tables, and no earlier ones.</summary>
    public static void Lend(IReadOnlyList<LentTable> tables) => s_lent.Value = tables;

    /// <summary>The table that a path stands for; null for a file.</summary>
    public static LentTable? At(string path) => s_lent.Value?.FirstOrDefault(table => Path.GetFileName(path) == table.Name);

    /// <summary>The cells, as an Arrow file or SciPy's archive of the table would give them.</summary>
    public RawData Read(ColumnOptions options)
    {
        if (Sparse is { } rows)
        {
            RawData matrix = new(name, null, rows.Width, rows, null);
            return Columns is null ? matrix : matrix.With(Copied(null, [], new()) with { Names = null });
        }
        // Clients and codes are texts, even where they look like numbers.
        bool staysLent = options is { ClientColumn: null, Codes: [] } && Checked() is not null;
        return staysLent ? InPlace(_checked!, options) : TextValues.Of(Copied(Matrix, Frame, options), options);
    }

    private static Dictionary<int, T> Shifted<T>(IReadOnlyDictionary<int, T> byColumn, int by) =>
        byColumn.ToDictionary(each => each.Key + by, each => each.Value);

    /// <summary>The matrix with its sums; null without one, and where some of its numbers are no cells.</summary>
    private LentCells? Checked() =>
        _checked ??=
            Matrix is null ? null
            : Matrix.Sums() is var sums && (sums is not null || Matrix.HasOnlyCells()) ? new(Matrix, []) { Sums = sums }
            : null;

    private RawData InPlace(LentCells lent, ColumnOptions options)
    {
        RawData rest = TextValues.Of(Copied(null, [], options), options);
        int width = lent.Width;
        return rest with
        {
            Names = [.. Names.Select(each => Cells.NameOf(each, options)), .. rest.Names!],
            Width = width + rest.Width,
            Content = new LentCells(lent.Matrix, rest.Values) { Sums = lent.Sums },
            IsLent = true,
            HasGaps = rest.HasGaps || lent.HasGaps,
            Words = Shifted(rest.Words, width),
            Mixed = Shifted(rest.Mixed, width),
            Found = Shifted(rest.Found, width),
            Unreadable = Shifted(rest.Unreadable, width),
            Types = Shifted(rest.Types, width),
            Spellings = Shifted(rest.Spellings, width),
            Truths = [.. rest.Truths.Select(column => column + width)],
            Lists = [.. rest.Lists.Select(list => list with { First = list.First + width })],
        };
    }

    /// <summary>A copy of a matrix or a frame, if any, and of the further columns.</summary>
    private RawData Copied(LentMatrix? matrix, IReadOnlyList<RecordBatch> frame, ColumnOptions options)
    {
        string[] first = matrix is null ? NamesOf(frame is [var head, ..] ? head : null) : [.. Names];
        string[] further = NamesOf(Columns);
        ArrowTable table = new(name, [.. first, .. further], options, LengthOf);
        int rows = Columns?.Length ?? frame.Sum(batch => batch.Length);
        if (rows == 0)
            throw InputException.At(name, "no rows", "one sample per row");
        table.Cells.AddRows(rows);
        double[] room = new double[matrix?.Width ?? 0];
        for (int row = 0; row < matrix?.Rows; row++)
            table.Cells.SetRow(row, 0, matrix.Row(row, room));
        int next = 0;
        foreach (RecordBatch batch in frame)
        {
            ArrowColumns.Copy(batch, [.. Enumerable.Range(0, first.Length)], table, next);
            next += batch.Length;
        }
        if (Columns is not null)
            ArrowColumns.Copy(Columns, [.. Enumerable.Range(first.Length, further.Length)], table, 0);
        return table.Done();

        int LengthOf(int k) =>
            ArrowTable.FirstLength(k < first.Length ? frame.Select(batch => batch.Column(k)) : [Columns!.Column(k - first.Length)]);

        static string[] NamesOf(RecordBatch? batch) => [.. batch?.Schema.FieldsList.Select(field => field.Name) ?? []];
    }
}
