using Gossip.Runs.Config.Metrics;

namespace Gossip.Experiments.Measures;

/// <summary>What was measured of a run at one moment. Numbers that nobody knows are NaN.</summary>
/// <param name="columns">What was measured.</param>
/// <param name="values">A number for each column.</param>
public sealed class Row(Columns columns, double[] values) : IEquatable<Row>
{
    /// <summary>What was measured.</summary>
    public Columns Columns => columns;

    /// <summary>A number for each column.</summary>
    public IReadOnlyList<double> Values => values;

    /// <summary>Virtual time, or the round of a learner.</summary>
    public double Time => values[0];

    /// <summary>The number in the first of these columns that the run has; NaN where it has none.</summary>
    public double this[params ReadOnlySpan<string> names]
    {
        get
        {
            foreach (string name in names)
                if (columns.IndexOf(Column.Of(name).Name) is >= 0 and var at) return values[at];
            return double.NaN;
        }
    }

    /// <summary>The same for whole numbers, 0 where nobody knows them.</summary>
    public long Count(params ReadOnlySpan<string> names) => this[names] is var count && double.IsFinite(count) ? (long)count : 0;

    /// <summary>The same row with another number in a column.</summary>
    public Row With(string column, double value)
    {
        double[] changed = [.. values];
        changed[columns.IndexOf(column)] = value;
        return new(columns, changed);
    }

    /// <summary>The known numbers, by the names of their columns.</summary>
    internal Dictionary<string, double> Cells() => columns.Names.Zip(values).Where(cell => !double.IsNaN(cell.Second)).ToDictionary();

    /// <summary>Some columns with their values.</summary>
    internal IEnumerable<(string Column, double Value)> Named(params IEnumerable<string> names) => names.Select(name => (name, this[name]));

    /// <inheritdoc/>
    public bool Equals(Row? other) => other is not null && values.AsSpan().SequenceEqual([.. other.Values]);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as Row);

    /// <inheritdoc/>
    public override int GetHashCode() => Time.GetHashCode();

    /// <inheritdoc/>
    public override string ToString() => columns.Line(this);
}
